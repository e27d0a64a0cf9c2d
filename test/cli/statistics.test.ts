import { expect, test } from 'vitest';
import { numericLeaves, summaryStatisticsOf } from '../../src/cli/statistics.ts';

test('a summary gives the count, minimum, median and maximum of a list of numbers, and is null for an empty list', () => {
  expect(summaryStatisticsOf([10, 9, 100])).toMatchObject({ count: 3, min: 9, p50: 10, max: 100 });
  expect(summaryStatisticsOf([])).toBeNull();
});

test('flattens a report’s numbers to dotted paths', () => {
  const report = {
    scenario: 'x',
    availability: { overall: 0.5, worstPlace: null },
    invariants: [{ name: 'no-double-spend', promised: true, breaches: 2 }],
    metrics: { 'raft.firstLeaderMs': 321 },
  };
  expect([...numericLeaves(report)]).toEqual([
    ['availability.overall', 0.5],
    ['invariants.no-double-spend.breaches', 2],
    ['raft.firstLeaderMs', 321],
  ]);
});
