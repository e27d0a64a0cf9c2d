/** A seek in progress. State updates are held back until the seek ends, so that the screen stays consistent. */
import type { Micros } from '../../engine/internal.ts';
import type { Metrics, State } from '../state/state.ts';

/** A seek that takes longer than this shows a progress indicator. */
const SLOW_SEEK_MS = 300;

export class PendingSeek {
  /** The time to seek to. If null, the seek ends at the first frame that arrives. */
  readonly targetTime: Micros | null;
  /** True if the seek loads a different run. It then waits for that run's summary as well as a frame. */
  readonly loadsNewRun: boolean;
  deferredState: Partial<State> = {};
  replayedMetrics: Metrics | null = null;
  /**
   * True while the worker measures the metrics at the seek's target time. No further frames are
   * requested then, since they would only delay the measurement.
   */
  isMeasuring = false;
  private elapsedMs = 0;

  constructor(to: Micros | null, loadsNewRun: boolean) {
    this.targetTime = to;
    this.loadsNewRun = loadsNewRun;
  }

  /** True if a frame at this time completes the seek. Intermediate frames are not shown. */
  isCompletedBy(time: Micros, settled: boolean): boolean {
    return (this.targetTime === null || time === this.targetTime) && (!this.loadsNewRun || settled);
  }

  /**
   * Returns the metrics to show during a seek. They cover the part of the run that has been
   * replayed so far.
   */
  replayProgress(shown: State['scenario']): State['replayProgress'] {
    return (
      this.replayedMetrics && {
        scenario: this.deferredState.scenario ?? shown,
        metrics: this.replayedMetrics,
      }
    );
  }

  deferState(parts: Partial<State>): void {
    this.deferredState = { ...this.deferredState, ...parts };
  }

  /**
   * Adds `elapsedMs` to the seek's duration. Returns true once the seek is slow enough to need a
   * progress indicator.
   */
  tick(elapsedMs: number): boolean {
    this.elapsedMs += elapsedMs;
    return this.elapsedMs >= SLOW_SEEK_MS;
  }
}
