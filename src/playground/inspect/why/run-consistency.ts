/**
 * Checks the current run against every consistency model, in a worker, and checks again whenever
 * the history changes.
 *
 * Only one check runs at a time. Each check is followed by a pause, which is longer after a slow
 * check. This stops a long history from keeping a CPU core busy. If the worker dies, it is replaced
 * once.
 */
import { convergenceStatusOf } from '../../../engine/internal.ts';
import type {
  ReplicaConvergence,
  Micros,
  Mode,
  OperationRecord,
  Scenario,
} from '../../../engine/internal.ts';
import { openCheckerWorker } from '../../../worker/check/client.ts';
import type { OpenCheckerWorker } from '../../../worker/check/client.ts';
import type { HistoryReport } from '../../../worker/check/messages.ts';
import type { App } from '../../../app/state/app.ts';
import { CheckerWorkerSlot } from '../../../app/jobs/checker-slot.ts';
import { mainServiceOf, currentMode } from '../../../app/run/main-service.ts';
import { sendOperations } from '../../../app/jobs/run-file.ts';

/** The minimum pause between two checks. */
const MIN_PAUSE_MS = 1000;
/** The pause after a check, as a multiple of that check's duration. */
const PAUSE_FACTOR = 4;

export interface RunConsistencyReport {
  /** The history that was checked. Proofs refer to operations by index into it. */
  readonly operations: readonly OperationRecord[];
  readonly at: Micros;
  readonly report: HistoryReport;
}

/** The inputs of a consistency check. A recheck happens only when they change. */
interface CheckInputs {
  readonly operations: readonly OperationRecord[];
  readonly convergence: ReplicaConvergence;
  readonly scenario: Scenario;
}

function checkInputs(app: App): CheckInputs {
  const state = app.store.getState();
  const { summary, scenario } = state;
  const { operations, time: now, cutPositions, faults } = summary;
  const replicas = app.frame()?.replicas ?? [];
  // Only the displayed service (`main`) can switch mode. Every other service's mode comes from the scenario.
  const { id: main } = mainServiceOf(scenario);
  const mode = (id: string): Mode =>
    id === main ? currentMode(state) : scenario.services[id]!.mode;
  const snapshot = { now, scenario, mode, cuts: Object.values(cutPositions), faults, replicas };
  return { operations, convergence: convergenceStatusOf(snapshot, summary), scenario };
}

const isSame = (a: CheckInputs, b: CheckInputs): boolean =>
  a.operations === b.operations && JSON.stringify(a.convergence) === JSON.stringify(b.convergence);

/** Calls `onReport` with each result, or with null if the worker fails. Returns a function that stops watching. */
export function watchConsistency(
  app: App,
  onReport: (report: RunConsistencyReport | null) => void,
  open: OpenCheckerWorker = openCheckerWorker,
): () => void {
  const slot = new CheckerWorkerSlot(open);
  let asked: CheckInputs | null = null;
  let at: Micros = 0;
  let askedMs = 0;
  let busy = false;
  let rest: ReturnType<typeof setTimeout> | undefined;

  const goOn = (): void => {
    busy = false;
    checkIfChanged();
  };
  const startWorker = (died: () => void): ReturnType<CheckerWorkerSlot['startWorker']> =>
    slot.startWorker((message) => {
      if (message.kind !== 'report' || !asked) return;
      onReport({ operations: asked.operations, at, report: message.report });
      const tookMs = performance.now() - askedMs;
      rest = setTimeout(goOn, Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * tookMs));
    }, died);
  // If the worker dies, retry once with a new worker, because the cause may be unrelated to this
  // check. `asked` holds the inputs that the old worker was sent. Clear it, so that the new worker
  // is sent all of them.
  let ask = startWorker(() => {
    clearTimeout(rest);
    ask = startWorker(() => onReport(null));
    asked = null;
    goOn();
  });
  const checkIfChanged = (): void => {
    if (busy) return;
    const now = checkInputs(app);
    if (asked && isSame(asked, now)) return;
    busy = true;
    const known = asked?.operations ?? [];
    asked = now;
    at = app.store.getState().summary.time;
    const send = ask;
    void sendOperations(send, known, now.operations).then(() => {
      askedMs = performance.now();
      send({ kind: 'check-models', convergence: now.convergence, scenario: now.scenario });
    });
  };
  const unsubscribe = app.store.subscribe(checkIfChanged);
  checkIfChanged();
  return () => {
    unsubscribe();
    clearTimeout(rest);
    slot.stopWorker();
  };
}
