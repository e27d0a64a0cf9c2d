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
  // Open the whiteboard a second time, after the caller has finished. When a link is pasted into
  // the address bar, the caller goes on to open the page that the URL's query names. If the query
  // names no page, that step closes the whiteboard.
  queueMicrotask(() => store.setState({ panel: WHITEBOARD_PANEL_ID }));
  return true;
}
