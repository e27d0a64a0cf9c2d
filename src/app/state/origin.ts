/**
 * Returns the user to the screen from which they opened a lesson, a system or another temporary
 * view (a visit). That screen is called the origin, and `pushHistoryEntry` records it when the
 * visit begins.
 */
import type { App } from './app.ts';
import { pageQueryParameter } from './destinations.ts';
import { setPageLocationInUrl } from './page-place.ts';
import type { VisitOrigin } from './page.ts';
import type { PanelId } from './panels.ts';
import { isOpenedFromPage, updateHistoryEntry } from '../routes/browser-history.ts';

/** Returns an origin that leads back to `page`, or to the user's own run if `page` is null. */
export const originForPage = (page: PanelId | null): VisitOrigin => ({
  page,
  panel: page,
  fragment: '',
});

/**
 * Records whether the current puzzle was opened from another page of the app, in which case closing
 * it goes back one history entry. Puzzles need this flag because they are pages, and only visits
 * have an origin.
 */
export const setOpenedFromPage = (isOpened: boolean): void =>
  updateHistoryEntry({ isOpenedFromPage: isOpened });

/**
 * Goes back in the browser's history if the current page was opened from another page of the app.
 * Otherwise calls `otherwise`.
 */
export const returnToPreviousPage = (otherwise: () => void): void =>
  isOpenedFromPage() ? history.back() : otherwise();

/**
 * Closes the current visit and returns to its origin. A visit that was opened directly by its URL
 * has no origin. The app then opens the page `fallback`, or the user's own run if `fallback` is
 * null.
 */
export function returnToOrigin({ store, actions }: App, fallback: PanelId | null): void {
  const { page, panel, place, fragment, outer } =
    store.getState().origin ?? originForPage(fallback);
  if (page !== null) {
    // Reopen the page that the user came from. The visit's run stays loaded behind it, so that the
    // browser's Back button returns to that run.
    actions.openPanel(page);
    const value = new URLSearchParams(place?.search).get(pageQueryParameter(page));
    if (value) setPageLocationInUrl(page, value);
    if (place) updateHistoryEntry({ view: place.view });
    return;
  }
  if (fragment === '') actions.openPlayground();
  else {
    actions.pushHistoryEntry();
    actions.openEntry(fragment, null);
    store.setState({ origin: outer ?? null });
  }
  if (panel !== null) actions.openPanel(panel);
}
