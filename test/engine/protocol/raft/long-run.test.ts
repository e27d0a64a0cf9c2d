import { expect, test } from 'vitest';
import { runOf, SECOND } from '../../runs.ts';
import { createSimulation } from '../../../../src/library.ts';
import type { Run, Simulation } from '../../../../src/library.ts';
import type { RaftState } from '../../../../src/engine/protocol/raft/state.ts';
import { mumbai } from '../../../../src/engine/scenario/library/mumbai.ts';
import { openLoop } from '../../scenarios.ts';

const HOUR = 3600 * SECOND;
const AFTER = 200;

/** Builds a one-hour run on three replicas. Heartbeats are rare, so that nearly every event is part of a payment. */
function hour(snapshotAfter: number): Run {
  const hosts = mumbai.hosts.slice(0, 3).map(({ id }) => id);
  const raft = {
    heartbeat: 20 * SECOND,
    electionTimeoutMin: 60 * SECOND,
    electionTimeoutMax: 90 * SECOND,
    snapshotAfter,
  };
  const [asha] = mumbai.clients;
  const workload = openLoop(SECOND, 2 * SECOND, {});
  const scenario = {
    ...mumbai,
    name: 'an-hour',
    duration: HOUR,
    services: { main: { mode: 'cp', hosts, initial: { wallet: 1_000_000 }, raft } as const },
    clients: [{ ...asha!, workload }],
  };
  return runOf({ scenario });
}

function most(simulation: Simulation): { entries: number; records: number; applied: number } {
  const seen = { entries: 0, records: 0, applied: 0 };
  for (let at = 0; at <= HOUR; at += 60 * SECOND) {
    simulation.runUntil(at);
    for (const { state, journal } of simulation.replicas) {
      const { log, lastApplied } = state as RaftState;
      seen.entries = Math.max(seen.entries, log.length - log.first);
      seen.records = Math.max(seen.records, journal.length);
      seen.applied = Math.max(seen.applied, lastApplied);
    }
  }
  return seen;
}

test('snapshots bound the Raft log and journal over a one-hour run without changing its history', () => {
  const short = createSimulation(hour(AFTER));
  const bounded = most(short);
  expect(bounded.applied).toBeGreaterThan(10 * AFTER);
  // The log is compacted just after it exceeds the threshold (`AFTER`), so allow a small excess.
  expect(bounded.entries).toBeLessThanOrEqual(AFTER + 2);
  expect(bounded.records).toBeLessThanOrEqual(AFTER + 4);

  const long = createSimulation(hour(1_000_000));
  expect(most(long).entries).toBeGreaterThan(10 * AFTER);
  expect(short.history).toEqual(long.history);
  expect(short.traceHash()).toBe(long.traceHash());
});
