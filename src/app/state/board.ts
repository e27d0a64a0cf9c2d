/** The state that the whiteboard's page shares with the rest of the app. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../../engine/internal.ts';
import type { App } from './app.ts';
import { perApp } from './per-app.ts';

export const WHITEBOARD_PANEL_ID = 'whiteboard';

interface BoardLink {
  /**
   * A run from a link or file that the whiteboard has not shown yet. While it is set, the URL is
   * not replaced.
   */
  readonly received: Run | null;
  /**
   * The URL fragment that encodes the whiteboard's run. While the whiteboard is open, the address
   * bar shows this fragment rather than the main run's fragment.
   */
  readonly fragment: string | null;
}

/** Returns the app's store for the run that is passed between the URL and the whiteboard. */
export const boardLinkStoreOf = perApp<StoreApi<BoardLink>, [], App['store']>(() =>
  createStore<BoardLink>(() => ({ received: null, fragment: null })),
);

export function showOnWhiteboard({ store }: Pick<App, 'store'>, run: Run): void {
  boardLinkStoreOf(store).setState({ received: run });
  store.setState({ panel: WHITEBOARD_PANEL_ID });
}
