/** The quantities that the laboratory measures and compares with the results in published papers. */
import type { ConsistencyLevelName } from '../../../engine/scenario/types.ts';

interface Quorums {
  readonly r: number;
  readonly w: number;
}

export type ExperimentQuantity =
  /** Read or write latency at the quantile `share`. */
  | ({ readonly kind: 'read-time' | 'write-time'; readonly share: number } & Quorums)
  /** The fraction of reads that see a write, if they start `t` ms after it is acknowledged. */
  | ({ readonly kind: 'fresh'; readonly t: number } & Quorums)
  /** The fraction of reads that return one of the `k` newest versions. */
  | ({ readonly kind: 'within'; readonly k: number } & Quorums)
  /** The mean time to elect a leader. For a quantile of that time, use `leader-time`. */
  | { readonly kind: 'leader-mean' }
  | { readonly kind: 'leader-time'; readonly share: number }
  /**
   * The fraction of Raft elections with a split vote. `latency` is the network latency divided by the width of the
   * election timeout range.
   */
  | { readonly kind: 'split-vote'; readonly latency: number }
  | { readonly kind: 'answers'; readonly level: ConsistencyLevelName }
  | { readonly kind: 'past'; readonly version: string; readonly server: string };
