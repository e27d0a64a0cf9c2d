/** The typed histories that the tests and the benchmark share. */
import { parseTextbookHistory } from '../../../../src/tools/model.ts';
import type { TextbookHistory } from '../../../../src/tools/model.ts';
import { fitHistoryToBoard, searchHistory } from '../../../../src/whiteboard/model.ts';
import type { ReplicationSystem, HistorySearchResult } from '../../../../src/whiteboard/model.ts';
import type { HistorySearchInput } from '../../../../src/whiteboard/model/history/search.ts';

export function typed(...lines: readonly string[]): TextbookHistory {
  const parsed = parseTextbookHistory(lines.join('\n'));
  if (!parsed.ok) throw new Error(`the history cannot be read: ${JSON.stringify(parsed.problem)}`);
  return parsed.value;
}

export function fitted(history: TextbookHistory) {
  const fit = fitHistoryToBoard(history);
  if (!fit.ok) throw new Error(`the history has too many ${fit.misfit.kind}`);
  return fit;
}

export const answerOf = (
  history: TextbookHistory,
  system: ReplicationSystem,
  more: Partial<HistorySearchInput> = {},
) =>
  [...searchHistory({ target: fitted(history).target, system, ...more })].at(
    -1,
  ) as HistorySearchResult;

/** None of them is linearizable, so every system but Raft is searched. */
export const HISTORIES = {
  /** A read returns the initial value after the write has ended. */
  stale: typed('P1: W(x)a', 'P2:        R(x)a  R(x)NIL'),
  /** Two reads see a long write in the wrong order. */
  inversion: typed('P1: W(x)a----------------', 'P2:   R(x)a', 'P3:           R(x)NIL'),
  /** Two readers see two writes in the order opposite to real time. */
  reversed: typed(
    'P1: W(x)a',
    'P2:       W(x)b',
    'P3:             R(x)b       R(x)a',
    'P4:                   R(x)b R(x)a',
  ),
  /** Two readers disagree on the order of two concurrent writes. */
  disagreement: typed(
    'P1: W(x)a--------------------',
    'P2: W(x)b--------------------',
    'P3:       R(x)b       R(x)a',
    'P4:       R(x)a       R(x)b',
  ),
  /** Each process misses the other's write, as in Dekker's algorithm. */
  dekker: typed('untimed', 'P1: W(x)1 R(y)0', 'P2: W(y)1 R(x)0'),
  /** Two readers disagree on the order of writes to different keys. */
  independent: typed('untimed', 'P1: W(x)1', 'P2: W(y)1', 'P3: R(x)1 R(y)0', 'P4: R(y)1 R(x)0'),
};
