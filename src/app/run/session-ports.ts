import type { Micros } from '../../engine/internal.ts';
import type { Lookahead, Refusal, RunCheckpoint } from '../../worker/shared/messages.ts';

/** Conditions that can slow or stop playback even when the user has not paused it. */
export interface PlaybackLimits {
  /** The simulated time that playback must not pass. */
  readonly stopAt: Micros;
  readonly isSuspended: boolean;
  /** True if a compared run has not reached the playhead, so playback must wait. */
  readonly isComparedRunBehind?: boolean;
  /** Multiplies the interval between updates of the metrics on screen. */
  readonly slowdown?: number;
  /** Merges this run's upcoming events (`own`) with those of the runs shown beside it. */
  readonly mergeLookahead?: (own: Lookahead) => Lookahead;
}

export interface LoadOptions {
  /** The branches of the new run. If given, they replace the current branches. */
  readonly branches?: RunCheckpoint['branches'] | undefined;
  /** If true, the current run is saved as a branch. */
  readonly savesBranch: boolean;
  readonly rewindMs?: number;
  /**
   * If true, the metrics are hidden while this run loads. This applies only if no run is on screen
   * yet.
   */
  readonly hidesMetrics?: boolean;
  /** The furthest simulated time already played in the run. Defaults to the playhead. */
  readonly playedUntil?: Micros;
  readonly undone?: RunCheckpoint['undone'];
}

export interface SessionListener {
  readonly onRefusal: (refusal: Refusal) => void;
  readonly onIntervened: () => void;
  /** Called when another run starts loading. Interventions still pending on the old run get no reply. */
  readonly onLoad: () => void;
  /** Called when the requested run failed and a fallback replaces it. */
  readonly onFallback: () => void;
}
