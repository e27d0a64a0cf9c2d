import { expect } from 'vitest';
import type { BatchReport } from '../../src/cli/batch.ts';
import { commandJson } from './command.ts';
import { sized } from '../tiers.ts';

export const RUNS = sized(1, 200);

export function runs(scenario: string, count: number, ...options: string[]): Promise<BatchReport> {
  return commandJson<BatchReport>('simulate', scenario, '--runs', String(count), ...options);
}

function total(many: BatchReport, name: string): number {
  const { mean, count } = many.metrics[name]!;
  return Math.round(mean * count);
}

export function expectCpBehaviour({ metrics, runs: all }: BatchReport): void {
  expect(metrics['consistency.violated']).toMatchObject({ count: all, max: 0 });
  const refused = metrics['operations.failed']!.min;
  expect(refused + metrics['operations.unknown']!.min).toBeGreaterThan(0);
  expect(metrics['consistency.converged']!.min).toBe(1);
}

export function expectApBehaviour(many: BatchReport): void {
  const { metrics, runs: all } = many;
  const worst = metrics['availability.worstPlace']!;
  expect(worst.count).toBe(all);
  expect(worst.mean).toBeGreaterThanOrEqual(0.999);
  expect(worst.min).toBeGreaterThanOrEqual(0.99);
  expect(total(many, 'consistency.violated')).toBeGreaterThanOrEqual(0.95 * all);
  // A 5th percentile above 0 means that at least 95% of runs have a violation caused by the partition.
  expect(metrics['consistency.violationsByCause.cut']!.p5).toBeGreaterThan(0);
  expect(metrics['consistency.violationsByCause.bug']!.max).toBe(0);
  expect(metrics['consistency.converged']!.min).toBe(1);
}
