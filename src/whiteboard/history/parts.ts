/**
 * Collects everything that `feature.ts` loads lazily from this folder. Each `import()` in that file
 * adds to the initial download, so these exports share a single import.
 */
import { BoardConsistencyModelsSheet } from './board-ladder.tsx';
import { HistoryPage } from './page.tsx';
import { openHistory, historyShareContent, historyWorkItemOpener } from './state.ts';

export const historyExports = {
  page: HistoryPage,
  sheet: BoardConsistencyModelsSheet,
  open: openHistory,
  shareContent: historyShareContent,
  workForm: historyWorkItemOpener,
};
