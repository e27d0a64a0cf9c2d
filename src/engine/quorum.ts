/** Quorum arithmetic that is shared by the protocols, the metrics and the UI. */

export const majorityThreshold = (total: number): number => Math.floor(total / 2) + 1;

export const isMajority = (count: number, total: number): boolean =>
  count >= majorityThreshold(total);

/**
 * Returns the fewest replicas that any read quorum shares with any write quorum. This is R + W - N,
 * or 0 if that is negative.
 */
export const quorumOverlap = (read: number, write: number, total: number): number =>
  Math.max(0, read + write - total);
