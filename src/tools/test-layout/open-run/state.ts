/**
 * The state of the Incident tab, and of the page that runs fault tests on the open run. It is kept
 * outside the components, so that it survives while they are closed.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSameRunPart } from '../../../engine/internal.ts';
import {
  DEFAULT_SURVIVAL_GOAL,
  KPI_TARGET_PRESETS,
  DEFAULT_ALERT_THRESHOLDS,
} from '../../model.ts';
import type { Run } from '../../../engine/internal.ts';
import type {
  AlternativeRun,
  FailureFamily,
  IncidentReport,
  KpiTargets,
  AlertThresholds,
} from '../../model.ts';
import type { App } from '../../../app/state/app.ts';
import { perApp } from '../../../app/state/per-app.ts';
import { autosaveTargets } from './targets.ts';
import { createTaskRunner } from '../../../worker/tasks/client.ts';

/** The state of the incident monitor and of the failure tests for the open run. */
export interface OperateState {
  readonly thresholds: AlertThresholds;
  readonly targets: KpiTargets;
  readonly showsInjectedFaults: boolean;
  /** The displayed run and its incident report. */
  readonly liveIncident: { readonly run: Run; readonly incident: IncidentReport } | null;
  readonly failed: boolean;
  readonly advice: {
    readonly run: Run;
    readonly before: IncidentReport;
    readonly otherReruns: readonly AlternativeRun[];
  } | null;
  readonly goal: FailureFamily;
  /**
   * `tested` is the user's run, on which the fault tests are based. Each test case has its own
   * variant of that run. `watched` is the variant that the user last opened on the map.
   */
  readonly tested: Run | null;
  readonly watched: Run | null;
}

/**
 * Returns true if both runs have the same scenario, mode and settings. Seeds and interventions are
 * ignored.
 */
export const isSameSystem = (a: Run, b: Run): boolean =>
  a.mode === b.mode &&
  isSameRunPart(a.settings, b.settings) &&
  (a.scenario === b.scenario || isSameRunPart(a.scenario, b.scenario));

/**
 * After each refresh, the live incident report waits `REST_TIMES` times as long as the refresh took, but at least
 * `REST_MS` and at most `REST_MAX_MS`.
 */
const REST_MS = 200;
const REST_TIMES = 3;
const REST_MAX_MS = 2000;

/**
 * Keeps the incident report in `liveIncident` in sync with the run on screen. Returns a cleanup
 * function.
 */
function followRun(app: App, store: StoreApi<OperateState>): () => void {
  let lastRequest: {
    run: Run;
    until: number;
    thresholds: AlertThresholds;
    requestedAtMs: number;
  } | null = null;
  let isBusy = false;
  const runner = createTaskRunner({ keepAlive: true });
  let rest: ReturnType<typeof setTimeout> | undefined;
  const askIfChanged = (): void => {
    const { run, summary, seekStatus } = app.store.getState();
    const { thresholds } = store.getState();
    const isSame =
      lastRequest?.run === run &&
      lastRequest.until === summary.time &&
      lastRequest.thresholds === thresholds;
    if (isBusy || isSame || seekStatus !== null) return;
    isBusy = true;
    lastRequest = { run, until: summary.time, thresholds, requestedAtMs: performance.now() };
    runner.start('liveIncident', [{ run, until: summary.time, thresholds }], {
      onResult: (incident) => store.setState({ liveIncident: { run, incident } }),
      onDone: scheduleRefresh,
      onError: () => {
        // Keep `isBusy` set after a failure, so that no further requests are made. The panel shows
        // the failure until the user closes and reopens it.
        isBusy = true;
        clearTimeout(rest);
        store.setState({ failed: true });
      },
    });
  };
  const scheduleRefresh = (): void => {
    const pause = Math.min(
      REST_TIMES * (performance.now() - lastRequest!.requestedAtMs),
      REST_MAX_MS,
    );
    rest = setTimeout(
      () => {
        isBusy = false;
        askIfChanged();
      },
      Math.max(REST_MS, pause),
    );
  };
  store.setState({ liveIncident: null, failed: false });
  const subscriptions = [app.store.subscribe(askIfChanged), store.subscribe(askIfChanged)];
  askIfChanged();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
    clearTimeout(rest);
    runner.stop();
  };
}

const INITIAL: OperateState = {
  thresholds: DEFAULT_ALERT_THRESHOLDS,
  targets: KPI_TARGET_PRESETS.fintech,
  showsInjectedFaults: false,
  liveIncident: null,
  failed: false,
  advice: null,
  goal: DEFAULT_SURVIVAL_GOAL,
  tested: null,
  watched: null,
};

/**
 * Returns the app's controller for the operator's tools: the incident monitor and the failure
 * tests.
 */
export const getOperateController = perApp((app) => {
  const store = createStore(() => INITIAL);
  return { store, openTargets: autosaveTargets(app, store), follow: () => followRun(app, store) };
});

export type OperateController = ReturnType<typeof getOperateController>;
