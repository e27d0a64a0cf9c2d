import { expect, test } from 'vitest';
import type { Scenario } from '../../../src/library.ts';
import { ms, pay, simulated } from '../runs.ts';
import { clientAt, scenarioFrom } from '../scenarios.ts';

const phone = (id: string, site: string) => clientAt(site, { id, deadline: ms(900) });

/**
 * A scenario in which host `a` is busy with its own client when a request forwarded by host `c` arrives. Host `a` has
 * no request queue, so it rejects requests while it is busy.
 */
const SCENARIO = scenarioFrom({
  name: 'relays',
  duration: ms(2000),
  sites: ['a', 'b', 'c'].map((id, lon) => ({ id, lon, lat: 0 })),
  fibres: ['b', 'c'].map((id) => ({
    id,
    a: 'a',
    b: id,
    latency: { kind: 'uniform', min: ms(10), max: ms(60) },
    duplication: 1,
  })),
  hosts: [
    { id: 'a', site: 'a', serviceMicros: ms(20), queue: 0 },
    { id: 'b', site: 'b' },
    { id: 'c', site: 'c' },
  ],
  services: {},
  clients: [phone('near', 'a'), phone('far', 'c')],
  timeline: [
    pay(ms(1000), 'far', 100),
    pay(ms(1020), 'near', 1),
    { kind: 'invoke', at: ms(1800), client: 'near', request: { kind: 'check', key: 'wallet' } },
  ],
});
const COMMON = { hosts: ['a', 'b', 'c'], initial: { wallet: 600 } };

test.each([
  ['Raft', { ...COMMON, mode: 'cp', raft: { members: ['a'] } }],
  [
    'Dynamo',
    { ...COMMON, mode: 'tunable', dynamo: { n: 1, coordinator: 'member', antiEntropyInterval: 0 } },
  ],
] as const)(
  'a request forwarded to another replica is never applied if the client is told that it failed (%s)',
  (_, main) => {
    const outcomes = new Set<unknown>();
    for (let seed = 1; seed <= 20; seed++) {
      const scenario = { ...SCENARIO, services: { main: main as Scenario['services'][string] } };
      const simulation = simulated({ scenario, seed }, ms(2000));
      const [far, near, seen] = simulation.history;
      const paid = (far!.outcome === 'ok' ? 100 : 0) + (near!.outcome === 'ok' ? 1 : 0);
      expect([seed, seen!.seen?.data]).toEqual([seed, 600 - paid]);
      outcomes.add(far!.outcome);
    }
    expect(outcomes).toEqual(new Set(['ok', 'failed']));
  },
);
