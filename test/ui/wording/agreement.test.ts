import { expect, test } from 'vitest';
import { agreesDespiteLostWrites } from '../../../src/ui/wording/agreement.ts';
import { measureMetrics } from '../../../src/worker/run/run-figures.ts';
import { ISLAND, SECOND, partition, runOf, simulated } from '../../engine/runs.ts';

const traffic = (value: string) => [{ path: 'traffic', value }];

test('after a repair under the default traffic, lag never interrupts “Replicas agree”', () => {
  const interventions = partition(ISLAND, 4 * SECOND, 14 * SECOND);
  const simulation = simulated(runOf({ mode: 'ap', settings: traffic('round'), interventions }), 0);
  for (let time = 16 * SECOND; time <= 70 * SECOND; time += SECOND / 2) {
    simulation.runUntil(time);
    expect(agreesDespiteLostWrites(measureMetrics(simulation)), `at ${time} µs`).toBe(true);
  }
});

test('under heavy traffic, whose races make a quarter of the answers wrong, the percentage stays', () => {
  const run = runOf({ mode: 'tunable', settings: traffic('heavy') });
  const metrics = measureMetrics(simulated(run, 4 * SECOND));
  expect(metrics.live.erased.count).toBeGreaterThan(0);
  expect(agreesDespiteLostWrites(metrics)).toBe(false);
});
