/** Closes a visit to where it was opened from. `pushHistoryEntry` notes that place as the visit begins. */
import type { App } from './app.ts';
import { addressOf } from './destinations.ts';
import { setPlaceOn } from './page-place.ts';
import type { Origin } from './page.ts';
import type { PanelId } from './panels.ts';
import { isOpenedFromPage, updateEntry } from '../routes/browser-history.ts';

export const originAt = (page: PanelId | null): Origin => ({ page, panel: page, fragment: '' });

/** A puzzle is a page and not a run, so the history entry before it is where it was opened from. */
export const setOpenedFromPage = (isSo: boolean): void => updateEntry({ isOpenedFromPage: isSo });

export const returnToPageBefore = (otherwise: () => void): void =>
  isOpenedFromPage() ? history.back() : otherwise();

/** `fallback` is the page for a visit that was opened by its address, or null for the user's own run. */
export function returnToOrigin({ store, actions }: App, fallback: PanelId | null): void {
  const { page, panel, place, fragment, outer } = store.getState().origin ?? originAt(fallback);
  if (page !== null) {
    // The visit waits behind the page, so that the browser's Back returns to it.
    actions.openPanel(page);
    const value = new URLSearchParams(place?.search).get(addressOf(page));
    if (value) setPlaceOn(page, value);
    if (place) updateEntry({ view: place.view });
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
