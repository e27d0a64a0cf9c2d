/** Measured values with their sampling error. */
import { sum } from 'd3-array';

/** A measured value with its confidence interval. */
export interface Estimate {
  readonly low: number;
  readonly value: number;
  readonly high: number;
}

export const exactEstimate = (value: number): Estimate => ({ low: value, value, high: value });

/**
 * Returns the weighted sum of estimates. The weights must not be negative. Independent errors would
 * partly cancel, and give a narrower range. But all measurements use the same seeds, so their
 * errors are not independent, and the bounds are simply added up.
 */
export function weightedSum(parts: readonly Estimate[], weights?: readonly number[]): Estimate {
  const total = (bound: keyof Estimate) =>
    sum(parts, (part, i) => part[bound] * (weights?.[i] ?? 1));
  return { low: total('low'), value: total('value'), high: total('high') };
}

export const subtractEstimates = (a: Estimate, b: Estimate): Estimate => ({
  low: a.low - b.high,
  value: a.value - b.value,
  high: a.high - b.low,
});

export const roundToTwoFigures = (value: number): number => Number(value.toPrecision(2));

/**
 * Returns an estimate for a share that was measured on `samples` samples. The range is the Wilson
 * score interval at two standard errors.
 *
 * A share of exactly 0 or 1 is taken as exact, unless `byChance` says that it may be due to luck.
 * For example, Raft never loses a write, so its 0 is exact. `QUORUM` can lose writes, so its 0
 * needs a range.
 */
export function shareEstimate(value: number, samples: number, byChance: boolean): Estimate {
  if (samples === 0 || (!byChance && (value === 0 || value === 1))) return exactEstimate(value);
  const centre = (value * samples + 2) / (samples + 4);
  const margin = (2 * Math.sqrt(samples * value * (1 - value) + 1)) / (samples + 4);
  return { low: Math.max(0, centre - margin), value, high: Math.min(1, centre + margin) };
}

/**
 * Returns the design effect: the number of requests that carry as much information as one
 * independent sample. `shares` has the measured share of each run. If requests fail in bursts,
 * these shares vary more than they would for independent requests, and the result exceeds 1.
 */
export function designEffectOf(shares: readonly number[], samplesPerRun: number): number {
  const mean = sum(shares, Number) / shares.length;
  if (shares.length < 2 || mean === 0 || mean === 1) return 1;
  const variance = sum(shares, (share) => (share - mean) * (share - mean)) / (shares.length - 1);
  return Math.max(1, (variance * samplesPerRun) / (mean * (1 - mean)));
}
