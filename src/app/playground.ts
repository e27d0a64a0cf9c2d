import type { Run } from '../engine/internal.ts';
import { STANDARD_PLAYGROUND_SETTINGS } from './run/initial.ts';
import { currentMode } from './run/main-service.ts';
import { trafficSettingsOf } from './run/traffic-levels.ts';
import { editableContentOf, hasUserWork } from './saved-runs/stored-run.ts';
import { isPlayground, currentPlayground } from './state/destinations.ts';
import type { PlaygroundMap, State } from './state/state.ts';
import type { App } from './state/app.ts';
import type { RunStarter } from './roles.ts';

interface Parts extends Pick<App, 'store' | 'actions'> {
  readonly opener: Pick<RunStarter, 'openScenario' | 'showOwn'>;
}

/**
 * Returns the parts of the run that are kept when the user switches maps in free play: the mode and
 * the background traffic settings. N, R and W are not kept, because the maps have different numbers
 * of replicas.
 */
const carriedFrom = (state: State): Partial<Run> => ({
  mode: currentMode(state),
  settings: [...STANDARD_PLAYGROUND_SETTINGS, ...trafficSettingsOf(state.run)],
});

/**
 * Opens the playground, on the map `wanted` if one is given. This function is lazy-loaded because
 * it needs the link encoder to save the current run in the browser's history.
 */
export function openPlayground(
  { store, actions, opener }: Parts,
  wanted: PlaygroundMap | undefined,
  panelAtPress: State['panel'],
): void {
  const state = store.getState();
  const isVisit = state.ownRunId === null;
  if (wanted) {
    if (wanted !== currentPlayground(state)) {
      opener.openScenario(wanted, carriedFrom(state));
      if (!isVisit && hasUserWork(editableContentOf(state)))
        store.setState({ notice: { key: 'putAside', parameters: {}, action: 'bring-back' } });
    }
  } else if (isVisit) {
    actions.pushHistoryEntry();
    store.setState({ notice: null });
    opener.showOwn();
  }
  // The user's run is on a custom topology, so start a new run on the default map. Skip this if a
  // page is shown instead of the run: the user then only wants to close the page and return to
  // their run.
  else if (!isPlayground(state.run) && state.page === null) opener.openScenario('mumbai');
  // Close the open panel, unless the user opened it while the playground was loading.
  actions.openPanel(state.panel === panelAtPress ? null : state.panel);
  if (!isVisit && state.comparedRuns.length > 0) actions.compare([]);
}
