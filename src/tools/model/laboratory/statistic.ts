/**
 * How an experiment's samples are summarized: by their mean, a quantile, or the fraction that is at least `from` and
 * less than `below`.
 */
export type Statistic =
  | { readonly kind: 'mean' }
  | { readonly kind: 'quantile'; readonly share: number }
  | { readonly kind: 'share'; readonly from: number; readonly below: number };

export interface SampleEstimate {
  readonly value: number;
  /** Bounds of the confidence interval. */
  readonly low: number;
  readonly high: number;
  readonly count: number;
}

/**
 * Estimates a statistic, with a confidence interval of ± `deviations` standard deviations. The true value falls outside
 * it 1 time in 20 for `deviations` = 2, and 1 in 16,000 for 4. Returns null if there are no values.
 */
export function estimateStatistic(
  statistic: Statistic,
  ascending: Float64Array,
  deviations: number,
): SampleEstimate | null {
  const count = ascending.length;
  if (count === 0) return null;
  switch (statistic.kind) {
    case 'mean': {
      const value = ascending.reduce((sum, sample) => sum + sample, 0) / count;
      const squares = ascending.reduce((sum, sample) => sum + (sample - value) ** 2, 0);
      const error = deviations * Math.sqrt(squares / count / Math.max(1, count - 1));
      return { value, low: value - error, high: value + error, count };
    }
    case 'quantile': {
      // The number of samples below the true quantile follows a binomial distribution. Its spread gives a range of
      // ranks, and the samples at those ranks bound the confidence interval.
      const { share } = statistic;
      const spread = deviations * Math.sqrt(count * share * (1 - share));
      const at = (rank: number): number =>
        ascending[Math.min(count, Math.max(1, Math.ceil(rank))) - 1]!;
      const middle = share * count;
      return {
        value: at(middle),
        low: at(middle - spread),
        // The confidence interval has no upper bound if it extends past the largest sample.
        high: middle + spread > count ? Infinity : at(middle + spread + 1),
        count,
      };
    }
    case 'share': {
      const { from, below } = statistic;
      const value = ascending.filter((sample) => sample >= from && sample < below).length / count;
      return { ...wilson(value, count, deviations), value, count };
    }
    default:
      return statistic satisfies never;
  }
}

/** Returns the Wilson score interval for a proportion, which stays accurate near 0 and 1. */
function wilson(share: number, count: number, z: number): { low: number; high: number } {
  const square = (z * z) / count;
  const middle = (share + square / 2) / (1 + square);
  const error =
    (z * Math.sqrt((share * (1 - share)) / count + square / (4 * count))) / (1 + square);
  return { low: middle - error, high: middle + error };
}
