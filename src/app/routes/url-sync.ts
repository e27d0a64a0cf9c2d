/**
 * Keeps the URL and the browser's history in sync with the app. The URL's fragment holds the run,
 * and its query names the open page.
 */

import { parseUrlParts } from '../../formats/link/address.ts';
import type { App } from '../state/app.ts';
import { pageInQuery, playgroundInQuery, pageQueryParameter } from '../state/destinations.ts';
import type { AppPorts } from '../ports.ts';
import {
  historyEntryOrigin,
  historyEntryRunId,
  historyEntryPageView,
  updateHistoryEntry,
  recordHistoryNavigation,
  replaceEntryUrl,
  pushRunEntry,
  pushPageEntry,
} from './browser-history.ts';
import type { PanelId } from '../state/panels.ts';
import { inOpening } from '../player/guided.ts';

const fragmentNow = (): string => location.hash.slice(1);

/**
 * Returns the current URL with `page` in its query. Unrelated parameters are preserved verbatim.
 */
function urlOf(page: PanelId | null, fragment = fragmentNow()): string {
  const address = new URL(location.href);
  const parts = address.search.slice(1).split('&');
  const others = parts.filter(
    (part) => part !== '' && !pageInQuery(part) && !playgroundInQuery(part),
  );
  // If the URL already gives this page's parameter a value, as in `glossary=quorum`, keep that value.
  const own =
    page &&
    (parts.find((part) => part.startsWith(`${pageQueryParameter(page)}=`)) ??
      pageQueryParameter(page));
  address.search = [...others, ...(own ? [own] : [])].join('&');
  address.hash = fragment;
  return address.href;
}

/**
 * Removes from the URL any characters that a chat or mail program has added. Also looks for a
 * likely mistake in the query: an unrecognized parameter that has no value. Returns the first such
 * parameter, or undefined if there is none.
 */
export function cleanUpUrl(): string | undefined {
  const { page, query, fragment } = parseUrlParts(location.href);
  const address = `${page}${query && `?${query}`}${fragment ? `#${fragment}` : ''}`;
  history.replaceState(history.state, '', address);
  // Only a parameter without a value can be a mistyped page name. One with a value may have been
  // added by another site, so it is not reported.
  return query
    .split('&')
    .find(
      (part) => /^(?!embed$)[^=]+$/.test(part) && !pageInQuery(part) && !playgroundInQuery(part),
    );
}

/**
 * Returns the object through which the app reads and writes the URL. An embedded app adds no
 * history entries, since Back belongs to the host page.
 */
export function createUrlPort(app: () => App, embedded: boolean): AppPorts['address'] {
  return {
    read: fragmentNow,
    readOwnRunId: historyEntryRunId,
    readPlace: () => ({ search: location.search, view: historyEntryPageView() }),
    write: (fragment, ownRunId) => {
      const page = embedded ? null : pageInQuery(location.search);
      replaceEntryUrl(urlOf(page, fragment), ownRunId);
    },
    pushEntry: () => {
      app().save();
      const state = app().store.getState();
      const opening = inOpening(state);
      // Add no history entry until the user has interacted with the page. Whatever opens before
      // then was opened by the URL, so there is no earlier screen to go back to.
      if (embedded || !(navigator.userActivation?.hasBeenActive ?? true)) return;
      // Add no entry for a temporary run (not the user's own) that is too large for the URL,
      // because Back could not restore that run.
      if (opening || state.ownRunId !== null || fragmentNow() !== '')
        pushRunEntry(urlOf(null), opening);
    },
  };
}

/**
 * Keeps the browser history in sync with the current run and the open page. `ready` defers a callback until
 * the app can open share links.
 */
export function syncWithBrowserHistory(app: App, ready: (then: () => void) => void): void {
  const { store, actions } = app;
  let restoring = false;
  store.setState({ origin: historyEntryOrigin() });
  store.subscribe(({ page, origin, embedded }, before) => {
    if (origin !== before.origin) updateHistoryEntry({ origin });
    if (restoring || embedded || page === before.page) return;
    if (page !== pageInQuery(location.search)) pushPageEntry(urlOf(page));
  });
  const restore = (run: () => void, page: PanelId | null): void => {
    restoring = true;
    run();
    actions.openPanel(page);
    restoring = false;
  };
  // Read the new URL on `popstate`, which fires for a clicked link as well as for Back and Forward.
  // The event fires at once, so autosave cannot overwrite the URL before it is read.
  window.addEventListener('popstate', () => {
    const changed = recordHistoryNavigation();
    const page = pageInQuery(location.search);
    const fragment = fragmentNow();
    const ownRunId = historyEntryRunId();
    store.setState({ origin: historyEntryOrigin() });
    // Back or Forward may have restored a URL with an outdated playback position, so save to rewrite the URL.
    if (changed === 'nothing') app.save();
    else if (changed === 'page') restore(app.save, page);
    else if (changed === 'opening') restore(actions.startOpening, page);
    else ready(() => restore(() => actions.openEntry(fragment, ownRunId), page));
  });
}
