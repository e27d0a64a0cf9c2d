/**
 * The time machine: what it finds out about the run on screen, where it steps, and the futures that it
 * opens again, names and compares. Looking never changes the run. Comes with the workshop.
 */
import type { StoreApi } from 'zustand/vanilla';
import { isSame, isSameButHands } from '../../engine/index.ts';
import type { Intervention, Micros, Run } from '../../engine/index.ts';
import type { Found, Stepped } from '../../worker/run/messages.ts';
import { leave } from '../../worker/run/branches.ts';
import type { Branch } from '../../worker/run/slice-types.ts';
import { futuresOf, partedAt } from '../run/futures.ts';
import type { Replays } from './replays.ts';
import type { Session } from '../run/session.ts';
import { WantedReadings } from '../run/wanted-readings.ts';
import type { State, Travels, Trip } from '../state/state.ts';

const NOTHING: Travels = {
  marks: null,
  stepped: null,
  beside: null,
  comparison: null,
  readings: null,
};

const BETWEEN_MARKS: Micros = 1_000_000;
/** The run on screen goes on so far, or for half a second where it is slowed down, between comparisons. */
const WHILE_PLAYING: Micros = 500_000;

/** What is about the run, or the futures, that a hand on its way leads to. */
const AFTER_HANDS: ReadonlySet<Trip['kind']> = new Set(['step', 'open', 'name', 'shift', 'again']);

interface Parts {
  readonly store: StoreApi<State>;
  readonly session: Session;
  readonly replays: Replays;
}

export class TimeMachine {
  private readonly parts: Parts;
  /** Steps that wait for the one on its way: none is lost. */
  private steps: (Trip & { kind: 'step' })[] = [];
  /** Counts the questions for steps: a late answer to one that was given up is none. */
  private asked = 0;
  /** What is to be told of the run as it grows, and up to where that is known or asked for. */
  private marking: (Trip & { kind: 'marks' }) | null = null;
  private marked: Micros = -1;
  private readonly wanted = new WantedReadings();
  /** The act that was moved last, where it stands now, and the future that this made. */
  private shifted: { readonly act: Intervention; readonly run: Run } | null = null;
  /** The moment that the comparison is, or will be, about. */
  private comparedAt: Micros = -1;

  constructor(parts: Parts) {
    this.parts = parts;
    parts.session.onFound = (found) => this.hear(found);
    parts.store.subscribe((now, before) => {
      if (now.run !== before.run) this.forget(isSameButHands(now.run, before.run));
      this.mark(now);
      this.count(now);
      // That there was no further step is said of one moment.
      const moved = now.playhead !== before.playhead;
      // Whoever looks elsewhere or plays on does not want to be led away any more.
      const leaves = (moved && parts.session.busy) || (now.playing && !before.playing);
      if (leaves) this.stay();
      if (moved && now.travels?.stepped?.at === null) this.patch({ stepped: null });
      if (now.travels?.beside == null) return;
      // What the map says of a comparison ends with the words about it; sharing comes back to them.
      if (now.panel === before.panel || now.panel === 'time' || now.panel === 'share')
        this.compare(now);
      else this.go({ kind: 'compare', branch: null });
    });
  }

  go(trip: Trip): void {
    const { session, replays } = this.parts;
    // Else the hand, the future that it leaves, or the step would be lost.
    if (session.acting && AFTER_HANDS.has(trip.kind)) {
      replays.later(() => this.go(trip));
      return;
    }
    switch (trip.kind) {
      case 'marks':
      case 'no-marks':
        this.marking = trip.kind === 'marks' ? trip : null;
        this.marked = -1;
        this.mark(this.state);
        return;
      case 'readings':
        this.wanted.change(trip);
        this.count(this.state);
        return;
      case 'step':
        this.steps.push(trip);
        if (this.steps.length === 1) this.step(trip);
        return;
      case 'open':
        this.open(trip.branch);
        return;
      case 'name':
        this.name(trip.branch, trip.name.trim());
        return;
      case 'compare':
        this.comparedAt = -1;
        this.patch({ beside: trip.branch, comparison: null });
        return;
      case 'shift':
      case 'again':
        if (this.state.lock !== 'none') session.say({ key: 'locked', parameters: {} });
        else if (trip.kind === 'shift') this.shift(trip.act, trip.by);
        else this.again(trip.act);
    }
  }

  private get state(): State {
    return this.parts.store.getState();
  }

  private patch(travels: Partial<Travels>): void {
    this.parts.store.setState({ travels: { ...(this.state.travels ?? NOTHING), ...travels } });
  }

  private branch(id: number): Branch | undefined {
    return this.state.branches.find((branch) => branch.id === id);
  }

  /** What was found is of the run before. Readings of the same system stay until they are measured anew. */
  private forget(isSameSystem: boolean): void {
    this.stay();
    this.comparedAt = -1;
    this.marked = -1;
    this.wanted.forget();
    const { travels } = this.state;
    const readings = isSameSystem ? (travels?.readings ?? null) : null;
    if (travels) this.patch({ marks: null, stepped: null, comparison: null, readings });
  }

  private hear(found: Found): void {
    switch (found.kind) {
      case 'marks':
        this.marked = found.known;
        this.patch({ marks: found });
        return;
      case 'step':
        this.arrive(found);
        return;
      case 'readings':
        this.patch({ readings: found.values, cases: found.cases });
        return;
      case 'differ':
        if (found.branch === this.state.travels?.beside) this.patch({ comparison: found });
        return;
      case 'failed':
        this.steps = [];
        if (found.of === 'differ') this.patch({ beside: null });
        this.parts.session.say({ key: 'notFetched', parameters: {} });
    }
  }

  /** A run that plays is marked about once a second, one that stands at once. */
  private mark({ frontier, playing, speed }: State): void {
    const pause = playing && this.marked >= 0 ? BETWEEN_MARKS * Math.max(1, speed.factor) : 0;
    // The picture comes first: on the way to it the worker would be asked again and again.
    if (!this.marking || frontier <= this.marked + pause || this.parts.session.leaving) return;
    this.marked = Infinity;
    this.parts.session.client.study(this.marking);
  }

  private count(state: State): void {
    // On the way to another moment the numbers of the one before would pass for its own.
    if (state.replaying !== null) {
      this.wanted.forget();
      if (this.state.travels?.readings) this.patch({ readings: null });
      return;
    }
    const study = this.wanted.due(state);
    if (study) this.parts.session.client.study(study);
  }

  private step({ by, direction }: Trip & { kind: 'step' }): void {
    const from = this.parts.session.playhead;
    const question = ++this.asked;
    this.parts.session.client.study({ kind: 'step', question, by, direction, from });
  }

  /** Gives up the steps that have not been made yet. */
  private stay(): void {
    if (this.steps.length === 0) return;
    this.steps = [];
    this.asked++;
    this.parts.session.client.study({ kind: 'no-step' });
  }

  private arrive({ question, ...stepped }: Stepped & { readonly question: number }): void {
    // A hand acts on the moment that it saw.
    if (this.parts.session.acting) this.stay();
    if (question !== this.asked) return;
    const waiting = this.steps.slice(1);
    this.steps = [];
    const leads = stepped.at ?? stepped.end;
    if (leads !== null) this.parts.session.look(leads);
    this.patch({ stepped });
    this.steps = waiting;
    const [next] = waiting;
    if (next) this.step(next);
  }

  private open(id: number): void {
    const branch = this.branch(id);
    const { session, replays, store } = this.parts;
    if (!branch) return;
    this.shifted = null;
    const { run, shownUntil } = branch;
    const playhead = Math.min(session.playhead, shownUntil);
    store.setState({ playing: false, notice: null });
    replays.show('run', { run, parked: [] }, playhead, { frontier: shownUntil });
    this.patch({ beside: null });
  }

  private name(id: number | null, given: string): void {
    const { session, store } = this.parts;
    const { run, frontier, branches } = store.getState();
    const future = futuresOf(run, frontier, branches).find((one) =>
      id === null ? one.onScreen : one.branches.includes(id),
    );
    if (!future || !session.tape) return;
    // A name is given to what was kept: one that never was left is kept as far as it has come.
    const isNew = future.branches.length === 0;
    const kept = isNew ? leave(session.tape, session.playhead) : branches;
    const named = isNew ? [kept.at(-1)!.id] : future.branches;
    const name = given === '' ? null : given;
    session.keepBranches(kept.map((one) => (named.includes(one.id) ? { ...one, name } : one)));
  }

  /** Held beside the other at the moment on screen; while that moves on, now and then. */
  private compare({ travels, playhead, playing, speed }: State): void {
    const branch = travels && this.branch(travels.beside ?? 0);
    const moved = Math.abs(playhead - this.comparedAt);
    const pause = playing ? WHILE_PLAYING * Math.min(1, speed.factor) : 0;
    if (!branch || moved === 0 || moved < pause) return;
    this.comparedAt = playhead;
    this.parts.session.client.study({
      kind: 'differ',
      branch: branch.id,
      run: branch.run,
      time: playhead,
    });
  }

  /**
   * Everything else that hands did stays where it was: what follows is another future. Moved on again,
   * the same act leaves none behind: what lies between is nobody's choice.
   */
  private shift(act: Intervention, by: Micros): void {
    const { run, parked } = this.state;
    // A hand before it may have ended the future that it was in.
    if (!run.interventions.some((other) => isSame(other, act))) return;
    const { replays, session, store } = this.parts;
    const moved = { ...act, at: Math.max(1, act.at + by) };
    const again =
      this.shifted && isSame(this.shifted.act, act) && partedAt(this.shifted.run, run) === Infinity;
    // What came of it is seen where the run had come to.
    const playhead = this.state.frontier;
    const interventions = run.interventions
      .map((other) => (isSame(other, act) ? moved : other))
      .toSorted((a, b) => a.at - b.at);
    const next = { ...run, interventions };
    replays.show('run', { run: next, parked }, playhead);
    this.shifted = { act: moved, run: next };
    if (again) {
      session.keepBranches(
        this.state.branches.filter((one) => one.name !== null || partedAt(one.run, run) < Infinity),
      );
      const { done, undone } = this.state.changes;
      const [before, last] = done.slice(-2);
      const joined = { ...last!, before: before!.before };
      store.setState({ changes: { done: [...done.slice(0, -2), joined], undone } });
    }
    this.go({ kind: 'compare', branch: this.state.branches.at(-1)?.id ?? null });
  }

  /** Shown where it has just been done, or where the run had come to. */
  private again(act: Intervention): void {
    const { run, parked, frontier } = this.state;
    const interventions = [...run.interventions, act].toSorted((a, b) => a.at - b.at);
    const playhead = Math.max(frontier, act.at);
    this.parts.replays.show('run', { run: { ...run, interventions }, parked }, playhead);
  }
}
