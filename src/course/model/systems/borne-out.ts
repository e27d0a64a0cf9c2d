import type { Claim } from '../../../engine/systems/system.ts';

/**
 * The result of checking a system's expected result (a "claim") against the values measured in
 * several runs.
 */
export interface ClaimCheck {
  readonly holds: boolean;
  readonly mean: number;
  readonly least: number;
  readonly most: number;
  /** Number of runs whose value lies in the claimed range. */
  readonly within: number;
}

/**
 * The fraction of runs whose value may fall outside a claim's range. If the claim gives an exact
 * value instead of a range, it must hold in every run.
 */
const MAX_OUTLIER_FRACTION = 0.03;
/**
 * A claim may also give a range for the mean of all runs. That range is checked only if there are
 * at least this many runs.
 */
const MIN_RUNS_FOR_MEAN = 100;

/**
 * Checks a claim (an expected result) against the measured `values`, one per run. `values` must not
 * be empty.
 */
export function checkClaim(
  claim: Pick<Claim, 'range' | 'mean'>,
  values: readonly number[],
): ClaimCheck {
  const [least, most] = claim.range;
  const [low, high] = (values.length >= MIN_RUNS_FOR_MEAN && claim.mean) || claim.range;
  const lies = (value: number): boolean => value >= least && value <= most;
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const within = values.filter(lies).length;
  const enough = least === most ? values.length : values.length * (1 - MAX_OUTLIER_FRACTION);
  return {
    holds: mean >= low && mean <= high && within >= enough,
    mean,
    least: Math.min(...values),
    most: Math.max(...values),
    within,
  };
}
