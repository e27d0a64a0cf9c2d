import type { Run } from '../../engine/index.ts';
import { currentMode } from '../run/main-service.ts';
import type { App } from '../state/app.ts';
import { playgroundOf } from '../state/destinations.ts';
import type { Playground } from '../state/destinations.ts';
import type { State } from '../state/state.ts';

/** Settings kept when the user switches playground map. N, R and W are not, as replica counts differ. */
const carriedFrom = (state: State): Partial<Run> => ({
  mode: currentMode(state),
  settings: state.run.settings.filter(({ path }) => /^crowd\.(?:size|balance)$/.test(path)),
});

/** Returns a function that opens the playground. Call it only once the link encoder has loaded. */
export function playgroundOpener(
  { store, actions }: Pick<App, 'store' | 'actions'>,
  openStage: (scenario: string, carried?: Partial<Run>) => void,
  wanted?: Playground,
): () => void {
  const panelAtPress = store.getState().panel;
  return () => {
    const state = store.getState();
    // A run from a read-only (locked) link does not count as a playground, whatever its map.
    const shown = state.lock === 'none' ? playgroundOf(state) : null;
    const map = wanted ?? shown ?? 'mumbai';
    if (map !== shown) openStage(map, shown === null ? {} : carriedFrom(state));
    // Keep a panel that the user opened in the meantime.
    actions.openPanel(state.panel === panelAtPress ? null : state.panel);
    if (state.comparedRuns.length > 0) actions.compare([]);
  };
}
