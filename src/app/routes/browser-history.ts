import type { Origin, PageView } from '../state/page.ts';

/**
 * The state stored in a browser history entry. `visit` identifies the page view, and stays the same when an overlay
 * opens. `run` identifies the loaded run. Back and Forward reload the run only if `run` differs.
 */
interface HistoryEntryState {
  readonly visit?: number;
  readonly run?: number;
  /** The state's `ownRunId` when the address was written. */
  readonly ownRunId?: number | null | undefined;
  /** True if the opening, which has no URL of its own, was playing at this entry. */
  readonly opening?: boolean;
  /** The number of open overlays that survive page navigation, such as presenter view. */
  readonly lasting?: number;
  readonly origin?: Origin | null | undefined;
  readonly view?: PageView | undefined;
  /** True for a puzzle that closes to the entry before. */
  readonly isOpenedFromPage?: boolean;
}

const entry = (): HistoryEntryState => (history.state as HistoryEntryState | null) ?? {};

export const updateEntry = (fields: HistoryEntryState, address?: string): void =>
  history.replaceState({ ...entry(), ...fields }, '', address);

export const isOpenedFromPage = (): boolean => entry().isOpenedFromPage === true;

let shown: HistoryEntryState = {};
let lastNumber = 0;

/** Returns a number that is unique across reloads, even for calls within the same millisecond. */
function nextNumber(): number {
  lastNumber = Math.max(lastNumber + 1, Date.now());
  return lastNumber;
}

/**
 * Call after browser navigation to find out what changed. 'link' means a new history entry, such as a pasted share
 * link. 'opening' means a return to the opening.
 */
export function syncHistoryEntry(): 'link' | 'run' | 'opening' | 'page' | 'nothing' {
  const before = shown;
  const isNew = entry().visit === undefined;
  const { visit = nextNumber(), run = visit, opening } = entry();
  shown = { visit, run };
  updateEntry(shown);
  if (isNew) return 'link';
  if (run !== before.run) return opening === true ? 'opening' : 'run';
  return visit === before.visit ? 'nothing' : 'page';
}

function push(address: string | undefined, same: Pick<HistoryEntryState, 'run'>): void {
  const { lasting = 0, ownRunId, origin } = entry();
  history.pushState({ ...same, ownRunId, origin, lasting, inherited: lasting }, '', address);
  syncHistoryEntry();
}

/** Adds a browser history entry for a new run, so that Back returns to the previous run. */
export function pushRunEntry(address?: string, opening = false): void {
  updateEntry({ opening });
  push(address, {});
}

/** Adds a browser history entry for navigating to another page of the app while the same run stays loaded. */
export function visitPage(address: string): void {
  const { run } = entry();
  push(address, run === undefined ? {} : { run });
}

/** Sets the current history entry's URL to a share link, and marks the entry as outside the opening. */
export function replaceEntryUrl(address: string, ownRunId = entry().ownRunId): void {
  updateEntry({ ownRunId, opening: false }, address);
}

export const entryOwnRunId = (): HistoryEntryState['ownRunId'] => entry().ownRunId;
export const entryOrigin = (): Origin | null => entry().origin ?? null;
export const entryView = (): PageView | undefined => entry().view;
