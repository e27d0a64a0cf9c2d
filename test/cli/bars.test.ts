/** Checks the `mumbai-island-cut` scenario's results in each mode: one seed, or 200 under `npm run prove`. */
import { expect, test, vi } from 'vitest';
import type { BatchReport } from '../../src/cli/batch.ts';
import { expectApBehaviour, expectCpBehaviour, RUNS, runs } from './many-runs.ts';

vi.setConfig({ testTimeout: 900_000 });

const SOUTH = ['nariman-point', 'worli'];
const NORTH = ['bkc', 'andheri', 'vashi'];

const island = (...options: string[]): Promise<BatchReport> =>
  runs('mumbai-island-cut', RUNS, ...options);
/** CLI arguments that cut the run count to a fifth, which is enough to compare two configurations for equality. */
const few = ['--runs', String(Math.ceil(RUNS / 5))];

test(`under a partition, CP mode refuses some requests and has no violation in ${RUNS} runs`, async () => {
  const many = await island('--mode', 'cp');
  expectCpBehaviour(many);
});

test(`under a partition, AP mode stays available but violates consistency (${RUNS} runs)`, async () => {
  expectApBehaviour(await island('--mode', 'ap'));
});

test(`with QUORUM reads and writes, only the minority side of a partition becomes unavailable (${RUNS} runs)`, async () => {
  const many = await island('--mode', 'tunable');
  // The southern sites are cut off for 20 s of the 60 s run, so their availability is at most about two thirds.
  for (const place of SOUTH)
    expect(many.metrics[`availability.byPlace.${place}`]!.max).toBeLessThan(0.7);
  for (const place of NORTH)
    expect(many.metrics[`availability.byPlace.${place}`]!.min).toBeGreaterThan(0.95);
  expect(many.metrics['consistency.violationsByCause.cut']!.max).toBe(0);
  expect(many.metrics['consistency.converged']!.min).toBe(1);
});

test('tunable mode with reads and writes at level ONE gives the same metrics as AP mode', async () => {
  const one = ['--set', 'services.main.read=ONE', '--set', 'services.main.write=ONE'];
  const loose = await island('--mode', 'tunable', ...one, ...few);
  const always = await island('--mode', 'ap', ...few);
  const wallMs = always.metrics['wallMs']!;
  expect({ ...loose.metrics, wallMs }).toEqual(always.metrics);
});
