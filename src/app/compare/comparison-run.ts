/** A side-by-side run, exposed to components as its own `App`. It follows the main run's playhead. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSameExceptInterventions, isSameRun } from '../../engine/index.ts';
import type { Micros, Run } from '../../engine/index.ts';
import type { OpenChannel } from '../../worker/client/channel.ts';
import { mainService } from '../../worker/shared/groups.ts';
import { checkpointOf } from '../../worker/shared/messages.ts';
import type {
  InterventionResult,
  UntimedIntervention,
  Outlook,
  RunCheckpoint,
} from '../../worker/shared/messages.ts';
import type { App } from '../state/app.ts';
import { atRest } from './at-rest.ts';
import { RunView } from '../run/run-view.ts';
import { WantedReadings } from '../run/wanted-readings.ts';
import type { Actions, State, Switched, TimelineResults } from '../state/state.ts';

/** The state fields that each side-by-side run holds separately. All other fields are copied from the main store. */
const OWN = [
  'run',
  'scenario',
  'mode',
  'slice',
  'parked',
  'replaying',
  'reached',
  'replayed',
  'branches',
  'panel',
  'listed',
  'figure',
  'feed',
  'inside',
  'inspected',
  'moment',
  'trouble',
] as const satisfies readonly (keyof State)[];

type Own = Pick<State, (typeof OWN)[number]>;

const NOTHING_MEASURED: Pick<TimelineResults, 'readings' | 'cases' | 'requests' | 'mechanisms'> = {
  readings: null,
  cases: {},
  requests: {},
};

/** A seek that takes longer than this shows a progress indicator. */
const SLOW_SEEK_MS = 300;

function ownOf(state: State): Own {
  return Object.fromEntries(OWN.map((key) => [key, state[key]])) as Own;
}

export interface ComparisonRunPorts {
  readonly page: App;
  readonly openChannel: OpenChannel;
  readonly playhead: () => Micros;
  readonly actionsOf: (compared: ComparisonRun) => Actions;
}

export class ComparisonRun implements App {
  readonly store: StoreApi<State>;
  readonly actions: Actions;
  readonly player: App['player'];
  readonly storage: App['storage'];
  readonly work: App['work'];
  readonly start = (): void => undefined;
  readonly save: () => void;
  private readonly ports: ComparisonRunPorts;
  private readonly view: RunView;
  readonly wanted = new WantedReadings();
  private measured = NOTHING_MEASURED;
  /** Time of the last frame shown for the current run; -1 if none yet. */
  private shownAt: Micros = -1;
  private seekMs = 0;
  /** True if the run crashed. It then does nothing until it is replaced. */
  failed = false;
  private answer: ((checkpoint: RunCheckpoint | null) => void) | null = null;

  constructor(ports: ComparisonRunPorts, { run, parked }: Switched) {
    const { page } = ports;
    this.ports = ports;
    this.player = page.player;
    this.storage = page.storage;
    this.work = page.work;
    this.save = page.save;
    const closed = { panel: null, feed: null, inside: null, moment: null, branches: [] };
    const here = page.store.getState();
    this.store = createStore<State>(() => ({
      ...here,
      ...closed,
      ...this.initialState(run),
      parked,
    }));
    this.actions = ports.actionsOf(this);
    this.view = new RunView(ports.openChannel, {
      onLoaded: (scenario) => this.view.hear({ scenario, mode: mainService(scenario).mode }),
      onFrame: (frame, ended) => {
        this.shownAt = frame.time;
        this.seekMs = 0;
        this.view.frames.latest = frame;
        // A new run has finished loading: publish the state updates buffered meanwhile, together with its first frame.
        if (ended) this.publish(ended.held);
        this.view.frames.notify(frame);
        this.measure();
      },
      // A side-by-side run is only ever queried for metrics, so ignore other kinds of result.
      onFound: (found) => {
        if (found.kind !== 'readings') return;
        this.measured = {
          readings: found.values,
          cases: found.cases,
          requests: found.requests,
          mechanisms: found.mechanisms,
        };
        this.publish();
      },
      onIntervened: (result) => this.hearIntervened(result),
      onReplaced: () => this.onWorkerReplaced(),
      onRunFailed: (detail) => this.fail('runFailed', detail),
      onTrouble: (key, detail) => this.fail(key, detail),
    });
    this.view.client.lookAt(here.scenario.shown ?? null);
    this.view.lead(null, true);
    this.view.client.load(checkpointOf(run, this.ports.playhead()));
    this.store.subscribe(({ panel }, before) => {
      if (panel === before.panel) return;
      // The event log and inspector get their data with each frame. Tell the worker which of them is open, and request
      // the current frame again.
      this.view.client.attend({ feed: panel === 'feed', inside: panel === 'inspector' });
      this.view.settledAt = -1;
      this.store.setState({ feed: null, inside: null });
    });
  }

  get outlook(): Outlook | null {
    return this.view.outlook;
  }

  get run(): Run {
    return this.store.getState().run;
  }

  readonly frame: App['frame'] = () => this.view.frames.latest;
  readonly onFrame: App['onFrame'] = (listener) => this.view.frames.on(listener);
  readonly comparedApps: App['comparedApps'] = () => [];

  /** True if the run has not reached the playhead or has pending interventions. */
  get behind(): boolean {
    return !this.failed && (this.shownAt !== this.ports.playhead() || this.view.client.intervening);
  }

  get asked(): boolean {
    return this.answer !== null;
  }

  /** Replaces the run at the same playhead. If only interventions differ, replays from the first difference. */
  show({ run, parked }: Switched): void {
    this.answer = null;
    const { checkpoint } = this.view.client;
    const playhead = this.ports.playhead();
    this.invalidate();
    if (checkpoint && !this.failed && isSameExceptInterventions(checkpoint.run, run)) {
      this.view.client.adopt(playhead, run.interventions);
      this.store.setState({ run, parked, trouble: null });
    } else {
      this.measured = NOTHING_MEASURED;
      this.view.lead(null, true);
      this.failed = false;
      this.view.client.load(checkpointOf(run, this.ports.playhead()));
      this.store.setState({ ...this.initialState(run), parked });
    }
  }

  private initialState(run: Run): Partial<State> {
    const { ports } = this;
    const { scenario } = ports.page.store.getState();
    const known = atRest(run, scenario, ports.playhead());
    return {
      ...known,
      run,
      replaying: 'blank',
      reached: 0,
      replayed: null,
      trouble: null,
      timelineResults: null,
    };
  }

  /** Applies an intervention (null repairs all faults). `onResult` gets the new checkpoint, or null if unchanged. */
  intervene(
    intervention: UntimedIntervention | null,
    onResult: (checkpoint: RunCheckpoint | null) => void,
  ): void {
    const playhead = this.ports.playhead();
    this.answer = onResult;
    if (intervention) this.view.client.intervene(playhead, [intervention]);
    else this.view.client.revise('repair-all', playhead);
  }

  private onWorkerReplaced(): void {
    this.shownAt = -1;
    this.answer = null;
    // A restarted worker resumes from the last checkpoint, so reload the run if it has changed since then.
    const { checkpoint } = this.view.client;
    if (checkpoint && !isSameRun(checkpoint.run, this.run))
      this.view.client.load(checkpointOf(this.run, this.ports.playhead()));
    this.ports.page.store.setState({ notice: { key: 'workerReplaced', parameters: {} } });
  }

  /** Call once per animation frame to follow the playhead. */
  tick(elapsedMs: number): void {
    if (this.failed) return;
    const playhead = this.ports.playhead();
    this.view.client.watch(elapsedMs);
    this.seekMs += elapsedMs;
    if (this.view.settledAt !== playhead || this.behind) this.view.client.ask(playhead, true);
    else this.seekMs = 0;
    if (!this.behind) this.measure();
  }

  private measure(): void {
    const study = this.wanted.due({ ...this.ports.page.store.getState(), playhead: this.shownAt });
    if (study) this.view.client.study(study);
  }

  /**
   * Copies the main store's state and this run's latest results into this run's store. A newly loaded run shows no
   * results until its first frame arrives.
   */
  publish(held: Partial<State> = {}): void {
    const { seekMs, store, view } = this;
    const page = this.ports.page.store.getState();
    const before = ownOf(store.getState());
    // True unless the user has rewound and playback has yet to catch up.
    const back = page.cameFrom === null || page.playhead >= page.cameFrom;
    const replaying = seekMs < SLOW_SEEK_MS ? null : 'slow';
    const blank = view.seek !== null && before.replaying === 'blank';
    store.setState({
      ...page,
      ...before,
      ...held,
      ...view.takeNews(),
      timelineResults: page.timelineResults && { ...page.timelineResults, ...this.measured },
      moment: back ? null : before.moment,
      reached: view.reached,
      replaying: blank ? 'blank' : replaying,
    });
  }

  readonly stop = (): void => this.view.client.close();

  private invalidate(): void {
    this.shownAt = -1;
    this.wanted.forget();
    this.view.forget();
  }

  private hearIntervened({ refusal, checkpoint }: InterventionResult): void {
    if (!refusal) {
      this.invalidate();
      this.store.setState({ run: checkpoint.run });
    }
    this.resolveAnswer(refusal ? null : checkpoint);
  }

  private resolveAnswer(checkpoint: RunCheckpoint | null): void {
    const { answer } = this;
    this.answer = null;
    answer?.(checkpoint);
  }

  private fail(key: string, detail: string): void {
    this.failed = true;
    this.store.setState({ trouble: { key, parameters: { detail } }, replaying: null });
    this.resolveAnswer(null);
  }
}
