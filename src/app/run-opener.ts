/**
 * Chooses the run to show at startup, and starts new runs: the opening (the introduction for new
 * users), the playground or a system. `open-link.ts` opens all existing runs.
 *
 * At startup, a run in the URL comes first. Otherwise a new user sees the opening, and a returning
 * user gets their saved run. A run is either the user's own or a visit, which is shown temporarily
 * and never replaces the user's own run.
 */
import type { Run } from '../engine/internal.ts';
import { UNFINISHED_LESSON_KEY, readStoredText } from './persistence/saved.ts';
import { canBeOwnRun } from './state/destinations.ts';
import { newRunWithStartTime } from './fresh.ts';
import { UNSHARED_RUN_STATE } from './run/initial.ts';
import { OPENING_SCENARIO, OPENING_SEED } from './run/first-run.ts';
import type { State } from './state/state.ts';
import type { LazyCode } from './lazy-code.ts';
import { inOpening } from './player/guided.ts';
import type { Autosave } from './autosave.ts';
import type { LazyCodeLoader } from './lazy-code-loader.ts';
import type { LinkNoticePresenter } from './link-restore.ts';
import type { OwnRunTracker } from './own-run.ts';
import type { AppPorts } from './ports.ts';
import type { ReplayController } from './replays.ts';
import type { RunStarter } from './roles.ts';
import type { LinkOpenerDeps } from './open-link.ts';

interface Parts extends LinkOpenerDeps {
  readonly ports: AppPorts;
  readonly autosave: Autosave;
  readonly lazyCode: LazyCodeLoader;
  readonly ownRun: OwnRunTracker;
  readonly replays: ReplayController;
  readonly linkRestore: LinkNoticePresenter;
  readonly prefersReducedMotion: boolean;
}

export class RunOpener implements RunStarter {
  private readonly app: Parts;
  openingSeen: boolean;
  /** True once a run has been chosen, from saved state, a share link or a user action. */
  hasRun = false;

  constructor(app: Parts) {
    this.app = app;
    this.openingSeen = app.autosave.saved.openingSeen;
  }

  private get state(): State {
    return this.app.store.getState();
  }

  openFirstRun(): void {
    const { address, storage } = this.app.ports;
    const fragment = address.read();
    const ownRunId = address.readOwnRunId?.();
    const nothingSaved = ownRunId === undefined && (!this.openingSeen || !this.app.ownRun.exists);
    if (fragment === '' && nothingSaved && !readStoredText(storage, UNFINISHED_LESSON_KEY))
      this.begin(null);
    else {
      // Show a loading state until the code that decodes saved and shared runs has downloaded.
      this.app.store.setState({ seekStatus: 'blank' });
      this.app.lazyCode.whenLoaded(
        (code) => this.begin(code, fragment, ownRunId),
        () => this.begin(null),
      );
    }
  }

  private begin(code: LazyCode | null, fragment = '', ownRunId?: number | null): void {
    // On a slow connection, the user may already have begun a run while the lazy-loaded code was downloading.
    if (this.hasRun) return;
    const { ports, autosave, linkRestore, receivedAddress, store } = this.app;
    const { panel = null, playground, embedded, languages = [] } = ports;
    if (receivedAddress.keepDuring(() => code?.openHistoryEntry(this.app, fragment, ownRunId))) {
      if (embedded || autosave.isFirstVisit) linkRestore.applyLanguage(embedded ? [] : languages);
      this.openingSeen = true;
      if (ports.reloaded === true) linkRestore.markRestored();
    } else if (!playground && !this.openingSeen && !embedded && !panel) {
      const { notice } = this.state;
      this.playOpening(OPENING_SEED);
      // Starting the opening clears all notices, so restore any notice about an invalid share link.
      store.setState({ notice });
    } else if (playground || !code?.reopenLastSavedRun(this.app)) {
      // Start free play. A URL that asks for the playground must not replace a saved run that the
      // user has changed. If there is such a run, open the playground as a visit (a temporary run).
      const stored = code?.savedRunsOf(this.app).own;
      const isVisit = code ? stored && code.isWorthKeeping(stored) : autosave.hasRun;
      this.freePlay(playground ?? undefined, {}, isVisit ? null : undefined);
    }
    if (panel) store.setState({ panel });
    else if (fragment === '' && !playground && this.state.ownRunId !== null) {
      code?.offerUnfinishedLesson(this.app);
      if (!embedded) ports.onPlainAddress?.();
    }
  }

  /**
   * Shows the user's own run at the time where they left it, or starts a new run if they have none.
   */
  showOwn(): void {
    if (!this.app.ownRun.exists) return this.freePlay();
    this.app.lazyCode.whenLoaded((code) => code.returnToOwnRun(this.app) || this.freePlay());
  }

  /**
   * Returns the `branches` option for loading the run with `ownRunId` `id`. If that run is already
   * on screen, the result is undefined, which keeps its branches. Any other run starts with no
   * branches.
   */
  branchesFor(id: number | null): State['branches'] | undefined {
    return id !== null && id === this.state.ownRunId ? undefined : [];
  }

  /**
   * Stops the script, drops queued changes and closes the panels of the current run. Call before
   * another run replaces it.
   */
  clearStage(): void {
    const { store, replays, prefersReducedMotion: reducedMotion } = this.app;
    this.leaveScript();
    replays.reset();
    // Reset `reducedMotion` to the user's preference, because the step-by-step version of the
    // opening script turns it on.
    store.setState({ reducedMotion, panel: null, sharedRun: null, codeEditor: null });
  }

  /**
   * Starts a new run of `scenario`. The run becomes the user's own, with the id `id`. It becomes a
   * visit instead if `id` is null, or if runs of this scenario can never be the user's own.
   */
  freePlay(
    scenario = OPENING_SCENARIO,
    carried: Partial<Run> = {},
    id: number | null = this.app.ownRun.newId(),
  ): void {
    const { store, replays, ownRun, ports } = this.app;
    const fresh = newRunWithStartTime(scenario, ports.tabStorage);
    const run = { ...fresh.run, ...carried };
    const branches = this.branchesFor(canBeOwnRun({ run, lock: 'none' }) ? id : null);
    const options = { savesBranch: !inOpening(this.state), hidesMetrics: fresh.blank, branches };
    this.openingSeen = true;
    ownRun.switchTo(id, () => {
      this.clearStage();
      this.app.linkRestore.reset();
      store.setState({ playing: true, inspectedHost: null });
      replays.replaceRun('run', { run, savedTunableSettings: [] }, fresh.at, options);
    });
    this.app.save();
  }

  openScenario(scenario?: string, carried?: Partial<Run>, id?: null): void {
    this.app.actions.pushHistoryEntry();
    this.app.store.setState({ notice: null });
    this.freePlay(scenario, carried, id);
  }

  startOpening(reducedMotion: boolean): void {
    this.app.store.setState({ reducedMotion });
    this.app.replays.reset();
    this.playOpening(OPENING_SEED);
  }

  playOpening(seed: number): void {
    const script = this.app.ports.openingScript?.(seed);
    if (!script) return this.showOwn();
    this.app.player.play({ ...script, onEnd: () => this.showOwn() });
    this.app.store.setState({
      panel: null,
      notice: null,
      sharedRun: null,
      codeEditor: null,
      ...UNSHARED_RUN_STATE,
    });
  }

  leaveScript(): void {
    this.app.player.stop();
    this.app.store.setState(UNSHARED_RUN_STATE);
  }
}
