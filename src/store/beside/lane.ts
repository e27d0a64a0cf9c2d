/**
 * A run beside the one on screen, as an application of its own for the parts of the screen that show
 * it. It has no playhead: it follows that of the run on screen, and shows no other moment.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { isSameButHands, isSameRun } from '../../engine/index.ts';
import type { Micros, Run } from '../../engine/index.ts';
import type { OpenLine } from '../../worker/run/line.ts';
import { mainService } from '../../worker/run/groups.ts';
import type { Acted, Hand, Outlook, Tape } from '../../worker/run/messages.ts';
import type { App } from '../state/app.ts';
import { atRest } from './at-rest.ts';
import { RunView } from '../run/run-view.ts';
import { WantedReadings } from '../run/wanted-readings.ts';
import type { Actions, State, Switched, Travels } from '../state/state.ts';

/** What each run has for itself; all else is as on the page. */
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
  'feed',
  'inside',
  'inspected',
  'moment',
  'trouble',
] as const satisfies readonly (keyof State)[];

type Own = Pick<State, (typeof OWN)[number]>;

const NOTHING_MEASURED: Pick<Travels, 'readings' | 'cases'> = { readings: null, cases: {} };

/** A way to the playhead that takes longer is told. */
const TOLD_MS = 300;

function ownOf(state: State): Own {
  return Object.fromEntries(OWN.map((key) => [key, state[key]])) as Own;
}

export interface LanePorts {
  /** The page's own application. */
  readonly page: App;
  readonly openLine: OpenLine;
  readonly playhead: () => Micros;
  readonly actionsOf: (lane: Lane) => Actions;
}

export class Lane implements App {
  readonly store: StoreApi<State>;
  readonly actions: Actions;
  readonly storage: App['storage'];
  readonly start = (): void => undefined;
  readonly save: () => void;
  private readonly ports: LanePorts;
  private readonly view: RunView;
  readonly wanted = new WantedReadings();
  private measured = NOTHING_MEASURED;
  /** The moment that is shown of the run as it is now; -1 = none is yet. */
  private shownAt: Micros = -1;
  private wayMs = 0;
  /** Its run broke: it answers nothing until another takes its place. */
  failed = false;
  /** Who waits for the answer to an act. */
  private answer: ((tape: Tape | null) => void) | null = null;

  constructor(ports: LanePorts, { run, parked }: Switched) {
    const { page } = ports;
    this.ports = ports;
    this.storage = page.storage;
    this.save = page.save;
    const closed = { panel: null, feed: null, inside: null, moment: null, branches: [] };
    const here = page.store.getState();
    this.store = createStore<State>(() => ({ ...here, ...closed, ...this.beginning(run), parked }));
    this.actions = ports.actionsOf(this);
    this.view = new RunView(ports.openLine, {
      onLoaded: (scenario) => this.view.hear({ scenario, mode: mainService(scenario).mode }),
      onFrame: (frame, ended) => {
        this.shownAt = frame.time;
        this.wayMs = 0;
        this.view.frames.latest = frame;
        // Numbers and picture of another run come together.
        if (ended) this.publish(ended.held);
        this.view.frames.tell(frame);
        this.measure();
      },
      // Only the page's own run is asked about its past and its other futures.
      onFound: (found) => {
        if (found.kind !== 'readings') return;
        this.measured = { readings: found.values, cases: found.cases };
        this.publish();
      },
      onActed: (acted) => this.hearActed(acted),
      onReplaced: () => this.comeBack(),
      onRunFailed: (detail) => this.fail('runFailed', detail),
      onTrouble: (key, detail) => this.fail(key, detail),
    });
    this.view.client.lookAt(here.scenario.shown ?? null);
    this.view.lead(null, true);
    this.view.client.load(this.tapeOf(run));
    this.store.subscribe(({ panel }, before) => {
      if (panel === before.panel) return;
      // What it watches comes along with frames; the one that stands is asked for once more.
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
  readonly lanes: App['lanes'] = () => [];

  /** It has not come to the playhead, or hands have not been answered. */
  get behind(): boolean {
    return !this.failed && (this.shownAt !== this.ports.playhead() || this.view.client.acting);
  }

  /** A hand that was let act here has not been answered. */
  get asked(): boolean {
    return this.answer !== null;
  }

  /** Another run in its place, at the same moment: from where hands begin to differ, if only they do. */
  show({ run, parked }: Switched): void {
    this.answer = null;
    const { tape } = this.view.client;
    const playhead = this.ports.playhead();
    this.unsettle();
    if (tape && !this.failed && isSameButHands(tape.run, run)) {
      this.view.client.adopt(playhead, run.interventions);
      this.store.setState({ run, parked, trouble: null });
    } else {
      this.measured = NOTHING_MEASURED;
      this.view.lead(null, true);
      this.failed = false;
      this.view.client.load(this.tapeOf(run));
      this.store.setState({ ...this.beginning(run), parked });
    }
  }

  /** Named rightly from the first frame on; all that it answered is still to be worked out. */
  private beginning(run: Run): Partial<State> {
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
      travels: null,
    };
  }

  /** Lets a hand act here, or with null ends all that is broken; `told`: the tape then, null = as before. */
  act(hand: Hand | null, told: (tape: Tape | null) => void): void {
    const playhead = this.ports.playhead();
    this.answer = told;
    if (hand) this.view.client.act(playhead, [hand]);
    else this.view.client.revise('mend', playhead);
  }

  /** Another worker has the tape: the way to the playhead once more. */
  private comeBack(): void {
    this.shownAt = -1;
    this.answer = null;
    // What the last one was told to take over, and had not answered, is in no tape.
    const { tape } = this.view.client;
    if (tape && !isSameRun(tape.run, this.run)) this.view.client.load(this.tapeOf(this.run));
    this.ports.page.store.setState({ notice: { key: 'workerReplaced', parameters: {} } });
  }

  /** Screen time passed; the playhead has moved, or not. */
  tick(elapsedMs: number): void {
    if (this.failed) return;
    const playhead = this.ports.playhead();
    this.view.client.watch(elapsedMs);
    this.wayMs += elapsedMs;
    if (this.view.settledAt !== playhead || this.behind) this.view.client.ask(playhead, true);
    else this.wayMs = 0;
    if (!this.behind) this.measure();
  }

  /** Asks for the wanted readings at the moment that is shown, if they are due. */
  private measure(): void {
    const study = this.wanted.due({ ...this.ports.page.store.getState(), playhead: this.shownAt });
    if (study) this.view.client.study(study);
  }

  /** Tells the screen what is new here and on the page; what was heard of another run waits for it. */
  publish(held: Partial<State> = {}): void {
    const { wayMs, store, view } = this;
    const page = this.ports.page.store.getState();
    const before = ownOf(store.getState());
    // Whoever looked back is where he came from.
    const back = page.cameFrom === null || page.playhead >= page.cameFrom;
    const replaying = wayMs < TOLD_MS ? null : 'slow';
    const blank = view.way !== null && before.replaying === 'blank';
    store.setState({
      ...page,
      ...before,
      ...held,
      ...view.takeNews(),
      travels: page.travels && { ...page.travels, ...this.measured },
      moment: back ? null : before.moment,
      reached: view.reached,
      replaying: blank ? 'blank' : replaying,
    });
  }

  readonly stop = (): void => this.view.client.close();

  private tapeOf(run: Run) {
    const playhead = this.ports.playhead();
    return { run, playhead, frontier: playhead, branches: [], undone: [] };
  }

  /** What was shown is of another run, or of this one before an act. */
  private unsettle(): void {
    this.shownAt = -1;
    this.wanted.forget();
    this.view.forget();
  }

  private hearActed({ refusal, tape }: Acted): void {
    if (!refusal) {
      this.unsettle();
      this.store.setState({ run: tape.run });
    }
    this.tell(refusal ? null : tape);
  }

  private tell(tape: Tape | null): void {
    const { answer } = this;
    this.answer = null;
    answer?.(tape);
  }

  private fail(key: string, detail: string): void {
    this.failed = true;
    this.store.setState({ trouble: { key, parameters: { detail } }, replaying: null });
    this.tell(null);
  }
}
