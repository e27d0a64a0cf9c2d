// @everyday
/** Checks the incremental lost-write metric against values recorded from a naive full recheck, less writes that returned. */
import { expect, test } from 'vitest';
import { createSimulation } from '../../../../src/library.ts';
import type { Run } from '../../../../src/library.ts';

function lost(run: Pick<Run, 'scenario' | 'mode' | 'interventions'>) {
  const settings = [
    { path: 'services.main.dynamo.hintWindow', value: 3_000_000 },
    { path: 'services.main.readRepair', value: 'off' },
  ];
  const simulation = createSimulation({ ...run, settings, seed: 1, engineRevision: 2 });
  simulation.runUntil(38_000_000);
  const found = simulation.measures().lostWrites;
  const counts: Record<string, number> = {};
  for (const { cause } of found) counts[cause] = (counts[cause] ?? 0) + 1;
  return { ...counts, sum: found.reduce((sum, { at, version }) => sum + at + version, 0) };
}

test('when a replica stays down for longer than the hinted handoff window, the lost writes match a saved baseline', () => {
  const host = 'vashi';
  const interventions = [
    { kind: 'crash', at: 12_000_000, host },
    { kind: 'restart', at: 18_000_000, host },
  ] as const;
  expect(
    lost({ scenario: 'mumbai-island-cut', mode: 'ap', interventions: [...interventions] }),
  ).toEqual({
    'concurrent-lww': 114,
    sum: 14_716_622_456,
  });
});

test('under a partition, a crash and clock skew, the counts of lost writes match a saved baseline', () => {
  const host = 'delhi-2';
  const interventions = [
    { kind: 'skew', at: 9_000_000, host: 'mumbai-1', offset: 400_000 },
    { kind: 'crash', at: 12_000_000, host },
    { kind: 'restart', at: 18_000_000, host },
  ] as const;
  const counts = (['ap', 'tunable'] as const).map((mode) =>
    lost({ scenario: 'india-dc-cut', mode, interventions: [...interventions] }),
  );
  expect(counts).toEqual([
    { 'concurrent-lww': 162, skew: 1, sum: 23_066_143_030 },
    { 'concurrent-lww': 29, sum: 3_452_279_883 },
  ]);
});
