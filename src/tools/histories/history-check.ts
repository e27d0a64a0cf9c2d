/** Checks user-supplied history files in a worker. Closing the panel neither cancels a check nor discards results. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { RecordedModel } from '../../engine/internal.ts';
import { openCheckerWorker } from '../../worker/check/client.ts';
import type { OpenCheckerWorker } from '../../worker/check/client.ts';
import type {
  HistoryCheckChoices,
  CheckFailure,
  CheckFileRequest,
  HistoryFinding,
  JudgedHistory,
} from './worker/messages.ts';
import type { CheckerReply } from '../../entries/checker.ts';
import type { HistoryReport } from '../../worker/check/messages.ts';
import type { App } from '../../app/state/app.ts';
import { CheckerWorkerSlot } from '../../app/jobs/checker-slot.ts';
import { perApp } from '../../app/state/per-app.ts';

/**
 * The progress of a check, as two fractions from 0 to 1. `fractionRead` is how much of the file has
 * been read. `fractionExplained` is how much of the current history has been put into a valid
 * order.
 */
interface HistoryCheckProgress {
  readonly fractionRead: number;
  readonly fractionExplained: number;
}

export interface HistoryCheckState {
  readonly file: File | null;
  /** The progress of the running check, or null if no check is running. */
  readonly progress: HistoryCheckProgress | null;
  readonly stopped: boolean;
  readonly failure: CheckFailure | null;
  /** Results in file order. Only the first few histories with each verdict are kept. */
  readonly histories: readonly JudgedHistory[];
  readonly countByFinding: Readonly<Record<HistoryFinding, number>>;
  /**
   * The position in the file of the history whose details are shown, or null while the list is
   * shown.
   */
  readonly selectedIndex: number | null;
  /** Index of the history that the user last viewed before going back to the list. */
  readonly lastViewedIndex: number | null;
  /** Progress in building the selected history's detailed report; null if none is being built. */
  readonly reportProgress: HistoryCheckProgress | null;
  /** The properties that the selected history satisfies and violates; null until known. */
  readonly report: HistoryReport | null;
}

/** The controller that checks a history file in a worker, and holds the results in `store`. */
export interface HistoryCheck {
  readonly store: StoreApi<HistoryCheckState>;
  readonly check: (file: File) => void;
  readonly stop: () => void;
  readonly closeFile: () => void;
  readonly selectHistory: (place: number | null) => void;
  readonly checkAs: (model: RecordedModel) => void;
  /**
   * Checks the selected history again. `choices` are merged with the options that the user chose
   * earlier.
   */
  readonly recheck: (choices: HistoryCheckChoices) => void;
}

const NOTHING: HistoryCheckState = {
  file: null,
  progress: null,
  stopped: false,
  failure: null,
  histories: [],
  countByFinding: { violated: 0, broken: 0, unknown: 0, ok: 0 },
  selectedIndex: null,
  lastViewedIndex: null,
  reportProgress: null,
  report: null,
};
const BEGUN: HistoryCheckProgress = { fractionRead: 0, fractionExplained: 0 };

/**
 * Sends one request about a history file to a worker. `onEnd` receives the failure, or null on success. If the worker
 * dies, `again` (if given) is called to retry the request once.
 */
function askAbout(
  slot: CheckerWorkerSlot,
  question: CheckFileRequest,
  onNews: (message: CheckerReply) => void,
  onEnd: (failure: CheckFailure | null) => void,
  again: (() => void) | null,
): void {
  const ask = slot.startWorker(
    (message) => {
      if (message.kind !== 'done' && message.kind !== 'failed') {
        onNews(message);
        return;
      }
      slot.stopWorker();
      onEnd(message.kind === 'failed' ? message.why : null);
    },
    again ?? (() => onEnd('broke')),
  );
  ask(question);
}

export function createHistoryCheck(open: OpenCheckerWorker): HistoryCheck {
  const store = createStore<HistoryCheckState>(() => NOTHING);
  const fileWorker = new CheckerWorkerSlot(open);
  const detailWorker = new CheckerWorkerSlot(open);

  const check = (file: File, again = false): void => {
    detailWorker.stopWorker();
    store.setState({ ...NOTHING, file, progress: BEGUN });
    const question = { kind: 'file', file, name: file.name, choices: {}, onlyIndex: null } as const;
    askAbout(
      fileWorker,
      question,
      (message) => {
        if (message.kind !== 'judged') return;
        const { histories, countByFinding, fractionRead, fractionExplained } = message;
        store.setState((now) => ({
          progress: { fractionRead, fractionExplained },
          histories: histories.length > 0 ? [...now.histories, ...histories] : now.histories,
          countByFinding,
        }));
      },
      (failure) => {
        store.setState({ progress: null, failure });
        const [only, ...others] = store.getState().histories;
        if (only && others.length === 0) selectHistory(only.indexInFile);
      },
      again ? null : () => check(file, true),
    );
  };

  /** Re-reads the file to check one history in detail. `place` is the history's position in the file. */
  const checkInDetail = (place: number, choices: HistoryCheckChoices, again = false): void => {
    const { file } = store.getState();
    if (!file) return;
    store.setState({ selectedIndex: place, reportProgress: BEGUN, report: null });
    const question = { kind: 'file', file, name: file.name, choices, onlyIndex: place } as const;
    askAbout(
      detailWorker,
      question,
      (message) => {
        if (message.kind === 'report') store.setState({ report: message.report });
        if (message.kind !== 'judged') return;
        const { histories, fractionRead, fractionExplained } = message;
        const [judged] = histories;
        store.setState((now) => ({
          reportProgress: { fractionRead, fractionExplained },
          ...(judged ? replaced(now, judged) : {}),
        }));
      },
      (failure) => store.setState({ reportProgress: null, failure }),
      again ? null : () => checkInDetail(place, choices, true),
    );
  };

  const selectHistory = (selectedIndex: number | null): void => {
    detailWorker.stopWorker();
    store.setState((now) => ({
      selectedIndex,
      lastViewedIndex: now.selectedIndex,
      reportProgress: null,
      report: null,
    }));
    const history = store
      .getState()
      .histories.find(({ indexInFile }) => indexInFile === selectedIndex);
    if (history && history.finding !== 'broken')
      checkInDetail(history.indexInFile, history.choices);
  };

  const recheck = (choices: HistoryCheckChoices): void => {
    const { selectedIndex, histories } = store.getState();
    const history = histories.find(({ indexInFile }) => indexInFile === selectedIndex);
    if (history) checkInDetail(history.indexInFile, { ...history.choices, ...choices });
  };

  return {
    store,
    check: (file) => check(file),
    stop: () => {
      fileWorker.stopWorker();
      store.setState({ progress: null, stopped: true });
    },
    closeFile: () => {
      fileWorker.stopWorker();
      detailWorker.stopWorker();
      store.setState(NOTHING);
    },
    selectHistory,
    checkAs: (model) => recheck({ model, claimedIsolation: undefined }),
    recheck,
  };
}

/** Replaces a history's result after a recheck, and updates the counts of each kind of result. */
function replaced(
  { histories, countByFinding }: HistoryCheckState,
  again: JudgedHistory,
): Partial<HistoryCheckState> {
  const before = histories.find(({ indexInFile }) => indexInFile === again.indexInFile);
  if (!before) return {};
  const now = { ...again, compatibleModels: before.compatibleModels };
  const others = { ...countByFinding, [before.finding]: countByFinding[before.finding] - 1 };
  return {
    histories: histories.map((history) => (history === before ? now : history)),
    countByFinding: { ...others, [now.finding]: others[now.finding] + 1 },
  };
}

/** Starts to check `file`, and shows the page with the results. */
export function openHistoryFile(app: App, file: File): void {
  getHistoryCheck(app).check(file);
  app.actions.openPanel('histories');
}

export const getHistoryCheck = perApp((_, open: OpenCheckerWorker = openCheckerWorker) =>
  createHistoryCheck(open),
);
