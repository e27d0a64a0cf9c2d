/** Actions that replay or compare the run on screen. */
import { protocolSourceOf } from '../../engine/internal.ts';
import type { Actions } from '../state/state.ts';
import { inLesson } from '../player/guided.ts';
import { writeTrafficLevel } from '../persistence/saved.ts';
import { isPlayground } from '../state/destinations.ts';
import type { ComparisonRuns } from '../compare/comparison-runs.ts';
import type { LazyCodeLoader } from '../lazy-code-loader.ts';
import type { LinkNoticePresenter } from '../link-restore.ts';
import type { OwnRunTracker } from '../own-run.ts';
import type { AppPorts } from '../ports.ts';
import type { ReplayController } from '../replays.ts';
import type { RunOpener } from '../run-opener.ts';
import type { RunSession } from '../run/session.ts';
import type { App } from '../state/app.ts';

interface Parts extends App {
  readonly session: RunSession;
  readonly ports: Pick<AppPorts, 'openChannel' | 'tabStorage'>;
  readonly lazyCode: LazyCodeLoader;
  readonly opener: RunOpener;
  readonly ownRun: OwnRunTracker;
  readonly replays: ReplayController;
  readonly linkRestore: LinkNoticePresenter;
  comparisons: ComparisonRuns | null;
}

export function createRunActions(app: Parts) {
  const { store, session, opener, replays, linkRestore, lazyCode, ports } = app;
  return {
    setMode: (mode) => replays.setMode(mode),
    setFocus: (shown) => session.setFocus(shown),
    changeSettings: (changes, mode) => replays.changeSettings(changes, mode),
    restoreStandardCp: () => replays.restoreStandardCp(),
    compare: (wanted) =>
      lazyCode.whenLoaded(({ ComparisonRuns, isRunnable }) => {
        app.comparisons ??= new ComparisonRuns({
          mainApp: app,
          session,
          openChannel: ports.openChannel,
          isRunnable,
        });
        app.comparisons.show(wanted);
      }),
    cancelLoad: () => {
      linkRestore.reset();
      replays.reset();
      const isVisit = store.getState().ownRunId === null;
      replays.cancelLoad(() => (isVisit ? opener.showOwn() : opener.freePlay()));
    },
    restart: () => replays.restart(),
    afterActions: (then) => replays.enqueue(then),
    setScenarioField: (path, value) => replays.changeSettings([{ path, value }], undefined, false),
    setTraffic: (level) => {
      if (isPlayground(store.getState().run)) writeTrafficLevel(ports.tabStorage, level);
      replays.whenCodeLoads(({ changeTraffic }) => changeTraffic(app, level));
    },
    reseed: () => replays.reseed(),
    showRun: (run, at) =>
      replays.replaceRun('run', { run, savedTunableSettings: [] }, at, {
        savesBranch: false,
      }),
    openRun: (run, at) => {
      const { page, ownRunId, guided } = store.getState();
      if (page !== null || ownRunId !== null) app.actions.pushHistoryEntry();
      app.ownRun.switchTo(null, () => {
        if (page !== null) store.setState({ panel: null });
        // A page is a view that covers the map, and a lesson may be paused behind it. Stop that
        // lesson, or it would resume when the page closes and replace the new run.
        if (page !== null && inLesson({ guided })) opener.leaveScript();
        if (protocolSourceOf(run) === undefined) store.setState({ codeEditor: null });
        const branches = ownRunId === null ? undefined : [];
        replays.replaceRun('run', { run, savedTunableSettings: [] }, at, { branches });
      });
    },
  } satisfies Partial<Actions>;
}
