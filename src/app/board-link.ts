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
  // Open the whiteboard a second time, after the caller returns, because the caller may close it.
  // For example, the handler for a pasted link goes on to open whichever page the URL's query
  // names, and closes the whiteboard if the query names none.
  queueMicrotask(() => store.setState({ panel: WHITEBOARD_PANEL_ID }));
  return true;
}
