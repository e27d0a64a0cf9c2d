/** Timeline navigation: activity counts, stepping between events, and branches. Lazy-loaded. */
import type { StoreApi } from 'zustand/vanilla';
import { isSameRunPart, isSameExceptInterventions } from '../engine/index.ts';
import type { Intervention, Micros, Run } from '../engine/index.ts';
import type { RunQueryResult, Stepped } from '../worker/shared/messages.ts';
import { saveBranch } from '../worker/shared/branches.ts';
import type { Branch } from '../worker/shared/slice-types.ts';
import { branchTree, divergenceTime } from './run/branch-tree.ts';
import type { Replays } from './replays.ts';
import type { RunSession } from './run/session.ts';
import { WantedReadings } from './run/wanted-readings.ts';
import type { State, TimelineResults, TimelineRequest } from './state/state.ts';

const NOTHING: TimelineResults = {
  marks: null,
  stepped: null,
  beside: null,
  comparison: null,
  readings: null,
};

const BETWEEN_MARKS: Micros = 1_000_000;
/** Simulated time between updates of the branch comparison during playback. Slow motion shortens it. */
const WHILE_PLAYING: Micros = 500_000;

/** Timeline requests that must wait until the worker has applied a pending intervention. */
const WAITS_FOR_INTERVENTION: ReadonlySet<TimelineRequest['kind']> = new Set([
  'step',
  'open',
  'name',
  'shift',
  'again',
]);

interface Parts {
  readonly store: StoreApi<State>;
  readonly session: RunSession;
  readonly replays: Replays;
}

export class TimeMachine {
  private readonly parts: Parts;
  /** Queue of requests to step to the next or previous event. The first is in flight. */
  private steps: (TimelineRequest & { kind: 'step' })[] = [];
  /** Id of the latest request to step to another event. Replies to earlier requests are ignored. */
  private asked = 0;
  /**
   * `marking` is the latest request for the timeline's event counts. `marked` is the time up to which events have been
   * counted, or Infinity while a reply is pending.
   */
  private marking: (TimelineRequest & { kind: 'marks' }) | null = null;
  private marked: Micros = -1;
  private readonly wanted = new WantedReadings();
  /** The intervention that the user last moved to another time, and the run that resulted. */
  private shifted: { readonly act: Intervention; readonly run: Run } | null = null;
  /** The playback position at which the run was last compared with another branch, or -1 if it has not been. */
  private comparedAt: Micros = -1;

  constructor(parts: Parts) {
    this.parts = parts;
    parts.session.onFound = (found) => this.onFound(found);
    parts.store.subscribe((now, before) => {
      if (now.run !== before.run) this.forget(isSameExceptInterventions(now.run, before.run));
      this.mark(now);
      this.count(now);
      const moved = now.playhead !== before.playhead;
      // Seeking or resuming playback cancels pending requests to step to another event.
      const leaves = (moved && parts.session.busy) || (now.playing && !before.playing);
      if (leaves) this.cancelSteps();
      if (moved && now.timelineResults?.stepped?.at === null) this.patch({ stepped: null });
      if (now.timelineResults?.beside == null) return;
      // Keep comparing branches while the timeline or Share panel is open. Switching to any other panel ends it.
      if (now.panel === before.panel || now.panel === 'time' || now.panel === 'share')
        this.compare(now);
      else this.go({ kind: 'compare', branch: null });
    });
  }

  go(trip: TimelineRequest): void {
    const { session, replays } = this.parts;
    // Wait for the pending intervention, since this request depends on its result.
    if (session.intervening && WAITS_FOR_INTERVENTION.has(trip.kind)) {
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

  private patch(results: Partial<TimelineResults>): void {
    this.parts.store.setState({
      timelineResults: { ...(this.state.timelineResults ?? NOTHING), ...results },
    });
  }

  private branch(id: number): Branch | undefined {
    return this.state.branches.find((branch) => branch.id === id);
  }

  /**
   * Discards the previous run's timeline results. If only the interventions changed (`isSameSystem`), keeps the old
   * metric values until they are remeasured.
   */
  private forget(isSameSystem: boolean): void {
    this.cancelSteps();
    this.comparedAt = -1;
    this.marked = -1;
    this.wanted.forget();
    const { timelineResults } = this.state;
    const readings = isSameSystem ? (timelineResults?.readings ?? null) : null;
    if (timelineResults) this.patch({ marks: null, stepped: null, comparison: null, readings });
  }

  private onFound(found: RunQueryResult): void {
    switch (found.kind) {
      case 'marks':
        this.marked = found.known;
        this.patch({ marks: found });
        return;
      case 'step':
        this.onStepResult(found);
        return;
      case 'readings':
        this.patch({
          readings: found.values,
          cases: found.cases,
          requests: found.requests,
          mechanisms: found.mechanisms,
        });
        return;
      case 'differ':
        if (found.branch === this.state.timelineResults?.beside) this.patch({ comparison: found });
        return;
      case 'failed':
        this.steps = [];
        if (found.of === 'differ') this.patch({ beside: null });
        this.parts.session.say({ key: 'notFetched', parameters: {} });
    }
  }

  /** Refreshes the timeline's activity counts: about once a second while playing, immediately when paused. */
  private mark({ frontier, playing, speed }: State): void {
    const pause = playing && this.marked >= 0 ? BETWEEN_MARKS * Math.max(1, speed.factor) : 0;
    // Do not refresh the timeline's counts while a new run is loading, as that would delay its first frame.
    if (!this.marking || frontier <= this.marked + pause || this.parts.session.leaving) return;
    this.marked = Infinity;
    this.parts.session.client.study(this.marking);
  }

  private count(state: State): void {
    // Clear the metrics during a seek, or they would appear to belong to the new time.
    if (state.replaying !== null) {
      this.wanted.forget();
      if (this.state.timelineResults?.readings) this.patch({ readings: null });
      return;
    }
    const study = this.wanted.due(state);
    if (study) this.parts.session.client.study(study);
  }

  private step({ by, direction }: TimelineRequest & { kind: 'step' }): void {
    const from = this.parts.session.playhead;
    const question = ++this.asked;
    this.parts.session.client.study({ kind: 'step', question, by, direction, from });
  }

  private cancelSteps(): void {
    if (this.steps.length === 0) return;
    this.steps = [];
    this.asked++;
    this.parts.session.client.study({ kind: 'no-step' });
  }

  private onStepResult({ question, ...stepped }: Stepped & { readonly question: number }): void {
    // A new intervention must apply at the displayed time, so cancel any steps that would move the playhead.
    if (this.parts.session.intervening) this.cancelSteps();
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
    const branchNode = branchTree(run, frontier, branches).find((one) =>
      id === null ? one.onScreen : one.branches.includes(id),
    );
    if (!branchNode || !session.checkpoint) return;
    // Only a saved branch can have a name, so save an unsaved run as a branch first.
    const isNew = branchNode.branches.length === 0;
    const saved = isNew ? saveBranch(session.checkpoint, session.playhead) : branches;
    const named = isNew ? [saved.at(-1)!.id] : branchNode.branches;
    const name = given === '' ? null : given;
    session.keepBranches(saved.map((one) => (named.includes(one.id) ? { ...one, name } : one)));
  }

  /** Compares the run with the selected branch at the playhead, throttled while playing. */
  private compare({ timelineResults, playhead, playing, speed }: State): void {
    const branch = timelineResults && this.branch(timelineResults.beside ?? 0);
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

  /** Moves an intervention later by `by` (earlier if negative) in a new branch. Moving it again reuses that branch. */
  private shift(intervention: Intervention, by: Micros): void {
    const { run, parked } = this.state;
    // The intervention may no longer be in this run, e.g. if the user has since intervened at an earlier time.
    if (!run.interventions.some((other) => isSameRunPart(other, intervention))) return;
    const { replays, session, store } = this.parts;
    const moved = { ...intervention, at: Math.max(1, intervention.at + by) };
    const again =
      this.shifted &&
      isSameRunPart(this.shifted.act, intervention) &&
      divergenceTime(this.shifted.run, run) === Infinity;
    // Show the changed run at the furthest time played so far, so that the moved intervention's effect is visible.
    const playhead = this.state.frontier;
    const interventions = run.interventions
      .map((other) => (isSameRunPart(other, intervention) ? moved : other))
      .toSorted((a, b) => a.at - b.at);
    const next = { ...run, interventions };
    replays.show('run', { run: next, parked }, playhead);
    this.shifted = { act: moved, run: next };
    if (again) {
      session.keepBranches(
        this.state.branches.filter(
          (one) => one.name !== null || divergenceTime(one.run, run) < Infinity,
        ),
      );
      const { done, undone } = this.state.changes;
      const [before, last] = done.slice(-2);
      const joined = { ...last!, before: before!.before };
      store.setState({ changes: { done: [...done.slice(0, -2), joined], undone } });
    }
    this.go({ kind: 'compare', branch: this.state.branches.at(-1)?.id ?? null });
  }

  /** Adds an intervention, then seeks to its time or to the furthest time played, whichever is later. */
  private again(intervention: Intervention): void {
    const { run, parked, frontier } = this.state;
    const interventions = [...run.interventions, intervention].toSorted((a, b) => a.at - b.at);
    const playhead = Math.max(frontier, intervention.at);
    this.parts.replays.show('run', { run: { ...run, interventions }, parked }, playhead);
  }
}
