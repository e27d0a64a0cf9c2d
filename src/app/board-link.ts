/** A whiteboard's run opens on its own page, and leaves the run on the map alone. */
import { createStore } from 'zustand/vanilla';
import { isBoardRun } from '../engine/internal.ts';
import type { Run } from '../engine/internal.ts';
import type { Application } from './create-app.ts';
import { hasPanel } from './state/panels.ts';
import { perApp } from './state/per-app.ts';

export const WHITEBOARD = 'whiteboard';

interface BoardLink {
  /** The run of a link or file, until the page has taken it. */
  readonly received: Run | null;
  /** While the page is open, the address bar holds this in place of the run on the map. */
  readonly fragment: string | null;
}

export const boardLinkOf = perApp((_: Application['store']) =>
  createStore<BoardLink>(() => ({ received: null, fragment: null })),
);

export function showOnBoard({ store }: Pick<Application, 'store'>, run: Run): void {
  boardLinkOf(store).setState({ received: run });
  store.setState({ panel: WHITEBOARD });
}

/** Returns false, and does nothing, if the run is not a board's. */
export function openOnBoard(
  { store, opener }: Pick<Application, 'store' | 'opener'>,
  run: Run,
): boolean {
  if (!isBoardRun(run) || !hasPanel(WHITEBOARD)) return false;
  if (!opener.hasRun) opener.showOwn();
  showOnBoard({ store }, run);
  // A link that is pasted into the address bar goes on to open the page that its query names, which may be none.
  queueMicrotask(() => store.setState({ panel: WHITEBOARD }));
  return true;
}
