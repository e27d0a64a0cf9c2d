import type { LoadTestPoint } from './load.ts';

/**
 * The result of a load test: the measurements in order of write rate, and the highest rate that was
 * sustained.
 */
export interface ThroughputLimit {
  readonly points: readonly LoadTestPoint[];
  /**
   * The measurement at the highest write rate that the system sustained, or null if it sustained no
   * rate.
   */
  readonly top: LoadTestPoint | null;
  /**
   * True if the test reached the system's maximum throughput. False if the simulator hit its own
   * limits first, so that the maximum is unknown.
   */
  readonly isReached: boolean;
}

export function throughputLimitOf(measured: readonly LoadTestPoint[]): ThroughputLimit {
  const points = measured.toSorted((a, b) => a.offered - b.offered);
  const top = points.findLast(({ holds }) => holds) ?? null;
  return { points, top, isReached: points.some(({ holds }) => !holds) };
}
