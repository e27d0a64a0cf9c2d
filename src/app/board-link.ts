/**
 * Opens runs that were made on the whiteboard. Such a run opens on the whiteboard's page, and does
 * not replace the run on the map.
 */
import { isBoardRun } from '../engine/internal.ts';
import type { Run } from '../engine/internal.ts';
import type { App } from './state/app.ts';
import type { RunStarter } from './roles.ts';
import { WHITEBOARD_PANEL_ID, showOnWhiteboard } from './state/board.ts';
import { hasPanel } from './state/panels.ts';

/**
 * Opens `run` on the whiteboard and returns true. If `run` is not a whiteboard run, does nothing
 * and returns false.
 */
export function tryOpenOnWhiteboard(
  {
    store,
    opener,
  }: Pick<App, 'store'> & { readonly opener: Pick<RunStarter, 'hasRun' | 'showOwn'> },
  run: Run,
): boolean {
  if (!isBoardRun(run) || !hasPanel(WHITEBOARD_PANEL_ID)) return false;
  if (!opener.hasRun) opener.showOwn();
  showOnWhiteboard({ store }, run);
  // Open the whiteboard again once the caller has finished, because the caller may close it. This
  // happens when a link is pasted into the address bar: the caller then opens the page named in the
  // URL's query, or closes the open page if the query names none.
  queueMicrotask(() => store.setState({ panel: WHITEBOARD_PANEL_ID }));
  return true;
}
