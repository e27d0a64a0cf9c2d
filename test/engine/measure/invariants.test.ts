import { expect, test } from 'vitest';
import { countInvariantBreaches } from '../../../src/engine/internal.ts';
import type { Mode } from '../../../src/engine/internal.ts';
import { simulated } from '../runs.ts';

const CUT_OFF = 20_000_000;
const HEALED = 60_000_000;

function brokenBy(mode: Mode, until: number, quiet: boolean) {
  const measures = simulated({ scenario: 'mumbai-island-cut', mode }, until).measures();
  return {
    linearizable: countInvariantBreaches('linearizable', measures, quiet),
    spentTwice: countInvariantBreaches('no-double-spend', measures, quiet),
    apart: countInvariantBreaches('converged', measures, quiet),
  };
}

test('Raft violates no invariant during a partition or after it heals', () => {
  expect(brokenBy('cp', CUT_OFF, false)).toEqual({ linearizable: 0, spentTwice: 0, apart: 0 });
  expect(brokenBy('cp', HEALED, true)).toEqual({ linearizable: 0, spentTwice: 0, apart: 0 });
});

test('a partitioned Dynamo allows double spending, and its replicas converge after the partition heals', () => {
  const cut = brokenBy('ap', CUT_OFF, false);
  expect(cut.spentTwice).toBeGreaterThan(0);
  expect(cut.linearizable).toBeGreaterThan(cut.spentTwice);
  expect(cut.apart).toBe(0);
  expect(brokenBy('ap', CUT_OFF, true).apart).toBe(1);
  expect(brokenBy('ap', HEALED, true).apart).toBe(0);
});
