import { isSameRunPart } from '../../engine/internal.ts';
import type { App } from '../../store/state/app.ts';

/**
 * Calls `then` once the store's `scenario` is that of its `run`. A run is named at once, but until its worker has
 * answered, the scenario and the summary are those of the previous one. Leaving the run meanwhile cancels the call.
 */
export function whenLoaded({ store, actions }: App, then: () => void): void {
  const { run, scenario } = store.getState();
  const name = typeof run.scenario === 'string' ? run.scenario : run.scenario.name;
  if (name === scenario.name) then();
  else
    actions.afterActions(() => {
      if (isSameRunPart(store.getState().run.scenario, run.scenario)) then();
    });
}
