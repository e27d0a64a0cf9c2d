import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { ENGINE_REVISION } from '../engine/index.ts';
import type { InterventionRefusal, Run } from '../engine/index.ts';
import type { LinkContent } from '../formats/link/link.ts';
import { InterventionController } from './interventions.ts';
import type { App } from './state/app.ts';
import { LinkRestore } from './link-restore.ts';
import { preferenceActions } from './preferences.ts';
import type { OpenResult } from './persistence/documents.ts';
import { firstState, freshStart } from './fresh.ts';
import { withLockGuard } from './guarded.ts';
import { followPage } from './routes/follow-page.ts';
import { wantsWholeRun } from './follow-window.ts';
import { IdlePause } from './idle-pause.ts';
import { freshCheckpoint, UNSHARED_RUN_STATE } from './run/initial.ts';
import { Autosave } from './autosave.ts';
import type { ComparisonRuns } from './compare/comparison-runs.ts';
import { FeatureLoader } from './feature-loader.ts';
import { leaveMoment, stepBy } from './run/moments.ts';
import { isHopByHop } from './run/watched.ts';
import { OPENING_SCENARIO, OPENING_SEED } from './run/first-run.ts';
import { GAP_MS } from './run/pacing.ts';
import type { AppPorts } from './ports.ts';
import { playgroundOpener } from './playground.ts';
import { Replays } from './replays.ts';
import { RunSession } from './run/session.ts';
import type { ShareLinkOptions, ShareLinkResult, Actions, State, Switched } from './state/state.ts';
import { lazyTimeline } from './lazy-timeline.ts';
import { chooseTraffic } from './traffic-choice.ts';
import type { LazyFeatures } from './lazy-features.ts';
import { Player } from './player/player.ts';
import {
  inOpening,
  isScriptOver,
  currentLessonPlace,
  isInputLocked,
  lessonPlaceholder,
} from './player/guided.ts';
import { hasPanel } from './state/panels.ts';

const SAVE_EVERY_MS = 3000;
const IN_ADDRESS = ['run', 'comparedRuns', 'playing'] as const;

class Application implements App {
  readonly store: StoreApi<State>;
  readonly actions: Actions;
  readonly player: Player;
  readonly storage: App['storage'];
  readonly work: App['work'];
  private readonly ports: AppPorts;
  private readonly session: RunSession;
  private readonly replays: Replays;
  private readonly interventions: InterventionController;
  private readonly idle: IdlePause;
  private openingSeen: boolean;
  /** The OS's reduced-motion preference. The opening may temporarily override it in the store. */
  private reducedMotion: boolean;
  private isDrawingCut = false;
  /** True once a run has been chosen, from saved state, a share link or a user action. */
  private hasRun = false;
  private sinceSaveMs = 0;
  /** True if the run or play state has changed since the last save. */
  private hasUnsavedChanges = false;
  private readonly linkRestore: LinkRestore;
  private readonly features: FeatureLoader;
  private stopFrames: (() => void) | null = null;
  private comparisons: ComparisonRuns | null = null;
  private readonly autosave: Autosave;

  constructor(ports: AppPorts) {
    const autosave = new Autosave(ports);
    const { saved } = autosave;
    this.ports = ports;
    this.storage = autosave.storage;
    this.work = autosave.work;
    this.openingSeen = saved.openingSeen;
    this.reducedMotion = ports.reducedMotion;
    this.autosave = autosave;
    this.store = createStore<State>(() => firstState(autosave, ports));
    followPage(this.store);
    const reports = {
      onRefusal: (refusal: InterventionRefusal): void => this.interventions.onRefused(refusal),
      onIntervened: (): void => this.interventions.onApplied(),
      onLoad: (): void => {
        this.hasRun = true;
        this.interventions.reset();
      },
      onFallback: (): void => {
        this.linkRestore.reset();
        this.leaveScript();
      },
    };
    this.session = new RunSession(this.store, ports.openChannel, reports, freshCheckpoint());
    // Restore the playback speed only on a reload; a new visit starts with automatic speed.
    if (ports.reloaded === true && saved.speed) this.session.setSpeed(saved.speed);
    this.features = new FeatureLoader(ports.lazyFeatures, () =>
      this.session.showNotice({ key: 'notFetched', parameters: {} }),
    );
    this.linkRestore = new LinkRestore(this.store, this.session, this.features.getIfLoaded);
    this.player = new Player(this, this.session, () => this.replays.mustQueue);
    this.replays = new Replays({
      store: this.store,
      session: this.session,
      player: this.player,
      restartOpening: (seed) => this.playOpening(seed),
      comparisons: () => this.comparisons,
      withFeatures: (then) => this.features.whenLoaded(then),
      prefetch: () =>
        this.features.getIfLoaded()?.createPrefetcher(this.store, this.session, ports),
      save: this.save,
    });
    this.interventions = new InterventionController({
      store: this.store,
      session: this.session,
      player: this.player,
      replays: this.replays,
      comparisons: () => this.comparisons,
    });
    this.idle = new IdlePause(this.store);
    this.actions = withLockGuard(
      this.idle.watch(this.makeActions()),
      () => this.state.lock !== 'none' || isInputLocked(this.state),
      () => this.session.showNotice({ key: 'locked', parameters: {} }),
    );
    this.store.subscribe((now, before) => {
      if (now.panel !== before.panel || isHopByHop(now) !== isHopByHop(before))
        this.session.setSubscriptions(now);
      // A reload restores the state from the URL, so request an immediate save when a field kept in the URL changes.
      if (IN_ADDRESS.some((field) => now[field] !== before[field])) this.hasUnsavedChanges = true;
      if (currentLessonPlace(now) !== currentLessonPlace(before)) this.hasUnsavedChanges = true;
      const showWholeRun = wantsWholeRun(now, before);
      if (showWholeRun !== now.showWholeRun) this.patch({ showWholeRun });
    });
  }

  readonly frame: App['frame'] = () => this.session.frame;
  readonly onFrame: App['onFrame'] = (listener) => this.session.onFrame(listener);
  readonly comparedApps: App['comparedApps'] = () => this.comparisons?.apps ?? [];

  readonly start = (): void => {
    const fragment = this.ports.address.read();
    const nothingSaved = !this.openingSeen || this.autosave.saved.fragment === null;
    if (fragment === '' && nothingSaved) this.begin(null, '');
    else {
      // Show a loading state until the code that decodes saved and shared runs has downloaded.
      this.patch({ seekStatus: 'blank' });
      this.features.whenLoaded(
        (features) => this.begin(features, fragment),
        () => this.begin(null, ''),
      );
    }
    this.stopFrames ??= this.ports.everyFrame(this.tick);
  };

  private begin(features: LazyFeatures | null, fragment: string): void {
    // On a slow connection, the user may already have begun a run while the lazy-loaded features were downloading.
    if (this.hasRun) return;
    const { panel = null, playground, embedded, languages = [] } = this.ports;
    if (features && fragment !== '' && this.openSharedLink(features, fragment)) {
      if (embedded || this.autosave.isNew)
        this.linkRestore.applyLanguage(embedded ? [] : languages);
      this.openingSeen = true;
      if (this.ports.reloaded === true) this.linkRestore.markRestored();
    } else if (playground) this.freePlay(playground);
    else if (!this.openingSeen && !embedded && !panel) {
      const { notice } = this.state;
      this.playOpening(OPENING_SEED);
      // Starting the opening clears all notices, so restore any notice about an invalid share link.
      this.patch({ notice });
    } else {
      const left = features && this.autosave.lastSession(features);
      if (left) {
        this.openLinkValue(left);
        this.linkRestore.markRestored();
      } else this.freePlay();
    }
    if (panel) this.patch({ panel });
  }

  readonly stop = (): void => {
    this.stopFrames?.();
    this.stopFrames = null;
    this.save();
    this.session.close();
    this.comparisons?.close();
    this.replays.close();
  };

  private readonly tick = (elapsedMs: number): void => {
    // Skip this tick if the browser needs time to paint a newly selected run, or if the tab was hidden or stalled.
    if (this.replays.prefetch?.yieldsToPaint() || elapsedMs > GAP_MS) return;
    const limits = {
      ...this.player.limits(),
      ...this.comparisons?.limits(),
    };
    const isSuspended = limits.isSuspended || this.isDrawingCut || this.state.page !== null;
    this.session.tick(elapsedMs, { ...limits, isSuspended });
    this.comparisons?.tick(elapsedMs);
    if (!this.isDrawingCut) this.player.tick(elapsedMs);
    this.linkRestore.check();
    this.replays.tick(elapsedMs);
    if (this.state.page === null) this.idle.tick(elapsedMs);
    if (inOpening(this.state) && isScriptOver(this.state)) this.openingSeen = true;
    this.sinceSaveMs += elapsedMs;
    // When paused, delay saving until the run's trace hash is known, because the URL includes it.
    const isDue = this.hasUnsavedChanges && (this.state.playing || this.session.isUpToDate);
    if (isDue || this.sinceSaveMs >= SAVE_EVERY_MS) this.save();
  };

  private get state(): State {
    return this.store.getState();
  }

  private patch(state: Partial<State>): void {
    this.store.setState(state);
  }

  private setPreferences(state: Partial<State>): void {
    this.patch(state);
    this.save();
  }

  readonly save = (): void => {
    this.sinceSaveMs = 0;
    // If paused, save again once the worker catches up, because only then is the URL's trace hash known.
    this.hasUnsavedChanges = !this.state.playing && !this.session.isUpToDate;
    const fragmentOf = (features: LazyFeatures): string =>
      this.createShareLink(features, {}).fragment;
    this.autosave.save(this.state, this.openingSeen, inOpening(this.state) ? null : fragmentOf);
  };

  private createShareLink(
    features: LazyFeatures | null,
    choice: ShareLinkOptions,
  ): ShareLinkResult {
    const { playhead, traceHash } = this.session;
    return (
      features?.offerOf(this.state, playhead, traceHash, choice) ?? {
        fragment: '',
        omittedBranchCount: 0,
      }
    );
  }

  private openSharedLink(features: LazyFeatures, fragment: string): boolean {
    const isNews = this.autosave.isUnvisited(fragment);
    const isOpen = this.open(features.openFragment(fragment));
    if (isOpen && isNews) this.linkRestore.markShared();
    return isOpen;
  }

  private open(opened: OpenResult): boolean {
    if (!opened.ok) {
      this.patch({ notice: opened.notice });
      return false;
    }
    this.patch({ notice: null });
    this.openLinkValue(opened.link);
    return true;
  }

  /** Opens a run from a file and starts playing it. */
  private openAndPlay(opened: OpenResult): void {
    if (this.open(opened)) this.patch({ playing: true });
    if (opened.ok && opened.warning) this.patch({ notice: opened.warning });
  }

  private openLinkValue(link: LinkContent): void {
    const savesBranch = !inOpening(this.state);
    this.leaveScript();
    this.restoreMotion();
    this.replays.reset();
    const { title, lock, lesson } = link;
    this.patch({ playing: false, panel: null, title, lock, sharedRun: null });
    if (lesson && hasPanel('learn')) this.player.play(lessonPlaceholder(lesson));
    // Use the current engine revision, even if another revision created the share link.
    const run = { ...link.run, engineRevision: ENGINE_REVISION };
    this.linkRestore.expect(link, run);
    this.replays.replaceRun('run', { run, savedTunableSettings: [] }, link.playhead, {
      savesBranch,
      hidesMetrics: true,
    });
    this.actions.compare(link.compare.map((run) => ({ run, savedTunableSettings: [] })));
    if (link.branches.length > 0)
      this.features.whenLoaded(({ withLinkBranches }) =>
        this.session.setBranches(withLinkBranches(this.state.branches, link.branches)),
      );
  }

  private freePlay(scenario = OPENING_SCENARIO, carried: Partial<Run> = {}): void {
    const savesBranch = !inOpening(this.state);
    this.openingSeen = true;
    this.leaveScript();
    this.restoreMotion();
    this.replays.reset();
    this.linkRestore.reset();
    this.patch({ playing: true, panel: null, inspectedHost: null, sharedRun: null });
    const { run, at, blank: hidesMetrics } = freshStart(scenario, this.ports.tabStorage);
    this.replays.replaceRun('run', { run: { ...run, ...carried }, savedTunableSettings: [] }, at, {
      savesBranch,
      hidesMetrics,
    });
    this.save();
  }

  private readonly openScenario = (scenario: string, carried?: Partial<Run>): void => {
    this.autosave.pushHistoryEntry();
    this.patch({ notice: null });
    this.freePlay(scenario, carried);
  };

  /** Resets `reducedMotion` to the system's preference, after the step-by-step opening has forced it on. */
  private restoreMotion(): void {
    this.patch({ reducedMotion: this.reducedMotion });
  }

  private startOpening(reducedMotion: boolean): void {
    this.patch({ reducedMotion });
    this.replays.reset();
    this.playOpening(OPENING_SEED);
  }

  private playOpening(seed: number): void {
    const script = this.ports.openingScript?.(seed);
    if (!script) return this.freePlay();
    this.player.play({ ...script, onEnd: () => this.freePlay() });
    this.patch({ panel: null, notice: null, sharedRun: null, ...UNSHARED_RUN_STATE });
  }

  private leaveScript(): void {
    this.player.stop();
    this.patch(UNSHARED_RUN_STATE);
  }

  private compare({ ComparisonRuns, isRunnable }: LazyFeatures, wanted: readonly Switched[]): void {
    this.comparisons ??= new ComparisonRuns({
      mainApp: this,
      openChannel: this.ports.openChannel,
      playhead: () => this.session.playhead,
      adoptInterventions: (interventions, playhead) => this.session.adopt(interventions, playhead),
      isRunnable,
    });
    this.comparisons.show(wanted);
  }

  private makeActions(): Actions {
    return {
      ...this.interventions.actions,
      ...preferenceActions({
        setPreferences: (choice) => this.setPreferences(choice),
        onTextChanged: () => this.player.restartIfUntouched(),
        setReducedMotion: (reducedMotion) => {
          this.reducedMotion = reducedMotion;
          this.patch({ reducedMotion });
        },
      }),
      setMode: (mode) => this.replays.setMode(mode),
      setFocus: (shown) => this.session.setFocus(shown),
      changeSettings: (changes, mode) => this.replays.changeSettings(changes, mode),
      compare: (systems) => this.features.whenLoaded((features) => this.compare(features, systems)),
      cancelLoad: () => {
        this.linkRestore.reset();
        this.replays.reset();
        this.replays.cancelLoad(() => this.freePlay());
      },
      restart: () => this.replays.restart(),
      openScenario: (scenario) =>
        typeof scenario === 'string'
          ? this.openScenario(scenario)
          : this.openScenario(scenario.name, { scenario, settings: [] }),
      // Wait for the lazy-loaded URL encoder, which is needed to save the current run in the browser history.
      openPlayground: (map) =>
        this.features.whenLoaded(playgroundOpener(this, this.openScenario, map)),
      afterActions: (then) => this.replays.enqueue(then),
      pushHistoryEntry: () => this.autosave.pushHistoryEntry(),
      setScenarioField: (path, value) =>
        this.replays.changeSettings([{ path, value }], undefined, false),
      setTraffic: (level) =>
        chooseTraffic(level, this.state.run, this.replays, this.ports.tabStorage),
      play: (playing) => {
        // If the opening has rewound to show a violation, Play first returns to the time before the rewind.
        const resumesOpening = playing && inOpening(this.state);
        if (!resumesOpening || !leaveMoment(this.store, this.session)) this.patch({ playing });
      },
      step: (direction) => {
        if (!inOpening(this.state)) stepBy(this.store, this.session, direction);
      },
      seekAndPause: (time) => this.session.seekAndPause(time),
      requestTimeline: lazyTimeline(this.store, this.session, this.replays),
      leaveViolationMoment: () => leaveMoment(this.store, this.session),
      inspect: (inspectedHost) => this.patch({ panel: 'inspector', inspectedHost }),
      setSpeed: (factor) => this.session.setSpeed(factor),
      suspendPlayback: (drawing) => void (this.isDrawingCut = drawing),
      proceed: () => this.player.next(),
      skipOpening: () => this.freePlay(),
      startOpening: () => this.startOpening(this.reducedMotion),
      startOpeningHopByHop: () => this.startOpening(true),
      reseed: () => this.replays.reseed(),
      openPanel: (panel, operations) => {
        const show = (): void =>
          this.patch({ panel, listedOperationIds: operations ?? [], requestFilter: null });
        // Dismiss a notice about an intervention, since it would cover the panel. The toolbar still offers Undo.
        if (panel !== null && this.state.notice?.intervention) this.patch({ notice: null });
        if (panel === 'share') this.features.whenLoaded(show);
        else show();
      },
      openRequests: (requestFilter) =>
        this.patch({ panel: 'operations', requestFilter, notice: null }),
      setShowWholeRun: (showWholeRun) => this.patch({ showWholeRun }),
      reportPanelLoadFailure: () =>
        this.patch({ panel: null, notice: { key: 'notFetched', parameters: {} } }),
      openLink: (fragment, story, panel) =>
        this.features.whenLoaded((features) => {
          const opened = features.openFragment(fragment);
          if (story === undefined || !opened.ok) this.openSharedLink(features, fragment);
          else {
            this.openLinkValue({ ...opened.link, playing: true });
            this.patch({ notice: { key: 'told', parameters: { story } }, panel: panel ?? null });
          }
        }),
      showRun: (run, at) =>
        this.replays.replaceRun('run', { run, savedTunableSettings: [] }, at, {
          savesBranch: false,
        }),
      openRun: (run, at) => {
        if (this.state.page !== null) this.patch({ panel: null });
        this.replays.replaceRun('run', { run, savedTunableSettings: [] }, at);
      },
      openFile: (text) =>
        this.features.whenLoaded(({ openText }) => this.openAndPlay(openText(text))),
      openTextFile: async (file) => {
        const features = await this.features.fetch();
        if (features) this.openAndPlay(await features.openAndSave(file, this.work));
      },
      link: (choice) => this.createShareLink(this.features.getIfLoaded(), choice),
      dismissSharedBanner: (play) => this.linkRestore.dismissSharedBanner(play),
      unlock: () => this.setPreferences({ lock: 'none', notice: null }),
      dismissNotice: () => this.patch({ notice: null }),
    };
  }
}

export const createApp = (ports: AppPorts): App => new Application(ports);
