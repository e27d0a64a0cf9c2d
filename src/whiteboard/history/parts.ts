/**
 * Collects everything that `feature.ts` loads lazily from this folder. `feature.ts` is part of the
 * initial download, and each `import()` call in it makes that download larger. With this object,
 * one call is enough.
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
