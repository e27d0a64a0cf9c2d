import { describe, expect, test } from 'vitest';
import { overall } from '../../../src/engine/internal.ts';
import type { Measures, Mode, Scenario } from '../../../src/engine/internal.ts';
import { simulated } from '../runs.ts';
import { clientAt, constant, openLoop, scenarioFrom } from '../scenarios.ts';

const MS = 1000;
const TOWNS = ['surat', 'nashik', 'pune'];

function lossyScenario(mode: Mode, loss: number, transport: 'tcp' | 'datagram'): Scenario {
  const people = TOWNS.flatMap((town) => [1, 2, 3].map((n) => ({ town, n })));
  return scenarioFrom({
    name: 'lossy-towns',
    duration: 120_000 * MS,
    transport,
    sites: TOWNS.map((id, i) => ({ id, lon: 73 + i / 2, lat: 19 + i })),
    fibres: TOWNS.map((a, i) => {
      const b = TOWNS[(i + 1) % 3]!;
      return { id: `${a}-${b}`, a, b, loss, latency: constant(8 * MS) };
    }),
    services: { main: { mode, hosts: TOWNS, initial: { mill: 90_000, shop: 90_000 } } },
    clients: people.map(({ town, n }) =>
      clientAt(town, {
        id: `${town}-${n}`,
        deadline: 900 * MS,
        workload: openLoop(950 * MS, 1050 * MS, {
          start: 1000 * MS,
          end: 118_000 * MS,
          keys: ['mill', 'shop'],
          readShare: 0.5,
          payMax: 9,
        }),
      }),
    ),
  });
}

function measured(mode: Mode, loss: number, transport: 'tcp' | 'datagram' = 'tcp'): Measures {
  return simulated({ scenario: lossyScenario(mode, loss, transport), seed: 11 }).measures();
}

const answered = ({ byPlace }: Measures): number => overall(byPlace)!;

describe.each(['cp', 'tunable'] as const)(
  'a network that loses 2 % of messages, under %s',
  (mode) => {
    const calm = measured(mode, 0);
    const lossy = measured(mode, 0.02);
    const gone = measured(mode, 0.02, 'datagram');

    test('with TCP transport, availability and median latency barely change, but p99 latency rises', () => {
      expect(answered(calm)).toBe(1);
      expect(answered(lossy)).toBeGreaterThan(0.998);
      expect(lossy.latency.write.p50).toBeLessThan(calm.latency.write.p50! + 5 * MS);
      expect(lossy.latency.write.p99).toBeGreaterThan(calm.latency.write.p99! + 20 * MS);
    });

    test('with datagram transport, availability falls below 99 percent', () => {
      expect(answered(gone)).toBeLessThan(0.99);
    });
  },
);

test('on a lossy network, stale reads caused by TCP retransmission delays are attributed to replication lag', () => {
  const { violations, staleReads } = measured('ap', 0.1);
  expect(staleReads).toBeGreaterThan(10);
  expect(new Set(violations.map(({ cause }) => cause.kind))).toEqual(new Set(['lag']));
});
