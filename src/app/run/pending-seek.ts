/** A seek in progress. State updates are held back until the seek ends, so that the screen stays consistent. */
import type { Micros } from '../../engine/index.ts';
import type { Metrics, State } from '../state/state.ts';

/** A seek that takes longer than this shows a progress indicator. */
const SLOW_SEEK_MS = 300;

export class PendingSeek {
  /** The time to seek to. If null, the seek ends at the first frame that arrives. */
  readonly to: Micros | null;
  /** True if the seek loads a different run. It then waits for that run's summary as well as a frame. */
  readonly anew: boolean;
  held: Partial<State> = {};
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

  /** The metrics to show during a seek. They cover the part of the run replayed so far. */
  replayOver(shown: State['scenario']): State['replayed'] {
    return this.replayed && { scenario: this.held.scenario ?? shown, metrics: this.replayed };
  }

  hold(parts: Partial<State>): void {
    this.held = { ...this.held, ...parts };
  }

  tick(elapsedMs: number): boolean {
    this.ms += elapsedMs;
    return this.ms >= SLOW_SEEK_MS;
  }
}
