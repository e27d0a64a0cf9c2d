/**
 * Reads and writes the location within a page, such as a glossary entry. The location is the value
 * of the page's query parameter, as in `?glossary=quorum`.
 */
import type { App } from './app.ts';
import { pageQueryParameter } from './destinations.ts';
import type { PanelId } from './panels.ts';

export const pageLocationInUrl = (page: PanelId): string =>
  new URLSearchParams(location.search).get(pageQueryParameter(page)) ?? '';

/**
 * Sets the location within `page`. This rewrites the current history entry, so that a reload and
 * the browser's Back return to that location.
 */
export function setPageLocationInUrl(page: PanelId, place: string): void {
  const address = new URL(location.href);
  address.searchParams.set(pageQueryParameter(page), place);
  history.replaceState(history.state, '', address);
}

/**
 * Opens `page` at the location `place`. The page reads the location from the URL when it mounts.
 */
export function openPageAt({ actions }: App, page: PanelId, place: string): void {
  actions.openPanel(page);
  setPageLocationInUrl(page, place);
}
