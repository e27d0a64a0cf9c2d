/** What a published number measures. Each kind has a translated sentence that takes its parameters. */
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
  /** Share of reads that return one of the `k` newest versions. */
  | ({ readonly kind: 'within'; readonly k: number } & Quorums)
  /** Time to elect a leader: the mean, or the quantile `share`. */
  | { readonly kind: 'leader-mean' }
  | { readonly kind: 'leader-time'; readonly share: number }
  /** Share of elections with a split vote. `latency` is a fraction of the timeout range. */
  | { readonly kind: 'split-vote'; readonly latency: number }
  | { readonly kind: 'answers'; readonly level: ConsistencyLevelName }
  | { readonly kind: 'past'; readonly version: string; readonly server: string };
