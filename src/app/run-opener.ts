/** Puts another run on screen: the opening, the playground, or one from a link, a file or the last visit. */
import { ENGINE_REVISION } from '../engine/index.ts';
import type { Run } from '../engine/index.ts';
import { protocolSourcesIn } from '../engine/internal.ts';
import type { LinkContent } from '../formats/link/link.ts';
import type { OpenResult } from './persistence/documents.ts';
import { freshStart } from './fresh.ts';
import { openOrHoldCode } from './run/held-code.ts';
import { UNSHARED_RUN_STATE } from './run/initial.ts';
import { OPENING_SCENARIO, OPENING_SEED } from './run/first-run.ts';
import type { State } from './state/state.ts';
import type { LazyCode } from './lazy-code.ts';
import { inOpening, lessonPlaceholder } from './player/guided.ts';
import { hasPanel } from './state/panels.ts';
import type { AppParts } from './parts.ts';

export class RunOpener {
  private readonly app: AppParts;
  openingSeen: boolean;
  /** True once a run has been chosen, from saved state, a share link or a user action. */
  hasRun = false;

  constructor(app: AppParts) {
    this.app = app;
    this.openingSeen = app.autosave.saved.openingSeen;
  }

  private get state(): State {
    return this.app.store.getState();
  }

  openFirstRun(): void {
    const fragment = this.app.ports.address.read();
    const nothingSaved = !this.openingSeen || this.app.autosave.saved.fragment === null;
    if (fragment === '' && nothingSaved) this.begin(null, '');
    else {
      // Show a loading state until the code that decodes saved and shared runs has downloaded.
      this.app.store.setState({ seekStatus: 'blank' });
      this.app.lazyCode.whenLoaded(
        (code) => this.begin(code, fragment),
        () => this.begin(null, ''),
      );
    }
  }

  private begin(code: LazyCode | null, fragment: string): void {
    // On a slow connection, the user may already have begun a run while the lazy-loaded code was downloading.
    if (this.hasRun) return;
    const { panel = null, playground, embedded, languages = [] } = this.app.ports;
    if (code && fragment !== '' && this.openSharedLink(code, fragment)) {
      if (embedded || this.app.autosave.isFirstVisit)
        this.app.linkRestore.applyLanguage(embedded ? [] : languages);
      this.openingSeen = true;
      if (this.app.ports.reloaded === true) this.app.linkRestore.markRestored();
    } else if (playground) this.freePlay(playground);
    else if (!this.openingSeen && !embedded && !panel) {
      const { notice } = this.state;
      this.playOpening(OPENING_SEED);
      // Starting the opening clears all notices, so restore any notice about an invalid share link.
      this.app.store.setState({ notice });
    } else {
      const left = code && this.app.autosave.lastSession(code);
      if (left) {
        this.openLinkValue(left);
        this.app.linkRestore.markRestored();
      } else this.freePlay();
    }
    if (panel) this.app.store.setState({ panel });
  }

  openSharedLink(code: LazyCode, fragment: string): boolean {
    const isNews = this.app.autosave.isUnvisited(fragment);
    const isOpen = this.open(code.openFragment(fragment));
    if (isOpen && isNews) this.app.linkRestore.markShared();
    return isOpen;
  }

  private open(opened: OpenResult): boolean {
    if (!opened.ok) {
      this.app.store.setState({ notice: opened.notice });
      return false;
    }
    this.app.store.setState({ notice: null });
    this.openLinkValue(opened.link);
    return true;
  }

  /** Opens a run from a file and starts playing it. */
  openAndPlay(opened: OpenResult): void {
    if (!this.open(opened) || this.state.notice?.heldCode) return;
    this.app.store.setState({ playing: true });
    if (opened.ok && opened.warning) this.app.store.setState({ notice: opened.warning });
  }

  /** A link that holds code opens only on a press. */
  openLinkValue(link: LinkContent): void {
    if (!this.hasRun && protocolSourcesIn(link).length > 0) this.freePlay();
    openOrHoldCode(this.app, link, () => this.showLink(link));
  }

  private showLink(link: LinkContent): void {
    const savesBranch = !inOpening(this.state);
    this.leaveScript();
    this.restoreMotion();
    this.app.replays.reset();
    const { title, lock, lesson } = link;
    this.app.store.setState({
      playing: false,
      panel: null,
      title,
      lock,
      sharedRun: null,
      codeEditor: null,
    });
    if (lesson && hasPanel('learn')) this.app.player.play(lessonPlaceholder(lesson));
    // Use the current engine revision, even if another revision created the share link.
    const run = { ...link.run, engineRevision: ENGINE_REVISION };
    this.app.linkRestore.setPending(link, run);
    this.app.replays.replaceRun('run', { run, savedTunableSettings: [] }, link.playhead, {
      savesBranch,
      hidesMetrics: true,
    });
    this.app.actions.compare(link.comparedRuns.map((run) => ({ run, savedTunableSettings: [] })));
    if (link.branches.length > 0)
      this.app.lazyCode.whenLoaded(({ withLinkBranches }) =>
        this.app.session.setBranches(withLinkBranches(this.state.branches, link.branches)),
      );
  }

  freePlay(scenario = OPENING_SCENARIO, carried: Partial<Run> = {}): void {
    const savesBranch = !inOpening(this.state);
    this.openingSeen = true;
    this.leaveScript();
    this.restoreMotion();
    this.app.replays.reset();
    this.app.linkRestore.reset();
    this.app.store.setState({
      playing: true,
      panel: null,
      inspectedHost: null,
      sharedRun: null,
      codeEditor: null,
    });
    const { run, at, blank: hidesMetrics } = freshStart(scenario, this.app.ports.tabStorage);
    this.app.replays.replaceRun(
      'run',
      { run: { ...run, ...carried }, savedTunableSettings: [] },
      at,
      {
        savesBranch,
        hidesMetrics,
      },
    );
    this.app.save();
  }

  readonly openScenario = (scenario: string, carried?: Partial<Run>): void => {
    this.app.autosave.pushHistoryEntry();
    this.app.store.setState({ notice: null });
    this.freePlay(scenario, carried);
  };

  /** Resets `reducedMotion` to the system's preference, after the step-by-step opening has forced it on. */
  private restoreMotion(): void {
    this.app.store.setState({ reducedMotion: this.app.prefersReducedMotion });
  }

  startOpening(reducedMotion: boolean): void {
    this.app.store.setState({ reducedMotion });
    this.app.replays.reset();
    this.playOpening(OPENING_SEED);
  }

  playOpening(seed: number): void {
    const script = this.app.ports.openingScript?.(seed);
    if (!script) return this.freePlay();
    this.app.player.play({ ...script, onEnd: () => this.freePlay() });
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
