/**
 * Handles the changes that replace the whole run: another mode, other settings, a new seed, a
 * restart, or a different run. After a change of mode, settings or seed, the worker replays the
 * same interventions up to the same playhead. Each change is pushed on the undo stack,
 * `State.undoHistory`.
 *
 * This class also holds the queue of all changes that must wait for the worker. `tick` takes one
 * change from the queue per frame, and only while the worker is free, so changes apply in the order
 * in which the user made them.
 */

import { isSameRun } from '../engine/internal.ts';
import type { Micros, Mode } from '../engine/internal.ts';
import type { RunChange, RunUndoSnapshot } from './state/changes.ts';
import type { ModePrefetcher } from './compare/prefetch.ts';
import { currentMode } from './run/main-service.ts';
import { DEFAULT_PLAYBACK_START_TIME } from './run/first-run.ts';
import { REWIND_ANIMATION_MS } from './run/pacing.ts';
import { isSettingOrSeedChange } from './run/trial.ts';
import type { LoadOptions } from './run/session-ports.ts';
import type { State, SettingChange, RunWithSavedSettings } from './state/state.ts';
import type { LazyCode } from './lazy-code.ts';
import { inOpening, isInputPrompted } from './player/guided.ts';
import type { ComparisonRuns } from './compare/comparison-runs.ts';
import type { LazyCodeLoader } from './lazy-code-loader.ts';
import type { AppPorts } from './ports.ts';
import type { RunSession } from './run/session.ts';
import type { RunStarter, RunOwnership, RunReplacer } from './roles.ts';
import type { UndoDeps } from './undo-step.ts';

interface Parts extends UndoDeps {
  readonly session: RunSession;
  readonly ports: AppPorts;
  readonly lazyCode: LazyCodeLoader;
  readonly opener: Pick<RunStarter, 'playOpening'>;
  readonly ownRun: RunOwnership;
  readonly comparisons: Pick<ComparisonRuns, 'isIntervening'> | null;
}

/**
 * The maximum undo depth for changes to the whole run, such as its mode, settings or seed. Each
 * entry holds a run.
 */
const MAX_UNDO_DEPTH = 200;

export class ReplayController implements RunReplacer {
  private readonly app: Parts;
  /** A FIFO queue of changes to the run, such as a new mode, that must wait until the worker is free. */
  private queuedChanges: (() => void)[] = [];
  /**
   * A counter that increases when the run is replaced. It is used to discard late callbacks for the
   * previous run.
   */
  private runGeneration = 0;
  private isDequeuing = false;
  private hasExplainedReplay = false;
  /**
   * Simulates the run in other modes in the background. The field is undefined until the
   * prefetcher's code has loaded.
   */
  prefetch: ModePrefetcher | undefined;

  constructor(app: Parts) {
    this.app = app;
  }

  private get state(): State {
    return this.app.store.getState();
  }

  /** True while the main run or a compared run has work in flight. Further changes must wait. */
  get busy(): boolean {
    return this.app.session.busy || this.app.comparisons?.isIntervening === true;
  }

  /** True if a new change must wait, because work is in flight or earlier changes are still queued. */
  get mustQueue(): boolean {
    return this.busy || (this.queuedChanges.length > 0 && !this.isDequeuing);
  }

  enqueue(change: () => void): void {
    this.queuedChanges.push(change);
  }

  /**
   * Calls `then` once the lazy code has loaded. Skips the call if the run was replaced meanwhile,
   * or if the introductory script is playing.
   */
  whenCodeLoads(then: (code: LazyCode) => void): void {
    const { runGeneration } = this;
    this.app.lazyCode.whenLoaded((code) => {
      if (runGeneration === this.runGeneration && !isInputPrompted(this.state)) then(code);
    });
  }

  tick(elapsedMs: number): void {
    if (!this.busy) {
      this.isDequeuing = true;
      this.queuedChanges.shift()?.();
      this.isDequeuing = false;
    }
    const { store, session, lazyCode, ports } = this.app;
    this.prefetch ??= lazyCode.getIfLoaded()?.createPrefetcher(store, session, ports);
    this.prefetch?.tick(elapsedMs);
  }

  close(): void {
    this.prefetch?.close();
  }

  reset(): void {
    this.queuedChanges = [];
    this.runGeneration += 1;
  }

  setMode(mode: Mode): void {
    const { player, session } = this.app;
    if (player.intercept({ kind: 'mode', mode })) return;
    this.whenCodeLoads(({ switchRunMode }) => {
      const { run, savedTunableSettings, scenario } = this.state;
      if (session.intervening) this.enqueue(() => this.setMode(mode));
      else if (mode !== currentMode(this.state)) {
        this.replay('rule', switchRunMode(run, mode, savedTunableSettings, scenario.shown), mode);
        this.explainReplay();
      }
    });
  }

  /**
   * Tells the user, at most once per page load, that their requests were replayed and may now have
   * different outcomes. Only runs with background traffic need this notice. Other runs play a
   * rewind animation, which makes the replay obvious.
   */
  private explainReplay(): void {
    const { run, guided, notice, scenario } = this.state;
    const hasTraffic = scenario.clients.some(({ workload }) => workload);
    if (this.hasExplainedReplay || guided || notice || !hasTraffic) return;
    this.hasExplainedReplay = run.interventions.some(({ kind }) => kind === 'invoke');
    if (this.hasExplainedReplay) this.app.session.showNotice({ key: 'replayed', parameters: {} });
  }

  /** Replays the same interventions with another mode or other settings, up to the same playhead. */
  private replay(
    kind: RunChange['kind'],
    next: RunWithSavedSettings,
    mode?: Mode,
    rewind = true,
  ): void {
    const { store, session } = this.app;
    const { notice, reducedMotion, scenario, summary } = this.state;
    // With background traffic, skip the rewind animation: the charts already show the effect of the change.
    const hasTraffic = scenario.clients.some(({ workload }) => workload);
    const rewindMs = reducedMotion || hasTraffic || !rewind ? 0 : REWIND_ANIMATION_MS;
    const { playhead, playedUntil } = this.version();
    if (notice) store.setState({ notice: null });
    this.replaceRun(kind, next, playhead, { rewindMs, playedUntil });
    // Update the mode toggle immediately, without waiting for the worker.
    if (mode && session.outgoingRun)
      store.setState({
        mode,
        ...(summary.switchedMode && { summary: { ...summary, switchedMode: null } }),
      });
    // Save now only if the new run is still loading. If the run has already loaded, it is about to
    // be painted, and saving would delay that paint.
    if (this.busy) this.app.save();
  }

  /** Replaces the current run. Unless `options.savesBranch` is false, undo returns to the previous one. */
  replaceRun(
    kind: RunChange['kind'],
    { run, savedTunableSettings }: RunWithSavedSettings,
    playhead: Micros,
    options: Partial<LoadOptions> = {},
  ): void {
    const { store, session } = this.app;
    const savesBranch = options.savesBranch !== false && session.checkpoint !== null;
    const after = {
      run,
      savedTunableSettings,
      playhead,
      playedUntil: options.playedUntil ?? playhead,
      undone: [],
    };
    const { undoHistory, branches, run: previousRun } = this.state;
    const last = undoHistory.done.at(-1);
    const continuesSeries =
      isSettingOrSeedChange(kind) &&
      isSettingOrSeedChange(last?.kind) &&
      isSameRun(last!.after.run, previousRun);
    const done = savesBranch
      ? [...undoHistory.done.slice(1 - MAX_UNDO_DEPTH), { kind, before: this.version(), after }]
      : [];
    store.setState({ savedTunableSettings, undoHistory: { done, undone: [] } });
    session.load(run, playhead, { ...(continuesSeries && { branches }), ...options, savesBranch });
    if (savesBranch) this.app.ownRun.adopt();
  }

  /** Returns a snapshot of the current run for the undo stack. */
  private version(): RunUndoSnapshot {
    const { playhead, checkpoint } = this.app.session;
    const { run, savedTunableSettings, ownRunId, branches } = this.state;
    const playedUntil = Math.max(playhead, checkpoint?.playedUntil ?? 0);
    const undone = checkpoint?.undone ?? [];
    // Use the title in `ownRun.lastShown`. While a link is being opened, the store's `title` is
    // already the link's, not the current run's.
    const title = ownRunId === null ? null : this.app.ownRun.lastShown!.title;
    return { run, savedTunableSettings, ownRunId, title, branches, playhead, playedUntil, undone };
  }

  /**
   * Replays the run with changed settings, once any pending intervention has been applied. A replay in progress is
   * interrupted, so that rapid changes stay responsive.
   */
  changeSettings(changes: readonly SettingChange[], mode?: Mode, rewind = true): void {
    const { session } = this.app;
    if (isInputPrompted(this.state)) return;
    this.whenCodeLoads(({ applySettingChanges, isRunnable }) => {
      if (session.intervening) {
        this.enqueue(() => this.changeSettings(changes, mode, rewind));
        return;
      }
      const next = applySettingChanges(this.state, changes, mode, this.state.scenario.shown);
      if (isRunnable(next.run)) this.replay('numbers', next, mode, rewind);
      else session.showNotice({ key: 'cannotTune', parameters: {} });
    });
  }

  restoreStandardCp(): void {
    this.whenCodeLoads(({ withStandardCp }) => {
      const { run, savedTunableSettings } = this.state;
      if (this.app.session.intervening) this.enqueue(() => this.restoreStandardCp());
      else this.replay('numbers', { run: withStandardCp(run), savedTunableSettings });
    });
  }

  /**
   * Undoes the last change of mode, settings, seed or run. Calls `otherwise` instead if there is no
   * such change, or if the user added an intervention after that change.
   */
  undo(otherwise: () => void): void {
    if (this.state.undoHistory.done.length === 0) otherwise();
    else
      this.whenCodeLoads(({ undoRunChange, applyUndoStep, runChangeUndoneNotice }) => {
        const step = undoRunChange(this.state.undoHistory, this.version());
        if (!step) otherwise();
        else {
          applyUndoStep(this.app, step);
          this.app.session.showNotice(runChangeUndoneNotice(step.change));
        }
      });
  }

  redo(otherwise: () => void): void {
    if (this.state.undoHistory.undone.length === 0) otherwise();
    else
      this.whenCodeLoads(({ redoRunChange, applyUndoStep }) => {
        const step = redoRunChange(this.state.undoHistory, this.version());
        if (step) applyUndoStep(this.app, step);
        else otherwise();
      });
  }

  /** Cancels a pending load and returns to the previous run. If there is no previous run, calls `fresh` instead. */
  cancelLoad(fresh: () => void): void {
    const { store, session } = this.app;
    const { outgoingRun } = session;
    const { run } = outgoingRun ?? {};
    if (!outgoingRun) session.cancelSeek();
    else if (run)
      this.whenCodeLoads(({ undoUntilRun, applyUndoStep }) => {
        const step = undoUntilRun(run, this.state.undoHistory, this.version());
        if (step) applyUndoStep(this.app, step);
      });
    else {
      const after = this.version();
      fresh();
      const undone = [{ kind: 'run' as const, before: this.version(), after }];
      store.setState({ undoHistory: { done: [], undone }, canRedo: true });
    }
    if (outgoingRun) session.showNotice({ key: 'stopped', parameters: {}, action: 'redo' });
  }

  restart(): void {
    const { run, savedTunableSettings, lock } = this.state;
    const { store, session } = this.app;
    store.setState({ notice: null });
    if (lock !== 'none') {
      // A run opened from a locked share link keeps its interventions and simply plays again.
      session.seek(DEFAULT_PLAYBACK_START_TIME);
      store.setState({ playing: true });
      return;
    }
    if (inOpening(this.state)) this.app.opener.playOpening(run.seed);
    else
      this.replaceRun(
        'start',
        { run: { ...run, interventions: [] }, savedTunableSettings },
        DEFAULT_PLAYBACK_START_TIME,
      );
  }

  reseed(): void {
    const { session } = this.app;
    const { run, savedTunableSettings, playhead, playedUntil } = this.version();
    // Use the next integer as the seed, rather than a random number, so that the seed stays easy to
    // say and to retype.
    const seed = (run.seed % 0x7fffffff) + 1;
    if (inOpening(this.state)) this.app.opener.playOpening(seed);
    else
      this.replaceRun('seed', { run: { ...run, seed }, savedTunableSettings }, playhead, {
        playedUntil,
      });
    session.showNotice({ key: 'newSeed', parameters: { seed } });
  }
}
