/** Actions that open panels and dismiss notices. */
import type { Actions } from '../state/state.ts';
import type { App } from '../state/app.ts';
import type { LazyCodeLoader } from '../lazy-code-loader.ts';

interface Parts extends Pick<App, 'store'> {
  readonly lazyCode: LazyCodeLoader;
}

export function createPanelActions({ store, lazyCode }: Parts) {
  return {
    inspect: (inspectedHost) => store.setState({ panel: 'inspector', inspectedHost }),
    openPanel: (panel, operations) => {
      const show = (): void =>
        store.setState({ panel, listedOperationIds: operations ?? [], requestFilter: null });
      // Dismiss a notice about an intervention, since it would cover the panel. The toolbar still offers Undo.
      if (panel !== null && store.getState().notice?.intervention) store.setState({ notice: null });
      if (panel === 'share') lazyCode.whenLoaded(show);
      else show();
    },
    openRequests: (requestFilter) =>
      store.setState({ panel: 'operations', requestFilter, notice: null }),
    setShowWholeRun: (showWholeRun) => store.setState({ showWholeRun }),
    reportPanelLoadFailure: () =>
      store.setState({ panel: null, notice: { key: 'notFetched', parameters: {} } }),
    dismissNotice: () => store.setState({ notice: null }),
  } satisfies Partial<Actions>;
}
