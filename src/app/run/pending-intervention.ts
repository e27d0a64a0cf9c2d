/**
 * Retries an intervention once if the worker dies before acknowledging it. The retry waits until the new worker has
 * simulated up to the intervention's time.
 */
import type { Micros } from '../../engine/internal.ts';

interface PendingAction {
  readonly at: Micros;
  readonly resend: () => void;
  readonly isRetry: boolean;
}

export class InterventionRetrier {
  private inFlight: PendingAction | null = null;
  private lostAction: PendingAction | null = null;

  remember(at: Micros, resend: () => void): void {
    this.inFlight = { at, resend, isRetry: false };
  }

  onReply(): void {
    this.inFlight = null;
  }

  reset(): void {
    this.inFlight = this.lostAction = null;
  }

  /**
   * Marks the in-flight intervention for a retry, unless it already was a retry. Call when the
   * worker dies.
   */
  onWorkerDied(): void {
    if (this.inFlight?.isRetry === false) this.lostAction = this.inFlight;
    this.inFlight = null;
  }

  /**
   * Resends the intervention that was lost when the worker died, if the playhead (`now`) is at the
   * intervention's time. Otherwise drops the intervention.
   */
  retryIfDue(now: Micros): void {
    const { lostAction } = this;
    this.lostAction = null;
    if (lostAction?.at !== now) return;
    this.inFlight = { ...lostAction, isRetry: true };
    lostAction.resend();
  }
}
