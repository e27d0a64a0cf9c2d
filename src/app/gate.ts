/** A one-way latch that queues callbacks until `open` is called. Once open, a gate stays open. */
export class OneWayGate {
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
 * Gates that delay background downloads until the first screen has loaded, so that they do not
 * compete with it for bandwidth.
 */
export interface DownloadGates {
  /**
   * Delays the start of the simulation worker. If the URL opens a page that is shown instead of the
   * map, this gate stays closed until that page has loaded. Otherwise it is open from the start.
   */
  readonly run: OneWayGate;
  /** Delays code that is prefetched, such as the code that saves the run. */
  readonly background: OneWayGate;
}
