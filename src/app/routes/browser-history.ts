/**
 * Reads and writes the state that the app stores in each entry of the browser's history. After Back
 * or Forward, the app compares the new entry with the previous one. The difference shows whether to
 * reload the run or just to open another page.
 */

import type { VisitOrigin, PageViewState } from '../state/page.ts';

/**
 * The state stored in a browser history entry. `visit` is an id for the page view, shared by the
 * entries that overlays add on top of it. `run` is an id for the loaded run. Back and Forward
 * reload the run only if `run` changes.
 */
interface HistoryEntryState {
  readonly visit?: number;
  readonly run?: number;
  /** The store's `ownRunId` at the time when the entry's URL was written. */
  readonly ownRunId?: number | null | undefined;
  /**
   * True if the opening (the introductory script) was playing at this entry. The opening has no URL
   * of its own.
   */
  readonly opening?: boolean;
  /**
   * How many of the open overlays, such as presenter view, stay open when the user goes to another
   * page.
   */
  readonly lasting?: number;
  /** The screen to return to when the user closes the lesson, system or link of this entry. */
  readonly origin?: VisitOrigin | null | undefined;
  /** The page's scroll position and expanded sections, which Back restores. */
  readonly view?: PageViewState | undefined;
  /**
   * True for a puzzle that was opened from another page of the app. Closing the puzzle then goes
   * back one history entry.
   */
  readonly isOpenedFromPage?: boolean;
}

const entry = (): HistoryEntryState => (history.state as HistoryEntryState | null) ?? {};

export const updateHistoryEntry = (fields: HistoryEntryState, address?: string): void =>
  history.replaceState({ ...entry(), ...fields }, '', address);

/**
 * Returns true if the current history entry is a puzzle that was opened from another page of the
 * app.
 */
export const isOpenedFromPage = (): boolean => entry().isOpenedFromPage === true;

let shown: HistoryEntryState = {};
let lastNumber = 0;

/** Returns a number that is unique across reloads, even for calls within the same millisecond. */
function nextNumber(): number {
  lastNumber = Math.max(lastNumber + 1, Date.now());
  return lastNumber;
}

/**
 * Call after the browser has navigated. Remembers the current history entry, and returns what
 * changed:
 * - 'link': the entry is new, as for a pasted share link.
 * - 'opening': the user returned to the introduction.
 * - 'run' or 'page': the entry has another run, or another page of the same run.
 * - 'nothing': the run and the page are the same.
 */
export function recordHistoryNavigation(): 'link' | 'run' | 'opening' | 'page' | 'nothing' {
  const before = shown;
  const isNew = entry().visit === undefined;
  const { visit = nextNumber(), run = visit, opening } = entry();
  shown = { visit, run };
  updateHistoryEntry(shown);
  if (isNew) return 'link';
  if (run !== before.run) return opening === true ? 'opening' : 'run';
  return visit === before.visit ? 'nothing' : 'page';
}

function push(address: string | undefined, same: Pick<HistoryEntryState, 'run'>): void {
  const { lasting = 0, ownRunId, origin } = entry();
  history.pushState({ ...same, ownRunId, origin, lasting, inherited: lasting }, '', address);
  recordHistoryNavigation();
}

/** Adds a browser history entry for a new run, so that Back returns to the previous run. */
export function pushRunEntry(address?: string, opening = false): void {
  updateHistoryEntry({ opening });
  push(address, {});
}

/** Adds a browser history entry for navigating to another page of the app while the same run stays loaded. */
export function pushPageEntry(address: string): void {
  const { run } = entry();
  push(address, run === undefined ? {} : { run });
}

/** Sets the current history entry's URL to a share link, and clears the entry's `opening` flag. */
export function replaceEntryUrl(address: string, ownRunId = entry().ownRunId): void {
  updateHistoryEntry({ ownRunId, opening: false }, address);
}

export const historyEntryRunId = (): HistoryEntryState['ownRunId'] => entry().ownRunId;
/**
 * Returns the screen to go back to when the user closes the lesson, system or link of the current
 * history entry.
 */
export const historyEntryOrigin = (): VisitOrigin | null => entry().origin ?? null;
export const historyEntryPageView = (): PageViewState | undefined => entry().view;
