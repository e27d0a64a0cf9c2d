/**
 * A seek that has not reached its target time yet. State updates are buffered until it does, so that the screen stays
 * consistent.
 */
import type { Micros } from '../../engine/index.ts';
import type { Metrics, State } from '../state/state.ts';

/** A seek that takes longer than this shows a progress indicator. */
const SLOW_SEEK_MS = 300;

export class PendingSeek {
  /** The target time. Null accepts the first frame that arrives. */
  readonly to: Micros | null;
  /** True if seeking into a different run, which needs both a frame and a summary to finish. */
  readonly anew: boolean;
  held: Partial<State> = {};
  /** Metrics of the replay so far. */
  replayed: Metrics | null = null;
  private ms = 0;

  constructor(to: Micros | null, anew: boolean) {
    this.to = to;
    this.anew = anew;
  }

  /** True if a frame at this time completes the seek. Intermediate frames are not shown. */
  endsWith(time: Micros, settled: boolean): boolean {
    return (this.to === null || time === this.to) && (!this.anew || settled);
  }

  /**
   * The replay's progress, for the store. Uses the on-screen scenario (`shown`) unless the seek has buffered a new one.
   */
  replayOver(shown: State['scenario']): State['replayed'] {
    return this.replayed && { scenario: this.held.scenario ?? shown, metrics: this.replayed };
  }

  hold(parts: Partial<State>): void {
    this.held = { ...this.held, ...parts };
  }

  /** Adds elapsed real time. Returns true once the seek is slow enough to report. */
  tick(elapsedMs: number): boolean {
    this.ms += elapsedMs;
    return this.ms >= SLOW_SEEK_MS;
  }
}
