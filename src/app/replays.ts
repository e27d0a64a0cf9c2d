import type { StoreApi } from 'zustand/vanilla';
import type { Micros, Mode } from '../engine/index.ts';
import type { RunChange, UndoStep, RunVersion } from './state/changes.ts';
import type { Director } from '../features/opening/state/director.ts';
import { UNSHARED_RUN_STATE } from './run/initial.ts';
import type { ModePrefetcher } from './compare/prefetch.ts';
import type { ComparisonRuns } from './compare/comparison-runs.ts';
import { OPENING_SECOND_MODE, currentMode } from './run/main-service.ts';
import { CURTAIN } from './run/first-run.ts';
import { REWIND_MS } from './run/pacing.ts';
import type { LoadOptions } from './run/session-ports.ts';
import type { RunSession } from './run/session.ts';
import type { State, SettingChange as Setting, Switched } from './state/state.ts';
import type { LazyFeatures } from './lazy-features.ts';

export interface ReplayPorts {
  readonly store: StoreApi<State>;
  readonly session: RunSession;
  readonly director: Director;
  /** The compared runs, or null if none were ever opened. */
  readonly beside: () => ComparisonRuns | null;
  readonly withWorkshop: (then: (features: LazyFeatures) => void) => void;
  /** Simulates the run in other modes in the background. Undefined until its code has loaded. */
  readonly prefetch: () => ModePrefetcher | undefined;
  readonly save: () => void;
}

/** Maximum undo depth for changes to the whole run, such as its mode, settings or seed. Each entry holds a run. */
const MOST_CHANGES = 200;

export class Replays {
  private readonly ports: ReplayPorts;
  /** A FIFO queue of changes to the run, such as a new mode, that must wait until the worker is free. */
  private waiting: (() => void)[] = [];
  /** Incremented when the run is replaced, to discard late callbacks for the previous run. */
  private runs = 0;
  private isDequeuing = false;
  prefetch: ModePrefetcher | undefined;

  constructor(ports: ReplayPorts) {
    this.ports = ports;
  }

  private get state(): State {
    return this.ports.store.getState();
  }

  /** True while the main run or a compared run has work in flight. Further changes must wait. */
  get busy(): boolean {
    return this.ports.session.busy || this.ports.beside()?.trying === true;
  }

  /** True if a new change must wait, because work is in flight or earlier changes are still queued. */
  get mustQueue(): boolean {
    return this.busy || (this.waiting.length > 0 && !this.isDequeuing);
  }

  later(change: () => void): void {
    this.waiting.push(change);
  }

  /** Runs `then` once the lazy features load, unless the run was replaced meanwhile or the guided intro is playing. */
  soon(then: (features: LazyFeatures) => void): void {
    const { runs } = this;
    this.ports.withWorkshop((features) => {
      if (runs === this.runs && !this.ports.director.playing) then(features);
    });
  }

  tick(elapsedMs: number): void {
    if (!this.busy) {
      this.isDequeuing = true;
      this.waiting.shift()?.();
      this.isDequeuing = false;
    }
    this.prefetch ??= this.ports.prefetch();
    this.prefetch?.tick(elapsedMs);
  }

  close(): void {
    this.prefetch?.close();
  }

  forget(): void {
    this.waiting = [];
    this.runs += 1;
  }

  setMode(mode: Mode): void {
    const { director, session } = this.ports;
    if (director.playing) {
      if (mode === OPENING_SECOND_MODE) director.event({ kind: 'rule' });
      return;
    }
    this.soon(({ switched }) => {
      const { run, parked, scenario } = this.state;
      if (session.intervening) this.later(() => this.setMode(mode));
      else if (mode !== currentMode(this.state))
        this.replay('rule', switched(run, mode, parked, scenario.shown), mode);
    });
  }

  /** Replays the same interventions with another mode or other settings, up to the same playhead. */
  private replay(kind: RunChange['kind'], next: Switched, mode?: Mode, rewind = true): void {
    const { store, session } = this.ports;
    const { reducedMotion, scenario, slice } = this.state;
    // With background traffic, skip the rewind animation: the charts already show the effect of the change.
    const hasTraffic = scenario.clients.some(({ workload }) => workload);
    const rewindMs = reducedMotion || hasTraffic || !rewind ? 0 : REWIND_MS;
    const { playhead, frontier } = this.version();
    store.setState({ notice: null });
    this.show(kind, next, playhead, { rewindMs, frontier });
    // Update the mode toggle immediately, without waiting for the worker.
    if (mode && session.leaving)
      store.setState({ mode, ...(slice.switched && { slice: { ...slice, switched: null } }) });
    // Autosave only while the new run is still loading. Once it has loaded, saving would delay its first paint.
    if (this.busy) this.ports.save();
  }

  /** Replaces the current run. Unless `options.keep` is false, undo returns to the previous one. */
  show(
    kind: RunChange['kind'],
    { run, parked }: Switched,
    playhead: Micros,
    options: Partial<LoadOptions> = {},
  ): void {
    const { store, session } = this.ports;
    const keep = options.keep !== false && session.checkpoint !== null;
    const after = { run, parked, playhead, frontier: options.frontier ?? playhead, undone: [] };
    const done = keep
      ? [
          ...this.state.changes.done.slice(1 - MOST_CHANGES),
          { kind, before: this.version(), after },
        ]
      : [];
    store.setState({ parked, changes: { done, undone: [] } });
    session.load(run, playhead, { ...options, keep });
  }

  private version(): RunVersion {
    const { playhead, checkpoint } = this.ports.session;
    const { run, parked } = this.state;
    const frontier = Math.max(playhead, checkpoint?.frontier ?? 0);
    return { run, parked, playhead, frontier, undone: checkpoint?.undone ?? [] };
  }

  /**
   * Replays the run with changed settings, once any pending intervention has been applied. A replay in progress is
   * interrupted, so that rapid changes stay responsive.
   */
  tune(changes: readonly Setting[], mode?: Mode, rewind = true): void {
    const { director, session } = this.ports;
    if (director.playing) return;
    this.soon(({ tuned, isRunnable }) => {
      if (session.intervening) {
        this.later(() => this.tune(changes, mode, rewind));
        return;
      }
      const next = tuned(this.state, changes, mode, this.state.scenario.shown);
      if (isRunnable(next.run)) this.replay('numbers', next, mode, rewind);
      else session.say({ key: 'cannotTune', parameters: {} });
    });
  }

  /**
   * Undoes the last change of mode, settings, seed or run. Calls `otherwise` instead if there is no such change, or if
   * the user has intervened since.
   */
  undo(otherwise: () => void): void {
    if (this.state.changes.done.length === 0) otherwise();
    else
      this.soon(({ stepBack, changeUndone }) => {
        const step = stepBack(this.state.changes, this.version());
        if (!step) otherwise();
        else {
          this.go(step);
          this.ports.session.say(changeUndone(step.change));
        }
      });
  }

  redo(otherwise: () => void): void {
    if (this.state.changes.undone.length === 0) otherwise();
    else
      this.soon(({ stepForth }) => {
        const step = stepForth(this.state.changes, this.version());
        if (step) this.go(step);
        else otherwise();
      });
  }

  private go({ to, changes, change }: UndoStep): void {
    const { store, session, save } = this.ports;
    // When switching runs, clear what a share link or lesson set for the old run, such as its title.
    const own = change.kind === 'run' ? UNSHARED_RUN_STATE : {};
    store.setState({ parked: to.parked, changes, notice: null, ...own });
    session.load(to.run, to.playhead, { keep: true, frontier: to.frontier, undone: to.undone });
    save();
  }

  /** Cancels a pending load and returns to the previous run. If there is no previous run, calls `fresh` instead. */
  giveUp(fresh: () => void): void {
    const { store, session } = this.ports;
    const { leaving } = session;
    const { run } = leaving ?? {};
    if (!leaving) session.stay();
    else if (run)
      this.soon(({ stepBackTo }) => {
        const step = stepBackTo(run, this.state.changes, this.version());
        if (step) this.go(step);
      });
    else {
      const after = this.version();
      fresh();
      const undone = [{ kind: 'run' as const, before: this.version(), after }];
      store.setState({ changes: { done: [], undone }, canRedo: true });
    }
    if (leaving) session.say({ key: 'stopped', parameters: {}, action: 'redo' });
  }

  startAgain(): void {
    const { run, parked, openingStep, lock } = this.state;
    const { store, session } = this.ports;
    store.setState({ notice: null });
    if (lock !== 'none') {
      // A run opened from a locked share link keeps its interventions and simply plays again.
      session.seek(CURTAIN);
      store.setState({ playing: true });
      return;
    }
    if (openingStep !== null) this.ports.director.start(run.seed);
    else this.show('start', { run: { ...run, interventions: [] }, parked }, CURTAIN);
  }

  anotherSeed(): void {
    const { director, session } = this.ports;
    const { run, parked, playhead, frontier } = this.version();
    // Use the next seed rather than a random one, so that it is easy to say and to retype.
    const seed = (run.seed % 0x7fffffff) + 1;
    if (director.playing) director.start(seed);
    else this.show('seed', { run: { ...run, seed }, parked }, playhead, { frontier });
    session.say({ key: 'newSeed', parameters: { seed } });
  }
}
