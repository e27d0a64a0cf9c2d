/**
 * One run of the side-by-side comparison. The run has its own worker and store and implements
 * `App`, so the components that draw the main run can draw this run too.
 *
 * The store holds the fields in `PER_RUN_FIELDS` separately, and copies all other fields from the main store.
 * The run has no clock: on every animation frame it requests the frame at the main run's playhead.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSameExceptInterventions, isSameRun } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import type { OpenWorkerChannel } from '../../worker/client/channel.ts';
import { displayedServiceSettings } from '../../engine/summary/groups.ts';
import { checkpointOf } from '../../worker/shared/messages.ts';
import type {
  InterventionResult,
  UntimedIntervention,
  Lookahead,
  RunCheckpoint,
} from '../../worker/shared/messages.ts';
import type { App } from '../state/app.ts';
import { shouldMeasureWholeRun } from '../run/follow-window.ts';
import { placeholderRunState } from './at-rest.ts';
import { RunView } from '../run/run-view.ts';
import { ReadingSubscriptions } from '../run/wanted-readings.ts';
import type { Actions, State, RunWithSavedSettings, TimelineResults } from '../state/state.ts';

/** The state fields that each side-by-side run holds separately. All other fields are copied from the main store. */
const PER_RUN_FIELDS = [
  'run',
  'scenario',
  'mode',
  'summary',
  'savedTunableSettings',
  'seekStatus',
  'simulatedUntil',
  'replayProgress',
  'branches',
  'panel',
  'listedOperationIds',
  'requestFilter',
  'eventLog',
  'inspection',
  'inspectedHost',
  'violationMoment',
  'fatalError',
] as const satisfies readonly (keyof State)[];

type PerRunState = Pick<State, (typeof PER_RUN_FIELDS)[number]>;

const NOTHING_MEASURED: Pick<TimelineResults, 'readings' | 'cases' | 'requests' | 'mechanisms'> = {
  readings: null,
  cases: {},
  requests: {},
};

/** A seek that takes longer than this shows a progress indicator. */
const SLOW_SEEK_MS = 300;

function perRunStateOf(state: State): PerRunState {
  return Object.fromEntries(PER_RUN_FIELDS.map((key) => [key, state[key]])) as PerRunState;
}

/** What a `ComparisonRun` needs from the rest of the app. */
export interface ComparisonRunPorts {
  readonly mainApp: App;
  readonly openChannel: OpenWorkerChannel;
  readonly playhead: () => Micros;
  readonly actionsOf: (compared: ComparisonRun) => Actions;
}

export class ComparisonRun implements App {
  readonly store: StoreApi<State>;
  readonly actions: Actions;
  readonly player: App['player'];
  readonly storage: App['storage'];
  readonly tabStorage: App['tabStorage'];
  readonly work: App['work'];
  readonly start = (): void => undefined;
  readonly save: () => void;
  private readonly ports: ComparisonRunPorts;
  private readonly view: RunView;
  readonly wantedReadings = new ReadingSubscriptions();
  /** The latest metric values from the worker, which may not be on screen yet. */
  private latestMeasured = NOTHING_MEASURED;
  /** The metric values that are on screen. */
  private measured = NOTHING_MEASURED;
  /**
   * The simulated time of the last frame shown for the current run, or -1 if no frame has been
   * shown yet.
   */
  private lastFrameTime: Micros = -1;
  private seekMs = 0;
  /** True if the run crashed. A crashed run does nothing until `show` replaces it. */
  failed = false;
  private onInterventionResult: ((checkpoint: RunCheckpoint | null) => void) | null = null;

  constructor(ports: ComparisonRunPorts, { run, savedTunableSettings }: RunWithSavedSettings) {
    const { mainApp } = ports;
    this.ports = ports;
    this.player = mainApp.player;
    this.storage = mainApp.storage;
    this.tabStorage = mainApp.tabStorage;
    this.work = mainApp.work;
    this.save = mainApp.save;
    const closed = {
      panel: null,
      eventLog: null,
      inspection: null,
      violationMoment: null,
      branches: [],
    };
    const mainState = mainApp.store.getState();
    this.store = createStore<State>(() => ({
      ...mainState,
      ...closed,
      ...this.initialState(run),
      savedTunableSettings,
    }));
    this.actions = ports.actionsOf(this);
    this.view = new RunView(ports.openChannel, {
      onLoaded: (scenario) =>
        this.view.queueUpdates({ scenario, mode: displayedServiceSettings(scenario).mode }),
      onFrame: (frame, ended) => {
        this.lastFrameTime = frame.time;
        this.seekMs = 0;
        this.view.frames.latest = frame;
        // `ended` is the seek that this frame completes, if any. Loading a new run counts as a
        // seek. State updates are deferred during a seek, so show them now, together with the
        // frame.
        if (ended) this.showResults(ended.deferredState);
        this.view.frames.notify(frame);
        this.requestReadings();
      },
      // A side-by-side run is only ever queried for metrics, so ignore other kinds of result.
      onQueryResult: (result) => {
        if (result.kind !== 'readings') return;
        this.latestMeasured = {
          readings: result.values,
          cases: result.cases,
          requests: result.requests,
          mechanisms: result.mechanisms,
        };
        // While playback is paused, show the results at once. During playback, leave that to
        // `ComparisonRuns`, which spreads the runs' updates over separate animation frames.
        if (!mainApp.store.getState().playing) this.showResults();
      },
      onIntervened: (result) => this.handleIntervened(result),
      onWorkerReplaced: () => this.onWorkerReplaced(),
      onRunFailed: (detail) => this.fail('runFailed', detail),
      onFatalError: (key, detail) => this.fail(key, detail),
    });
    this.view.client.setFocus(mainState.scenario.shown ?? null);
    this.view.startSeek(null, true);
    this.view.client.load(checkpointOf(run, this.ports.playhead()));
    // Metrics normally cover a recent time window. If one of the user's requests shows an anomaly
    // in this run, they cover the whole run instead. Set `showWholeRun` in the main store, so that
    // all side-by-side runs measure the same window.
    this.store.subscribe((now, before) => {
      if (!now.showWholeRun && shouldMeasureWholeRun(now, before))
        mainApp.store.setState({ showWholeRun: true });
    });
    this.store.subscribe(({ panel }, before) => {
      if (panel === before.panel) return;
      // The event log and the inspector get their data with each frame. Tell the worker which of
      // the two panels is open, and then request the current frame again so that it includes that
      // data.
      this.view.client.setSubscriptions({
        measures: true,
        eventLog: panel === 'feed',
        inspector: panel === 'inspector',
      });
      this.view.lastCompleteFrameAt = -1;
      this.store.setState({ eventLog: null, inspection: null });
    });
  }

  get lookahead(): Lookahead | null {
    return this.view.lookahead;
  }

  get run(): Run {
    return this.store.getState().run;
  }

  readonly frame: App['frame'] = () => this.view.frames.latest;
  readonly onFrame: App['onFrame'] = (listener) => this.view.frames.subscribe(listener);
  readonly openReplays: App['openReplays'] = (...args) => this.view.client.openReplays(...args);
  readonly preloadQueries = (): void => this.view.client.preloadQueries();
  readonly comparedApps: App['comparedApps'] = () => [];

  /** True if the run has not reached the playhead or has pending interventions. */
  get isBehind(): boolean {
    return (
      !this.failed && (this.lastFrameTime !== this.ports.playhead() || this.view.client.intervening)
    );
  }

  get isWaiting(): boolean {
    return !this.failed && this.view.client.isWaiting;
  }

  get isIntervening(): boolean {
    return this.onInterventionResult !== null;
  }

  /** Replaces the run at the same playhead. If only interventions differ, replays from the first difference. */
  show({ run, savedTunableSettings }: RunWithSavedSettings): void {
    this.onInterventionResult = null;
    const { checkpoint } = this.view.client;
    const playhead = this.ports.playhead();
    this.invalidate();
    if (checkpoint && !this.failed && isSameExceptInterventions(checkpoint.run, run)) {
      this.view.client.adopt(playhead, run.interventions);
      this.store.setState({ run, savedTunableSettings, fatalError: null });
    } else {
      this.measured = this.latestMeasured = NOTHING_MEASURED;
      this.view.startSeek(null, true);
      this.failed = false;
      this.view.client.load(checkpointOf(run, this.ports.playhead()));
      this.store.setState({ ...this.initialState(run), savedTunableSettings });
    }
  }

  private initialState(run: Run): Partial<State> {
    const { ports } = this;
    const { scenario } = ports.mainApp.store.getState();
    const placeholder = placeholderRunState(run, scenario, ports.playhead());
    return {
      ...placeholder,
      run,
      seekStatus: 'blank',
      simulatedUntil: 0,
      replayProgress: null,
      fatalError: null,
      timelineResults: null,
    };
  }

  /**
   * Applies an intervention, or repairs all faults if `intervention` is null. Calls `onResult` with
   * the new checkpoint, or with null if the run did not change.
   */
  intervene(
    intervention: UntimedIntervention | null,
    onResult: (checkpoint: RunCheckpoint | null) => void,
  ): void {
    const playhead = this.ports.playhead();
    this.onInterventionResult = onResult;
    if (intervention) this.view.client.intervene(playhead, [intervention]);
    else this.view.client.revise('repair-all', playhead);
  }

  private onWorkerReplaced(): void {
    this.lastFrameTime = -1;
    this.onInterventionResult = null;
    // A worker that has crashed is restarted from its last checkpoint. That checkpoint may hold an
    // outdated version of the run. If so, load the current version.
    const { checkpoint } = this.view.client;
    if (checkpoint && !isSameRun(checkpoint.run, this.run))
      this.view.client.load(checkpointOf(this.run, this.ports.playhead()));
    this.ports.mainApp.store.setState({ notice: { key: 'workerReplaced', parameters: {} } });
  }

  /**
   * Requests the frame and the metrics at the main run's playhead. Call once per animation frame.
   */
  tick(elapsedMs: number, slowdown: number): void {
    if (this.failed) return;
    this.view.client.slowdown = slowdown;
    const playhead = this.ports.playhead();
    this.view.client.tick(elapsedMs);
    this.seekMs += elapsedMs;
    if (this.view.lastCompleteFrameAt !== playhead || this.isBehind)
      this.view.client.requestFrame(playhead, true);
    else this.seekMs = 0;
    if (!this.isBehind) this.requestReadings();
  }

  private requestReadings(): void {
    const query = this.wantedReadings.dueQuery({
      ...this.ports.mainApp.store.getState(),
      playhead: this.lastFrameTime,
    });
    if (query) this.view.client.query(query);
  }

  /**
   * Puts this run's latest results on screen. A newly loaded run has no results until its first
   * frame arrives.
   */
  showResults(deferredState: Partial<State> = {}): void {
    this.measured = this.latestMeasured;
    this.publish({ ...deferredState, ...this.view.takeUpdates() });
  }

  /** Copies the main store's state, and `results`, into this run's store. */
  publish(results: Partial<State> = {}): void {
    const { seekMs, store, view } = this;
    const mainState = this.ports.mainApp.store.getState();
    const before = perRunStateOf(store.getState());
    // True unless the user has rewound and playback has yet to catch up.
    const hasCaughtUp =
      mainState.playheadBeforeRewind === null ||
      mainState.playhead >= mainState.playheadBeforeRewind;
    const replaying = seekMs < SLOW_SEEK_MS ? null : 'slow';
    const blank = view.seek !== null && before.seekStatus === 'blank';
    store.setState({
      ...mainState,
      ...before,
      ...results,
      timelineResults: mainState.timelineResults && {
        ...mainState.timelineResults,
        ...this.measured,
      },
      violationMoment: hasCaughtUp ? null : before.violationMoment,
      simulatedUntil: view.simulatedUntil,
      seekStatus: blank ? 'blank' : replaying,
    });
  }

  readonly stop = (): void => this.view.client.close();

  private invalidate(): void {
    this.lastFrameTime = -1;
    this.wantedReadings.invalidate();
    this.view.reset();
  }

  private handleIntervened({ refusal, checkpoint }: InterventionResult): void {
    if (!refusal) {
      this.invalidate();
      this.store.setState({ run: checkpoint.run });
    }
    this.resolveAnswer(refusal ? null : checkpoint);
  }

  private resolveAnswer(checkpoint: RunCheckpoint | null): void {
    const { onInterventionResult } = this;
    this.onInterventionResult = null;
    onInterventionResult?.(checkpoint);
  }

  private fail(key: string, detail: string): void {
    this.failed = true;
    this.store.setState({ fatalError: { key, parameters: { detail } }, seekStatus: null });
    this.resolveAnswer(null);
  }
}
