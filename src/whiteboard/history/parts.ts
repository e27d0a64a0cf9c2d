/**
 * Collects everything that `feature.ts` loads lazily from this folder, so that one `import()` call
 * is enough. Each such call adds to the size of `feature.ts`, which is part of the app's initial
 * download.
 */
import { BoardConsistencyModelsSheet } from './board-ladder.tsx';
import { HistoryPage } from './page.tsx';
import { openHistory, historyShareContent, historyWorkItemOpener } from './state.ts';

export const historyPageParts = {
  page: HistoryPage,
  sheet: BoardConsistencyModelsSheet,
  open: openHistory,
  shareContent: historyShareContent,
  workForm: historyWorkItemOpener,
};
