/** Acceptance tests for `india-dc-cut` in each mode. */
import { expect, test, vi } from 'vitest';
import type { BatchReport } from '../../src/cli/batch.ts';
import { RUNS, expectApBehaviour, expectCpBehaviour, runs } from './many-runs.ts';

vi.setConfig({ testTimeout: 1_800_000 });

const delhiOff = (...options: string[]): Promise<BatchReport> =>
  runs('india-dc-cut', RUNS, ...options);

test(`CP mode: partitioned Delhi is unavailable, with no violation (${RUNS} runs)`, async () => {
  const many = await delhiOff('--mode', 'cp');
  expectCpBehaviour(many);
  expect(many.metrics['availability.byPlace.delhi']!.max).toBeLessThan(0.7);
  expect(many.metrics['availability.byPlace.mumbai']!.min).toBeGreaterThan(0.95);
});

test(`in AP mode with Delhi partitioned, ${RUNS} runs stay available, have violations, and converge`, async () => {
  expectApBehaviour(await delhiOff('--mode', 'ap'));
});

test(`at level QUORUM, only partitioned Delhi is unavailable (${RUNS} runs)`, async () => {
  const many = await delhiOff('--mode', 'tunable');
  // Delhi is partitioned for 20 s of the 60 s run, so its availability is at most about 2/3.
  expect(many.metrics['availability.byPlace.delhi']!.max).toBeLessThan(0.7);
  for (const city of ['mumbai', 'bengaluru'])
    expect(many.metrics[`availability.byPlace.${city}`]!.min).toBeGreaterThan(0.95);
  expect(many.metrics['consistency.violationsByCause.cut']!.max).toBe(0);
  expect(many.metrics['consistency.converged']!.min).toBe(1);
});
