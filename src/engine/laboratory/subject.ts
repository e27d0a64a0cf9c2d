/**
 * The quantities for which the laboratory compares its results with published figures. Each kind is described by a
 * translated sentence, filled in with its parameters.
 */
import type { ConsistencyLevelName } from '../scenario/types.ts';

interface Quorums {
  readonly r: number;
  readonly w: number;
}

export type Subject =
  /** Read or write latency at the quantile `share`. */
  | ({ readonly kind: 'read-time' | 'write-time'; readonly share: number } & Quorums)
  /** Share of reads that return the newest write when started `t` ms after its acknowledgement. */
  | ({ readonly kind: 'fresh'; readonly t: number } & Quorums)
  /** Measures the fraction of reads that return one of the `k` newest versions. */
  | ({ readonly kind: 'within'; readonly k: number } & Quorums)
  /** Time to elect a leader: the mean, or the quantile `share`. */
  | { readonly kind: 'leader-mean' }
  | { readonly kind: 'leader-time'; readonly share: number }
  /**
   * The share of Raft elections that end in a split vote. `latency` is the network latency, as a fraction of the width
   * of the election timeout range.
   */
  | { readonly kind: 'split-vote'; readonly latency: number }
  | { readonly kind: 'answers'; readonly level: ConsistencyLevelName }
  | { readonly kind: 'past'; readonly version: string; readonly server: string };
