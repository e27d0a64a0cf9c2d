/** How long a worker may stay silent while it owes a reply, before it counts as hung. */
const SILENCE_MS = 2000;
/** Extra timeout per operation in the history, because sending a long history takes seconds on a slow device. */
const PER_OPERATION_MS = 0.1;
/**
 * A longer timeout, used in two cases:
 * - The worker is loading code, either before its first message or during a fetch.
 * - The run has a user-written protocol. A slow device needs seconds to detect an endless loop in
 *   such code.
 */
const LONG_SILENCE_MS = 15_000;
const MAX_RESTARTS = 3;
/** A worker that has delivered frames for this long counts as healthy. */
const HEALTHY_MS = 10_000;

/** Decides when to replace an unresponsive worker or give up. Time while the tab is hidden does not count. */
export class Watchdog {
  hasUserCode = false;
  private isLoadingCode = true;
  private silentMs = 0;
  private restarts = 0;
  /** How long this worker has been delivering frames, not counting the time spent loading the run. */
  private uptimeMs = 0;

  get hasRunLong(): boolean {
    return this.uptimeMs >= HEALTHY_MS;
  }

  onWorkerStarted(): void {
    this.isLoadingCode = true;
    this.uptimeMs = 0;
  }

  addUptime(elapsedMs: number): void {
    this.uptimeMs += elapsedMs;
  }

  onMessage(isLoadingCode: boolean): void {
    this.isLoadingCode = isLoadingCode;
    this.restartTimeout();
  }

  restartTimeout(): void {
    this.silentMs = 0;
  }

  /**
   * Adds `elapsedMs` to the wait for a reply. Returns true if the wait exceeds the timeout, which
   * grows with the number of `operations` in the history.
   */
  tickAndCheckTimeout(elapsedMs: number, operations: number): boolean {
    this.silentMs += elapsedMs;
    const allowedMs = this.isLoadingCode || this.hasUserCode ? LONG_SILENCE_MS : SILENCE_MS;
    return this.silentMs > allowedMs + PER_OPERATION_MS * operations;
  }

  /** Counts a restart. Returns false if there have been too many since the worker last recovered. */
  tryCountRestart(): boolean {
    return ++this.restarts <= MAX_RESTARTS;
  }

  recovered(): void {
    this.restarts = 0;
  }
}
