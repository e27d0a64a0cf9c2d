/**
 * The run under the other rule, simulated in a worker of its own before anybody asks for it. It follows the
 * playhead; when hands go on, what it had simulated beyond their moment is thrown away. When the rule is chosen
 * its client and the one on screen change places, so the rule that was left is foreseen in turn.
 */
import type { StoreApi } from 'zustand/vanilla';
import { MODES, isSameButHands, isSameRun, resolveScenario } from '../../engine/index.ts';
import type { Micros, Run, Scenario } from '../../engine/index.ts';
import { EngineClient } from '../../worker/run/client.ts';
import type { Frame } from '../../worker/run/frame.ts';
import type { Heard } from '../../worker/run/heard.ts';
import type { OpenLine } from '../../worker/run/line.ts';
import type { Outlook, Tape } from '../../worker/run/messages.ts';
import type { Slice } from '../../worker/run/slice-types.ts';
import { ruleNow } from '../run/main-service.ts';
import { countAhead } from '../run/meter-counts.ts';
import type { RunView } from '../run/run-view.ts';
import type { Session } from '../run/session.ts';
import { switched } from '../run/tuning.ts';
import type { State } from '../state/state.ts';
import { Thrift } from './thrift.ts';
import type { Device } from './thrift.ts';

/** A run that is simulated sooner than this is not worth a worker. */
const WORTH_MS = 200;
/** Beyond this the page has no memory for a second run. */
const MOST_OPERATIONS = 70_000;
/** Hands are taken to rest so long after their last act has been shown. */
const REST_MS = 300;
/** A run that plays is followed at this distance, in screen time. */
const FOLLOW_MS = 300;
/** The page is told the history in parts of this length: all at once would hold up its frames. */
const PART: Micros = 5_000_000;
/** So many turns of the worker for each animation frame: a hidden tab has none. */
const TURNS = 4;
/** Other work would hold up a picture in its own animation frame, and in the next, in which it is rastered. */
const PAINT_FRAMES = 2;

/** All that the page needs to show a moment. */
interface Still {
  readonly scenario: Scenario;
  readonly slice: Slice;
  readonly frame: Frame;
  readonly outlook: Outlook;
}

const ignore = (): void => undefined;

/** The runs that the rule row leads to, the likeliest first. */
function alternatives(state: State): readonly Run[] {
  const { run, parked, scenario } = state;
  return MODES.filter((mode) => mode !== ruleNow(state))
    .map((mode) => switched(run, mode, parked, scenario.shown).run)
    .filter((other) => resolveScenario(other).ok);
}

/** Whether the rule row is there to be pressed. Runs side by side need the processors themselves. */
const mayChoose = ({ beat, lock, lanes, trouble, embedded, changes }: State): boolean =>
  beat === null &&
  lock === 'none' &&
  lanes.length === 0 &&
  trouble === null &&
  // In somebody else's page nobody may have asked for this one.
  (!embedded || changes.done.length > 0);

export class Foresight {
  private readonly store: StoreApi<State>;
  private readonly session: Session;
  private readonly openLine: OpenLine;
  private readonly thrift: Thrift;
  private client: EngineClient | null = null;
  /** The run on screen whose alternative was chosen last. */
  private aimedAt: Run | null = null;
  /** Its worker died or its run failed: not again for this system. */
  private failed: Run | null = null;
  /** The moment of the last frame, and whether all of it was told. */
  private told = { time: 0, settled: false };
  private still: Partial<Still> = {};
  private paintedIn = 0;
  /** The frame asked for last was the playhead's. */
  private isNear = false;
  private restMs = 0;
  private sinceCaughtUpMs = 0;
  private turns = 0;

  private readonly heard: Heard = {
    onLoaded: (scenario) => {
      this.still = { scenario };
    },
    onSlice: (slice) => {
      this.still = { ...this.still, slice };
      countAhead(slice);
    },
    onFrame: (frame, outlook, settled) => {
      this.told = { time: frame.time, settled };
      this.still = { ...this.still, frame, outlook };
      if (this.isNear) this.sinceCaughtUpMs = 0;
    },
    onReached: () => this.goOn(),
    onReplaced: () => this.fail(),
    onRunFailed: () => this.fail(),
    onTrouble: () => this.fail(),
    onFeed: ignore,
    onInside: ignore,
    onActed: ignore,
    onFound: ignore,
  };

  constructor(store: StoreApi<State>, session: Session, openLine: OpenLine, device: Device) {
    this.store = store;
    this.session = session;
    this.openLine = openLine;
    this.thrift = new Thrift(device);
    session.foreseen = (view, tape) => this.trade(view, tape);
  }

  /** To be asked once in each animation frame: whether that is left to a picture which a press has shown. */
  paints(): boolean {
    return this.paintedIn-- > 0;
  }

  /** Screen time passed. */
  tick(elapsedMs: number): void {
    const { session, thrift } = this;
    const state = this.store.getState();
    thrift.frame(elapsedMs);
    this.client?.watch(elapsedMs);
    this.restMs = session.busy ? 0 : this.restMs + elapsedMs;
    this.sinceCaughtUpMs += elapsedMs;
    this.turns = 0;
    const isLarge = session.client.cost.operations > MOST_OPERATIONS;
    if (thrift.saving || isLarge || !mayChoose(state)) this.close();
    else if (this.restMs >= REST_MS) {
      if (state.run !== this.aimedAt) this.aim(state);
      const waits = state.playing && this.sinceCaughtUpMs < FOLLOW_MS;
      this.turns = thrift.strained || waits ? 0 : TURNS;
      this.goOn();
    }
  }

  close(): void {
    this.client?.close();
    this.client = null;
    this.aimedAt = null;
  }

  /** The run on screen is another, or hands have acted in it. */
  private aim(state: State): void {
    const { client, failed, session } = this;
    const hosted = client?.tape?.run;
    const isGivenUp = failed !== null && isSameButHands(failed, state.run);
    if (!hosted && (isGivenUp || this.thrift.strained || session.client.cost.ms < WORTH_MS)) return;
    const runs = alternatives(state);
    const kept = hosted && runs.find((run) => isSameButHands(run, hosted));
    if (client && kept) {
      // Of a run that was on screen nothing has been heard here.
      if (!isSameRun(kept, hosted) || !this.still.scenario) this.follow(client, kept, 'retape');
    } else if (hosted) {
      // The next frame decides whether the new run is worth another.
      this.close();
      return;
    } else if (runs[0]) {
      this.told = { time: 0, settled: false };
      this.client = new EngineClient(this.openLine, this.heard);
      this.follow(this.client, runs[0], 'load');
    }
    this.aimedAt = state.run;
  }

  private follow(client: EngineClient, run: Run, how: 'load' | 'retape'): void {
    this.told = { ...this.told, settled: false };
    client[how]({ run, playhead: 0, frontier: 0, branches: [], undone: [] });
    client.rest();
  }

  /** The worker's next turn on the way to the playhead. */
  private goOn(): void {
    const { client, told } = this;
    const { playhead } = this.session;
    if (this.turns === 0 || (told.settled && told.time === playhead)) return;
    const time = Math.min(playhead, told.time + PART);
    if (client?.ask(time, true) !== true) return;
    this.turns--;
    this.isNear = time === playhead;
  }

  private trade(view: RunView, tape: Tape): boolean {
    const { client } = this;
    const shown = view.client;
    const [hosted, left] = [client?.tape, shown.tape];
    this.turns = 0;
    if (!client || !hosted || !left || !isSameButHands(hosted.run, tape.run)) return false;
    const isAlike = isSameRun(hosted.run, tape.run) && client.tellsAs(shown);
    const still = isAlike ? this.stillOf(tape.playhead) : null;
    client.relieve(shown, tape, still !== null);
    view.client = client;
    this.client = shown;
    this.aimedAt = null;
    this.restMs = 0;
    this.still = {};
    this.told = { time: left.playhead, settled: false };
    if (shown.hasFailed) this.fail();
    if (still) this.show(still, view.heard);
    return true;
  }

  /** Null unless all of this moment was told. */
  private stillOf(time: Micros): Still | null {
    const { scenario, slice, frame, outlook } = this.still;
    const isTold = this.told.settled && this.told.time === time;
    return isTold && scenario && slice && frame && outlook
      ? { scenario, slice, frame, outlook }
      : null;
  }

  /** With the press itself: the page is rendered once, and not again for each answer of the worker. */
  private show({ scenario, slice, frame, outlook }: Still, heard: Heard): void {
    heard.onLoaded(scenario);
    heard.onSlice(slice);
    heard.onFrame(frame, outlook, true);
    this.paintedIn = PAINT_FRAMES;
  }

  private fail(): void {
    this.failed = this.store.getState().run;
    this.close();
  }
}

/** Undefined where nothing is known of the device. */
export const foresee = (
  store: StoreApi<State>,
  session: Session,
  { openLine, device }: { readonly openLine: OpenLine; readonly device?: Device },
): Foresight | undefined => device && new Foresight(store, session, openLine, device);
