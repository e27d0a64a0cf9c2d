/** Actions that open another run, or create a share link for the current run. */
import { protocolSourcesIn } from '../../engine/internal.ts';
import type { ShareLinkOptions, ShareLinkResult, Actions } from '../state/state.ts';
import type { LazyCodeLoader } from '../lazy-code-loader.ts';
import type { RunOpener } from '../run-opener.ts';
import { inOpening } from '../player/guided.ts';
import type { LinkOpenerDeps } from '../open-link.ts';

interface Parts extends LinkOpenerDeps {
  readonly lazyCode: LazyCodeLoader;
  readonly opener: RunOpener;
  readonly prefersReducedMotion: boolean;
}

function createShareLink(
  { store, session, lazyCode }: Parts,
  options: ShareLinkOptions,
): ShareLinkResult {
  const { playhead, traceHash } = session;
  const link = lazyCode
    .getIfLoaded()
    ?.buildShareLink(store.getState(), playhead, traceHash, options);
  return link ?? { fragment: '', omittedBranchCount: 0 };
}

export function createOpenAndShareActions(app: Parts) {
  const { store, opener, ownRun, lazyCode, ports } = app;
  return {
    openScenario: (scenario) => {
      if (typeof scenario === 'string') opener.openScenario(scenario);
      // If the scenario contains a user's protocol code, open it as a file, so that the user is
      // asked before the code runs. The user may not have seen that code, since the topology editor
      // does not show it.
      else if (protocolSourcesIn(scenario).length > 0)
        app.actions.openFile(JSON.stringify(scenario));
      else opener.openScenario(scenario.name, { scenario, settings: [] });
    },
    openPlayground: (map) => {
      const { panel } = store.getState();
      lazyCode.whenLoaded((code) => code.openPlayground(app, map, panel));
    },
    pushHistoryEntry: (kind) => {
      const state = store.getState();
      const place = ports.address.readPlace?.();
      ports.address.pushEntry?.();
      app.receivedAddress.release();
      if (kind === 'step') return;
      // Save the current screen as `origin`. The app returns to that screen when the user closes
      // the page or run that opens next.
      const { page, panel, origin, ownRunId } = state;
      const fragment = ownRunId === null && !inOpening(state) ? ports.address.read() : '';
      const outer = origin && { ...origin, outer: null };
      store.setState({ origin: { page, panel, place, fragment, outer } });
    },
    beginVisit: (map) => opener.openScenario(map, {}, null),
    adoptRun: () => {
      app.player.stop();
      ownRun.adopt();
    },
    bringBackRun: () => lazyCode.whenLoaded((code) => code.reopenReplacedRun(app)),
    openRunItem: (item) => lazyCode.whenLoaded((code) => code.openRunItem(app, item)),
    openEntry: (fragment, ownRunId) =>
      lazyCode.whenLoaded((code) => {
        const isOpen = code.openHistoryEntry(app, fragment, ownRunId);
        if (!isOpen && fragment === '') opener.showOwn();
      }),
    skipOpening: () => opener.showOwn(),
    startOpening: () => opener.startOpening(app.prefersReducedMotion),
    startOpeningHopByHop: () => opener.startOpening(true),
    openLink: (...args) => lazyCode.whenLoaded((code) => code.openLink(app, ...args)),
    openFile: (text) =>
      lazyCode.whenLoaded((code) => code.playOpenedFile(app, code.parseRunFileText(text))),
    openTextFile: async (file) => {
      const code = await lazyCode.fetch();
      if (code) code.playOpenedFile(app, await code.openFileAndSaveTopology(file, app.work));
    },
    link: (options) => createShareLink(app, options),
    dismissSharedBanner: (play) =>
      lazyCode.whenLoaded((code) => code.dismissSharedBanner(app, play)),
    unlock: () => {
      store.setState({ lock: 'none', notice: null });
      ownRun.adopt();
      app.save();
    },
  } satisfies Partial<Actions>;
}
