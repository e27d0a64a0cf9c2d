/**
 * Builds the app: the zustand store, the actions, and the controllers behind the actions. This
 * folder has no React code. The browser's services are passed in as `AppPorts` (see `browser.ts`),
 * so that tests can replace them.
 *
 * The main parts are:
 * - `RunSession`, which owns the displayed run, its playhead and its worker.
 * - `InterventionController`, which applies the user's faults and requests.
 * - `ReplayController`, which replays the run with another mode, other settings or another seed.
 * - `RunOpener` and `OwnRunTracker`, which decide which run is on screen and whether that run is the
 *   user's.
 * - `Player`, which plays scripts such as the introduction and the lessons.
 *
 * `FrameLoop` drives them all by calling `tick` on each animation frame, and stops while nothing
 * changes.
 */

import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import { InterventionController } from './interventions.ts';
import type { App } from './state/app.ts';
import { LinkNoticePresenter } from './link-restore.ts';
import { createPreferenceActions } from './actions/preferences.ts';
import { createInitialAppState } from './fresh.ts';
import { withLockGuard } from './actions/lock-guard.ts';
import { syncPageWithPanel } from './routes/follow-page.ts';
import { shouldMeasureWholeRun } from './run/follow-window.ts';
import { FrameLoop } from './frame-loop.ts';
import { IdlePauseTimer } from './idle-pause.ts';
import { faultFreeOpeningCheckpoint } from './run/initial.ts';
import { Autosave } from './autosave.ts';
import type { ComparisonRuns } from './compare/comparison-runs.ts';
import { LazyCodeLoader } from './lazy-code-loader.ts';
import { subscriptionsOf } from './run/watched.ts';
import { MAX_FRAME_GAP_MS } from './run/pacing.ts';
import type { AppPorts } from './ports.ts';
import { ReceivedUrlGuard } from './received-address.ts';
import { ReplayController } from './replays.ts';
import { RunSession } from './run/session.ts';
import type { Actions, State } from './state/state.ts';
import { Player } from './player/player.ts';
import { inOpening, isScriptOver, currentLessonPosition } from './player/guided.ts';
import { createRunActions } from './actions/run.ts';
import { createTimeActions } from './actions/time.ts';
import { OwnRunTracker } from './own-run.ts';
import { createOpenAndShareActions } from './actions/open.ts';
import { createPanelActions } from './actions/panel.ts';
import { RunOpener } from './run-opener.ts';
import type { SessionListener } from './run/session-ports.ts';

const SAVE_EVERY_MS = 3000;
const FIELDS_IN_URL = ['run', 'branches', 'comparedRuns', 'playing', 'ownRunId'] as const;

/**
 * Forwards the session's events to the controllers. The session cannot call them directly, because
 * they import the session.
 */
const sessionListener = (app: Application): SessionListener => ({
  onRefusal: (refusal) => app.interventions.onRefused(refusal),
  onIntervened: () => {
    app.ownRun.adopt();
    app.interventions.onApplied();
  },
  onLoad: () => {
    app.opener.hasRun = true;
    app.interventions.reset();
  },
  onFallback: () => {
    app.linkRestore.reset();
    app.opener.leaveScript();
  },
});

/**
 * The implementation of `App`. Components see only the `App` interface. Each controller receives
 * this whole object, but declares an interface with just the parts that it uses.
 */
class Application implements App {
  readonly store: StoreApi<State>;
  readonly actions: Actions;
  readonly player: Player;
  readonly storage: App['storage'];
  readonly tabStorage: App['tabStorage'];
  readonly work: App['work'];
  readonly ports: AppPorts;
  readonly session: RunSession;
  readonly opener: RunOpener;
  readonly ownRun: OwnRunTracker;
  readonly receivedAddress: ReceivedUrlGuard;
  readonly replays: ReplayController;
  readonly interventions: InterventionController;
  readonly linkRestore: LinkNoticePresenter;
  readonly autosave: Autosave;
  readonly lazyCode: LazyCodeLoader;
  /**
   * The runs shown side by side. The field is null until runs are first compared, since their code
   * loads on demand.
   */
  comparisons: ComparisonRuns | null = null;
  isDrawingCut = false;
  /**
   * The operating system's reduced-motion setting. The store's `reducedMotion` can differ, because
   * the introduction turns it on to play one network hop at a time.
   */
  prefersReducedMotion: boolean;
  private readonly idle: IdlePauseTimer;
  private sinceSaveMs = 0;
  private sinceTickMs = 0;
  /** True if the run or play state has changed since the last save. */
  private hasUnsavedChanges = false;
  private isStarted = false;
  private readonly loop: FrameLoop;

  constructor(basePorts: AppPorts) {
    this.loop = new FrameLoop(basePorts.everyFrame, this.onAnimationFrame, this.save);
    const ports = this.loop.wokenBy(basePorts);
    this.ports = ports;
    this.prefersReducedMotion = ports.reducedMotion;
    this.autosave = new Autosave(ports);
    this.storage = this.autosave.storage;
    this.tabStorage = ports.tabStorage;
    this.work = this.autosave.work;
    this.store = createStore<State>(() => createInitialAppState(this.autosave, ports));
    syncPageWithPanel(this.store);
    this.session = new RunSession(
      this.store,
      ports.openChannel,
      sessionListener(this),
      faultFreeOpeningCheckpoint(),
    );
    // Restore the playback speed only after a page reload. Any other page load starts with
    // automatic speed.
    const { speed } = this.autosave.saved;
    if (ports.reloaded === true && speed) this.session.setSpeed(speed);
    this.lazyCode = new LazyCodeLoader(this);
    this.ownRun = new OwnRunTracker(this);
    this.linkRestore = new LinkNoticePresenter(this);
    this.player = new Player(this, this.session, () => this.replays.mustQueue);
    this.opener = new RunOpener(this);
    this.receivedAddress = new ReceivedUrlGuard(this);
    this.replays = new ReplayController(this);
    this.interventions = new InterventionController(this);
    this.idle = new IdlePauseTimer(this.store);
    const actions = {
      ...this.interventions.actions,
      ...createRunActions(this),
      ...createTimeActions(this),
      ...createOpenAndShareActions(this),
      ...createPanelActions(this),
      ...createPreferenceActions(this),
    };
    this.actions = withLockGuard(this, this.idle.wrapActions(actions, this.loop.wake));
    this.store.subscribe((now, before) => {
      if (!shallow(now, before)) this.loop.wake();
      if (now.panel !== before.panel || !shallow(subscriptionsOf(now), subscriptionsOf(before)))
        this.session.setSubscriptions(now);
      if (now.isOutOfView !== before.isOutOfView) this.followView();
      // Request a save as soon as a field that appears in the URL changes. Saving updates the URL,
      // which must be current because a reload restores the state from it.
      if (FIELDS_IN_URL.some((field) => now[field] !== before[field]))
        this.hasUnsavedChanges = true;
      if (currentLessonPosition(now) !== currentLessonPosition(before))
        this.hasUnsavedChanges = true;
      const showWholeRun = shouldMeasureWholeRun(now, before);
      if (showWholeRun !== now.showWholeRun) this.store.setState({ showWholeRun });
    });
  }

  readonly frame: App['frame'] = () => this.session.frame;
  readonly onFrame: App['onFrame'] = (listener) => this.session.onFrame(listener);
  readonly openReplays: App['openReplays'] = (...args) => this.session.client.openReplays(...args);
  readonly preloadQueries = (): void => this.session.client.preloadQueries();
  readonly comparedApps: App['comparedApps'] = () => this.comparisons?.apps ?? [];

  readonly start = (): void => {
    if (!this.opener.hasRun) this.opener.openFirstRun();
    this.isStarted = true;
    this.followView();
    this.ports.gates?.run.whenOpen(() => this.followView());
  };

  /** Runs the frame loop only while the app is started, has a worker and is visible. */
  private followView(): void {
    // Keep the loop off until `gates.run` lets the worker start. The loop detects a hung worker by
    // its overdue replies, and would mistake a worker that has not started for a hung one.
    const hasWorker = this.ports.gates?.run.isOpen ?? true;
    this.loop.enable(this.isStarted && hasWorker && !this.state.isOutOfView);
  }

  readonly stop = (): void => {
    this.isStarted = false;
    this.followView();
    this.save();
    this.session.close();
    this.comparisons?.close();
    this.replays.close();
  };

  private readonly onAnimationFrame = (elapsedMs: number): void => {
    const { prefetch } = this.replays;
    // Skip this tick in two cases. Either the browser needs the time to paint a newly selected run,
    // or `elapsedMs` is very long because the tab was hidden or stalled.
    if (prefetch?.yieldsToPaint() || elapsedMs > MAX_FRAME_GAP_MS) return;
    prefetch?.budget.recordFrame(elapsedMs);
    const pace = this.lazyCode
      .getIfLoaded()
      ?.renderThrottlingFor(this.state, this.session, prefetch?.budget);
    const dueMs = (this.sinceTickMs += elapsedMs);
    if (pace && dueMs < pace.leastTickMs) return;
    this.sinceTickMs = 0;
    this.tick(dueMs, pace?.slowdown ?? 1);
  };

  private tick(elapsedMs: number, slowdown: number): void {
    const limits = {
      ...this.player.limits(),
      ...this.comparisons?.limits(),
    };
    const isSuspended = limits.isSuspended || this.isDrawingCut || this.state.page !== null;
    this.session.tick(elapsedMs, { ...limits, isSuspended, slowdown });
    this.comparisons?.tick(elapsedMs, slowdown);
    const isTiming = !this.isDrawingCut && this.player.tick(elapsedMs);
    this.linkRestore.applyWhenLoaded();
    this.replays.tick(elapsedMs);
    if (this.state.page === null) this.idle.tick(elapsedMs);
    if (inOpening(this.state) && isScriptOver(this.state)) this.opener.openingSeen = true;
    if (isTiming || this.awaitsWorker) this.loop.wake();
    this.sinceSaveMs += elapsedMs;
    // Saving writes the trace hash (a checksum of the run up to the playhead) into the URL. The
    // hash is known only once the worker has reached the playhead. So while paused, wait for the
    // worker before saving.
    const isDue = this.hasUnsavedChanges && (this.state.playing || this.session.isUpToDate);
    if (isDue || this.sinceSaveMs >= slowdown * SAVE_EVERY_MS) this.save();
  }

  /**
   * True while any worker has a request to answer. The frame loop must keep running then, because
   * the watchdog that detects a hung worker counts time in animation frames.
   */
  private get awaitsWorker(): boolean {
    const { session, comparisons, replays } = this;
    return [session, comparisons, replays.prefetch].some((part) => part?.isWaiting);
  }

  private get state(): State {
    return this.store.getState();
  }

  readonly save = (): void => {
    this.sinceSaveMs = 0;
    // The URL needs the run's trace hash, which is known only once the worker has caught up. If
    // playback is paused and the worker is still behind, save again later.
    this.hasUnsavedChanges = !this.state.playing && !this.session.isUpToDate;
    this.autosave.savePreferences(this.state, this.opener.openingSeen);
    this.ownRun.save();
  };
}

export const createApp = (ports: AppPorts): App => new Application(ports);
