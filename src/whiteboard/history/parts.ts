/**
 * Collects everything that `feature.ts` loads lazily from this folder. Each `import()` in that file
 * adds to the initial download, so these exports share a single import.
 */
import { BoardLadderSheet } from './board-ladder.tsx';
import { HistoryPage } from './page.tsx';
import { openHistory, shareContent, workForm } from './state.ts';

export const parts = {
  page: HistoryPage,
  sheet: BoardLadderSheet,
  open: openHistory,
  shareContent,
  workForm,
};
