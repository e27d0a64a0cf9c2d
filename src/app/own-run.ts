/**
 * Decides whether the run on screen is the user's own run or a visit.
 *
 * The user's own run is the one that they experiment with. A reload or a new tab returns to it. A
 * visit is a run that is shown temporarily, such as a lesson, a system or a received link.
 * `State.ownRunId` is null during a visit.
 *
 * Opening a visit leaves the user's own run intact. If the user changes the visit, the visit may be
 * adopted, which makes it their own run. The code in `saved-runs/` stores both kinds of run.
 */
import type { Autosave } from './autosave.ts';
import type { LazyCodeLoader } from './lazy-code-loader.ts';
import type { AppPorts } from './ports.ts';
import type { RunOwnership } from './roles.ts';
import type { SavedRunsDeps } from './saved-runs/saved-runs.ts';
import { inOpening } from './player/guided.ts';
import { canBeOwnRun } from './state/destinations.ts';
import type { State } from './state/state.ts';

interface Parts extends SavedRunsDeps {
  readonly ports: AppPorts;
  readonly autosave: Pick<Autosave, 'hasRun'>;
  readonly lazyCode: LazyCodeLoader;
}

/**
 * Returns true if the run on screen can be the user's own. A run is always a visit if it belongs to
 * a script or the code editor, or if the app is embedded.
 */
const canBeOwn = (state: State): boolean =>
  !state.guided && !state.codeEditor && !state.embedded && canBeOwnRun(state);

export class OwnRunTracker implements RunOwnership {
  /**
   * The app's state when the user's own run was last on screen. This includes what a share link
   * lacks, such as the undo stack.
   */
  lastShown: State | null = null;
  /** True once the user has changed a visit that cannot become their own run. */
  isVisitChanged = false;
  private readonly app: Parts;
  private lastId = 0;
  private isSwitching = false;

  constructor(app: Parts) {
    this.app = app;
    app.store.subscribe(() => {
      const state = app.store.getState();
      if (this.isSwitching || state.ownRunId === null) return;
      if (canBeOwn(state)) this.lastShown = state;
      else app.store.setState({ ownRunId: null });
    });
  }

  private get state(): State {
    return this.app.store.getState();
  }

  /** False if the user has never had a run of their own. */
  get exists(): boolean {
    return this.lastShown !== null || this.app.autosave.hasRun;
  }

  /** Returns a run id that no earlier run has. */
  newId(): number {
    return (this.lastId = Math.max(Date.now(), this.lastId + 1));
  }

  /**
   * Saves the current run, and then calls `load`, which must put another run on screen. The new run
   * becomes the user's own, with the id `id`. If `id` is null, or if `canBeOwn` rejects the new
   * run, it becomes a visit instead.
   */
  switchTo(id: number | null, load: () => void): void {
    const { store, lazyCode } = this.app;
    const { lastShown, state } = this;
    if (lastShown) lazyCode.whenLoaded((code) => code.savedRunsOf(this.app).saveLeft(lastShown));
    if (state.ownRunId === null) lazyCode.getIfLoaded()?.savedRunsOf(this.app).leaveVisit(state);
    this.isVisitChanged = false;
    this.isSwitching = true;
    try {
      load();
    } finally {
      this.isSwitching = false;
    }
    store.setState({ ownRunId: canBeOwn(this.state) ? id : null });
  }

  /** Makes the visit on screen the user's own run, provided that `canBeOwn` allows this. */
  adopt(): void {
    if (!this.isSwitching) this.app.receivedAddress.release();
    if (this.isSwitching || this.state.ownRunId !== null) return;
    this.isVisitChanged = !canBeOwn(this.state);
    if (this.isVisitChanged) return;
    const code = this.app.lazyCode.getIfLoaded();
    const own = code?.savedRunsOf(this.app).own;
    this.switchTo(this.newId(), () => undefined);
    const notice = { key: 'adopted', parameters: {}, action: 'bring-back' } as const;
    this.app.store.setState({
      sharedRun: null,
      ...(own && code.isWorthKeeping(own) && { notice }),
    });
  }

  save(): void {
    const { ports, opener } = this.app;
    const { state } = this;
    if (this.isSwitching || !opener.hasRun) return;
    const runs = ports.lazyCode.getIfLoaded()?.savedRunsOf(this.app);
    if (state.ownRunId === null) runs?.saveLeft(this.lastShown);
    // Do not save the introductory script, which has no URL.
    if (inOpening(state)) return;
    const fetchCode = () => void ports.lazyCode.load().catch(() => undefined);
    if (runs) runs.save();
    else if (ports.gates) ports.gates.background.whenOpen(fetchCode);
    // A figure's app has neither storage nor a URL, so it needs no code to save its run.
    else if (!ports.embedded) fetchCode();
  }
}
