/**
 * Lets the browser's Back button close overlays (panels, presenter view and so on), newest first,
 * and lets Forward reopen a panel.
 *
 * Each open overlay has its own browser history entry. A stack of panels has one entry per panel.
 * Each entry's state records how many overlays should be open. Two functions keep the history and
 * the overlays in step:
 * - When the app opens or closes an overlay, `syncHistory` pushes entries or goes back.
 * - When the user presses Back or Forward, `onPopState` closes or reopens overlays.
 */
type OverlayKind = 'room' | 'beside' | 'writes' | 'panel' | 'term';

interface OverlayHistoryState {
  /** The number of entries that overlays have pushed on top of the page's own history entry. */
  readonly above?: number;
  /**
   * An id for the page or run that the user navigated to. A history entry that an overlay pushes
   * keeps the id of the entry below it.
   */
  readonly visit?: number;
  /** The number of open overlays that stay open across navigation, such as presenter view. */
  readonly lasting?: number;
  /**
   * The number of overlays that stayed open while the user navigated to this page or run, as the
   * side-by-side view can. Such overlays push no new history entries, so `above` does not count
   * them.
   */
  readonly inherited?: number;
  /** The id of the panel that this entry opened, so that Forward can reopen it. */
  readonly panel?: string;
}

interface OpenOverlay {
  /** Closes the overlay. For a stack of panels, `left` is the number of panels that stay open. */
  readonly close: (left: number) => void;
  /** The panels stacked in this overlay. Each takes one browser history entry. */
  readonly panels: readonly (string | undefined)[];
  readonly reopen?: (panel: string) => void;
}

const historyState = (): OverlayHistoryState => (history.state as OverlayHistoryState | null) ?? {};

/**
 * Returns the number of browser history entries that overlays have pushed on top of the current
 * run's entry.
 */
export const overlayHistoryDepth = (): number => historyState().above ?? 0;

/**
 * Returns the number of overlays that should be open according to the current browser history
 * entry.
 */
const expectedOverlayCount = (): number => overlayHistoryDepth() + (historyState().inherited ?? 0);

const open = new Map<OverlayKind, OpenOverlay>();
/**
 * Returns one item for each history entry that the open overlays need. The item is the panel's id,
 * or undefined if the overlay is not a panel.
 */
const openLayers = (): OpenOverlay['panels'] => [...open.values()].flatMap(({ panels }) => panels);
/** Reopens a panel when the user presses the browser's Forward button. Undefined until a panel has been opened. */
let reopen: OpenOverlay['reopen'];
/**
 * While a call to `history.go` is pending, the key of the history entry that the browser is
 * leaving. Otherwise null.
 */
let leaving: string | null = null;
const currentEntryKey = (): string => `${historyState().visit} ${overlayHistoryDepth()}`;
let visit: number | undefined;

/** Pushes history entries, or goes back, until there is exactly one entry per open overlay. */
function syncHistory(): void {
  if (leaving !== null) return;
  ({ visit } = historyState());
  const all = openLayers();
  const countLasting = (count: number): number =>
    all.slice(0, count).filter((panel) => !panel).length;
  const left = Math.min(overlayHistoryDepth(), expectedOverlayCount() - all.length);
  if (left > 0) {
    leaving = currentEntryKey();
    history.go(-left);
    return;
  }
  const inherited = Math.min(historyState().inherited ?? 0, countLasting(all.length));
  if (inherited < (historyState().inherited ?? 0))
    history.replaceState({ ...history.state, inherited, lasting: inherited }, '');
  while (expectedOverlayCount() < all.length) {
    const step = {
      above: overlayHistoryDepth() + 1,
      panel: all[expectedOverlayCount()],
      lasting: countLasting(expectedOverlayCount() + 1),
    };
    history.pushState({ ...history.state, ...step }, '');
  }
}

function onPopState(): void {
  // If the app has called `history.go` and the browser is still on the entry that it is `leaving`,
  // the call has not taken effect yet. Ignore this event.
  if (leaving === currentEntryKey()) return;
  const isOurs = leaving !== null;
  leaving = null;
  // True if Back or Forward stayed within one page or run. History entries of the same page or run
  // share a `visit` id.
  const isSameVisit = historyState().visit === visit;
  let gone = isOurs ? 0 : openLayers().length - expectedOverlayCount();
  const { panel } = historyState();
  // `gone` is the number of overlays to close. It is negative if the user pressed Forward, to a
  // history entry with more overlays than are open. In that case, reopen the entry's panel.
  if (!isOurs && isSameVisit && gone < 0 && panel !== undefined && reopen) {
    reopen(panel);
    return;
  }
  // Back or Forward went to another page of the app. Close no overlays: the new URL decides what is shown.
  if (!isSameVisit && !isOurs) {
    open.delete('panel');
    gone = 0;
  }
  for (const [place, overlay] of [...open].toReversed()) {
    if (gone <= 0) break;
    if (overlay.panels.length === 0) continue;
    const left = Math.max(0, overlay.panels.length - gone);
    gone -= overlay.panels.length - left;
    if (left > 0) open.set(place, { ...overlay, panels: overlay.panels.slice(0, left) });
    else open.delete(place);
    overlay.close(left);
  }
  syncHistory();
}

/** Registers an overlay that has just opened, and pushes a history entry so that Back closes it. */
export function enterOverlay(
  place: OverlayKind,
  how: Partial<OpenOverlay> & Pick<OpenOverlay, 'close'>,
): void {
  addEventListener('popstate', onPopState);
  open.set(place, { panels: [undefined], ...how });
  reopen = how.reopen ?? reopen;
  syncHistory();
}

/**
 * Unregisters an overlay and removes its history entries. Call this whenever an overlay closes, no
 * matter what closed it.
 */
export function leaveOverlay(place: OverlayKind): void {
  open.delete(place);
  syncHistory();
}
