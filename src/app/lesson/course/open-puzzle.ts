import { isOpenedFromPage, updateEntry } from '../../routes/browser-history.ts';
import { WHITEBOARD } from '../../state/board.ts';
import type { App } from '../../state/app.ts';
import { openPageAt } from '../../state/page-place.ts';
import { perApp } from '../../state/per-app.ts';

/** A puzzle that the user has just chosen starts anew. After a reload, the last try goes on. */
export const puzzleVisit = perApp(() => ({ isNew: false }));

export function openPuzzle(app: App, id: string): void {
  const isInHistory = !app.store.getState().embedded;
  puzzleVisit(app).isNew = true;
  openPageAt(app, WHITEBOARD, id);
  updateEntry({ isOpenedFromPage: isInHistory });
}

/** Returns to the page that opened the puzzle, if one did. */
export const leavePuzzle = (otherwise: () => void): void =>
  isOpenedFromPage() ? history.back() : otherwise();
