/**
 * State stored in browser history entries. `visit` numbers each page visit, and is shared by the entries of overlays
 * opened on it. Visits to the same run also share a run number, so moving between them does not reload it.
 */
interface Entry {
  readonly visit?: number;
  readonly run?: number;
  /** True if the guided intro was playing at this entry. The intro has no link from which it could be restored. */
  readonly opening?: boolean;
  /**
   * How many of the overlays open at this entry survive navigation to another page (the side-by-side and presenter
   * views do).
   */
  readonly lasting?: number;
}

const entry = (): Entry => (history.state as Entry | null) ?? {};

let shown: Entry = {};
let lastNumber = 0;

/** A number that is unique across reloads and within one millisecond. */
function nextNumber(): number {
  lastNumber = Math.max(lastNumber + 1, Date.now());
  return lastNumber;
}

/**
 * Call after navigation. Returns what differs from the previous history entry. An entry without a visit number
 * comes from a followed link.
 */
export function syncHistoryEntry(): 'link' | 'run' | 'opening' | 'page' | 'nothing' {
  const before = shown;
  const isNew = entry().visit === undefined;
  const { visit = nextNumber(), run = visit, opening } = entry();
  shown = { visit, run };
  history.replaceState({ ...entry(), ...shown }, '');
  if (isNew) return 'link';
  if (run !== before.run) return opening === true ? 'opening' : 'run';
  return visit === before.visit ? 'nothing' : 'page';
}

function push(address: string | undefined, same: Pick<Entry, 'run'>): void {
  const { lasting = 0 } = entry();
  history.pushState({ ...same, lasting, inherited: lasting }, '', address);
  syncHistoryEntry();
}

/** Pushes an entry for a new run, so that Back returns to the previous one. */
export function pushRunEntry(address?: string, opening = false): void {
  history.replaceState({ ...entry(), opening }, '');
  push(address, {});
}

/** Pushes an entry for another page of the same run. */
export function visitPage(address: string): void {
  const { run } = entry();
  push(address, run === undefined ? {} : { run });
}

/** Replaces the current entry's URL. The entry now links to a run, so it no longer counts as the guided intro. */
export function replaceEntryUrl(address: string): void {
  history.replaceState({ ...entry(), opening: false }, '', address);
}
