import { runWithModeOrStrategy } from '../../engine/internal.ts';
import type { DemoAction } from '../../engine/internal.ts';
import type { StoreAndActions } from '../state/state.ts';

/**
 * Performs a script's action through the app's ordinary actions, as if the user had done it. The
 * change can then be undone, and is also applied to the runs shown side by side.
 */
export function performAsUser({ store, actions }: StoreAndActions, action: DemoAction): void {
  if (action.kind === 'mode') actions.setMode(action.mode);
  else if (action.kind === 'strategy')
    actions.changeSettings([{ path: 'strategy', value: action.name }]);
  else if (action.kind === 'settings') actions.changeSettings(action.settings);
  else if (action.kind === 'repair') actions.repairAll();
  else if (action.kind === 'speed') actions.setSpeed(action.factor);
  else if (action.kind === 'compare') {
    const run = runWithModeOrStrategy({ strategy: action.strategy }, store.getState());
    actions.compare([{ run, savedTunableSettings: [] }]);
  } else actions.intervene(action);
}
