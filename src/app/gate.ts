/** A one-way latch that queues callbacks until `open` is called. Once open, a gate stays open. */
export class Gate {
  private waiting: (() => void)[] | null = [];

  get isOpen(): boolean {
    return this.waiting === null;
  }

  /** Calls `work` when the gate opens, or at once if it is open. */
  whenOpen(work: () => void): void {
    if (this.waiting) this.waiting.push(work);
    else work();
  }

  open(): void {
    const { waiting } = this;
    this.waiting = null;
    for (const work of waiting ?? []) work();
  }
}

/**
 * Gates that delay downloads, so that they do not compete for bandwidth with the first screen that
 * the URL opens.
 */
export interface DownloadGates {
  /**
   * Delays the start of the run's worker. This gate is closed only if the URL opens a page that
   * covers the run, and only until that page has loaded.
   */
  readonly run: Gate;
  /** Delays code that is prefetched, such as the code that saves the run. */
  readonly background: Gate;
}
