import { WHITEBOARD_PANEL_ID } from './board.ts';
import type { App } from './app.ts';
import { setOpenedFromPage } from './origin.ts';
import { openPageAt } from './page-place.ts';
import { perApp } from './per-app.ts';

/**
 * Records whether the user has just chosen the puzzle. A newly chosen puzzle starts from the
 * beginning, whereas after a reload the last attempt continues.
 */
export const puzzleOpenStateOf = perApp(() => ({ isNew: false }));

export function openPuzzle(app: App, id: string): void {
  puzzleOpenStateOf(app).isNew = true;
  openPageAt(app, WHITEBOARD_PANEL_ID, id);
  setOpenedFromPage(!app.store.getState().embedded);
}
