/** Runs to fall back to if the current one crashes. Each is tried once, and a fresh run comes last. */
import type { RunCheckpoint } from '../../worker/shared/messages.ts';

export class FallbackRuns {
  /**
   * The checkpoints to fall back to after a crash. One is saved before the current run was loaded, and one before the
   * latest intervention.
   */
  private tapes: readonly RunCheckpoint[] = [];
  private fresh: RunCheckpoint | null;

  constructor(fresh: RunCheckpoint) {
    this.fresh = fresh;
  }

  /**
   * Remembers the current run (`before`) as the one to fall back to if its replacement crashes. Call this before
   * loading another run.
   */
  load(before: RunCheckpoint | null): void {
    this.tapes = before ? [before] : [];
  }

  /**
   * Remembers the run as it is before an intervention (`before`), to fall back to if the intervention crashes it. Call
   * this before applying the intervention.
   */
  act(before: RunCheckpoint): void {
    this.tapes = [...this.tapes.slice(0, 1), before];
  }

  next(): { readonly checkpoint: RunCheckpoint; readonly isFresh: boolean } | null {
    const checkpoint = this.tapes.at(-1);
    this.tapes = this.tapes.slice(0, -1);
    if (checkpoint) return { checkpoint, isFresh: false };
    const { fresh } = this;
    this.fresh = null;
    return fresh && { checkpoint: fresh, isFresh: true };
  }
}
