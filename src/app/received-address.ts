/**
 * Keeps the URL of a received link in the address bar until the link's content is on screen.
 *
 * Saving normally overwrites the URL with a link to the run on the map. But the map shows only a
 * placeholder run while a received link is loading, is waiting for permission to run its code, or
 * has failed to load. The address bar then holds the only copy of the received link. If it were
 * overwritten, a reload would lose the link.
 */
import type { App } from './state/app.ts';
import type { PersistencePorts } from './persistence/ports.ts';
import type { RunStarter } from './roles.ts';
import { WHITEBOARD_PANEL_ID, boardLinkStoreOf } from './state/board.ts';

interface Parts extends Pick<App, 'store'> {
  readonly ports: Pick<PersistencePorts, 'address'>;
  readonly opener: Pick<RunStarter, 'hasRun'>;
}

export class ReceivedUrlGuard {
  private readonly app: Parts;
  private isOpening = false;
  /** The URL fragment of a link that could not be opened because a download failed. */
  private failedFragment: string | null = null;

  constructor(app: Parts) {
    this.app = app;
    app.store.subscribe(({ notice }, before) => {
      if (notice === before.notice || notice?.key !== 'notFetched') return;
      const { address } = app.ports;
      // The URL was received from outside the app if no run is open yet, or if its history entry
      // has no `ownRunId`. The app stores that id with every URL that it writes.
      const isReceived = !app.opener.hasRun || address.readOwnRunId?.() === undefined;
      if (isReceived && address.read() !== '') this.failedFragment = address.read();
    });
    // The whiteboard clears `received` once it has loaded the link's run. The link is then open, so
    // the URL may be replaced again, even if a download failed earlier.
    boardLinkStoreOf(app.store).subscribe(({ received }, before) => {
      if (received === null && before.received !== null) this.release();
    });
  }

  /** True if the URL must not be replaced now. */
  get isKept(): boolean {
    const { store, ports } = this.app;
    const { notice, page } = store.getState();
    const awaitsBoard =
      page === WHITEBOARD_PANEL_ID && boardLinkStoreOf(store).getState().received !== null;
    const awaitsPress = notice?.heldCode !== undefined;
    const hasFailed = this.failedFragment === ports.address.read();
    return this.isOpening || awaitsBoard || awaitsPress || hasFailed;
  }

  /**
   * Calls `open`, and keeps the URL unchanged during the call. `open` may start and save a
   * placeholder run.
   */
  keepDuring<Result>(open: () => Result): Result {
    this.isOpening = true;
    try {
      return open();
    } finally {
      this.isOpening = false;
    }
  }

  /**
   * Allows the URL of a link that failed to load to be replaced. Call when the user opens or
   * changes a run, and so is no longer waiting for that link.
   */
  release(): void {
    this.failedFragment = null;
  }
}
