/**
 * Remembers the runs to fall back to if the current run crashes. Each is tried once, newest first,
 * and a fresh run is the last resort.
 */
import type { RunCheckpoint } from '../../worker/shared/messages.ts';

/** Remembers the runs to fall back to if the current run crashes. */
export class FallbackRuns {
  /** Up to two checkpoints: one taken before this run was loaded, and one before the last intervention. */
  private checkpoints: readonly RunCheckpoint[] = [];
  private freshCheckpoint: RunCheckpoint | null;

  constructor(fresh: RunCheckpoint) {
    this.freshCheckpoint = fresh;
  }

  /** Remembers the current run (`before`) to fall back to if its replacement crashes. Call it before loading a run. */
  saveBeforeLoad(before: RunCheckpoint | null): void {
    this.checkpoints = before ? [before] : [];
  }

  /**
   * Saves the run as a fallback, in case the next intervention crashes the simulation. Call before
   * each intervention.
   */
  saveBeforeIntervention(before: RunCheckpoint): void {
    this.checkpoints = [...this.checkpoints.slice(0, 1), before];
  }

  /**
   * Removes and returns the next run to try, or null if none is left. The last resort is
   * `freshCheckpoint`, which is normally offered only once. It is not used up if the crash was in
   * user-written code (`isUserCode`), because such code may fail repeatedly.
   */
  next(
    isUserCode = false,
  ): { readonly checkpoint: RunCheckpoint; readonly isFresh: boolean } | null {
    const checkpoint = this.checkpoints.at(-1);
    this.checkpoints = this.checkpoints.slice(0, -1);
    if (checkpoint) return { checkpoint, isFresh: false };
    const { freshCheckpoint } = this;
    if (!isUserCode) this.freshCheckpoint = null;
    return freshCheckpoint && { checkpoint: freshCheckpoint, isFresh: true };
  }
}
