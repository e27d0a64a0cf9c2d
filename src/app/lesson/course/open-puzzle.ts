import { WHITEBOARD } from '../../state/board.ts';
import type { App } from '../../state/app.ts';
import { openPageAt } from '../../state/page-place.ts';
import { perApp } from '../../state/per-app.ts';

/** Set while the puzzle on show was opened from another page, to which it then closes. */
export const puzzleVisit = perApp(() => ({ hasOrigin: false }));

export function openPuzzle(app: App, id: string): void {
  puzzleVisit(app).hasOrigin = !app.store.getState().embedded;
  openPageAt(app, WHITEBOARD, id);
}
