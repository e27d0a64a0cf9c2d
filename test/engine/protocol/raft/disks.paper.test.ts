// @everyday
import { expect, test } from 'vitest';
import { entriesFrom } from '../../../../src/engine/protocol/raft/log.ts';
import type { RaftState } from '../../../../src/engine/protocol/raft/state.ts';
import type { Intervention, Scenario, Simulation } from '../../../../src/library.ts';
import { outage, simulated } from '../../runs.ts';
import { clientAt, constant, openLoop, scenarioFrom } from '../../scenarios.ts';

const MS = 1000;
const BALANCE = 100_000;
const PLACES = ['dadar', 'thane', 'panvel'];

/**
 * A scenario with three sites, 2 ms apart. Site i has a client that makes payments, and a disk with a latency of
 * `disks[i]` ms. The first site is the Raft leader.
 */
function slowDiskScenario(disks: number[], gap: number, timeline: Intervention[] = []): Scenario {
  return scenarioFrom({
    name: 'slow-disks',
    duration: 6000 * MS,
    sites: PLACES.map((id, i) => ({ id, lon: 72.8 + i / 10, lat: 19 + i / 10 })),
    fibres: PLACES.map((a, i) => {
      const b = PLACES[(i + 1) % 3]!;
      return { id: `${a}-${b}`, a, b, latency: constant(2 * MS) };
    }),
    hosts: PLACES.map((id, i) => ({
      id,
      site: id,
      disk: constant(disks[i]! * MS),
    })),
    services: {
      main: {
        mode: 'cp',
        hosts: PLACES,
        initial: { till: BALANCE },
        raft: { start: { dadar: { elapsed: 149 * MS } } },
      },
    },
    clients: PLACES.map((id) =>
      clientAt(id, {
        id: `from-${id}`,
        access: constant(1),
        deadline: gap - 1,
        workload: openLoop(gap, gap + 7 * MS, { start: 1000 * MS, end: 4000 * MS, keys: ['till'] }),
      }),
    ),
    timeline,
  });
}

const played = (scenario: Scenario): Simulation => simulated({ scenario, seed: 3 });

test('under Raft, a payment’s latency is one disk write plus the network round trips', () => {
  const { latency } = played(slowDiskScenario([25, 25, 25], 500 * MS)).measures();
  // The disk write takes 25 ms. Round trips add 4 ms at the leader's site, and 8 ms at other sites.
  expect(latency.write.p50).toBeGreaterThanOrEqual(29 * MS);
  expect(latency.write.p50).toBeLessThanOrEqual(34 * MS);
});

test('under Raft, no acknowledged write is lost when all hosts crash together', () => {
  // Only one host has a fast disk. This exposes a leader that counts itself towards the majority before its own fsync:
  // it would acknowledge writes that only the fast host has stored.
  let confirmed = 0;
  for (let at = 1500; at < 1600; at += 7) {
    const timeline = PLACES.flatMap((host, i) => outage(host, (at + 2 * i) * MS, (at + 300) * MS));
    const simulation = played(slowDiskScenario([100, 5, 100], 150 * MS, timeline));
    const { log } = simulation.replicas[0]!.state as RaftState;
    const logged = new Set(
      entriesFrom(log, 0).map((entry) => (entry.kind === 'command' ? entry.request.id : 0)),
    );
    const acknowledged = simulation.history.filter(({ outcome }) => outcome === 'ok');
    expect([at, acknowledged.filter(({ id }) => !logged.has(id))]).toEqual([at, []]);
    confirmed += acknowledged.length;
  }
  expect(confirmed).toBeGreaterThan(150);
});
