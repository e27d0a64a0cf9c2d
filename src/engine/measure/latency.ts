import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';

export interface OperationLatencies {
  /** The latencies of reads in microseconds, in ascending order. */
  readonly read: readonly Micros[];
  /** The latencies of writes, updates and compare-and-sets in microseconds, in ascending order. */
  readonly write: readonly Micros[];
}

/**
 * Returns the latencies of the successful operations, from invocation to reply and including
 * retries.
 */
export function latencies(records: readonly OperationRecord[]): OperationLatencies {
  const of = (read: boolean): Micros[] =>
    records
      .filter((record) => record.outcome === 'ok' && (record.op.f === 'read') === read)
      .map((record) => record.finishedAt - record.invokedAt)
      .sort((a, b) => a - b);
  return { read: of(true), write: of(false) };
}

/**
 * Returns the 1-based rank of the quantile `share` in a sorted list of the given length, by the
 * nearest-rank method.
 */
export const quantileRankOf = (length: number, share: number): number =>
  Math.max(1, Math.ceil(share * length));

/**
 * Returns the smallest value such that at least the fraction `share` of all values are less than or
 * equal to it. Returns null if there are no values.
 */
export function nearestRankQuantile(ascending: ArrayLike<number>, share: number): number | null {
  return ascending[quantileRankOf(ascending.length, share) - 1] ?? null;
}
