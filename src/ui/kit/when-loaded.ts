import { isSameRunPart } from '../../engine/internal.ts';
import type { App } from '../../app/state/app.ts';

/** Calls `then` once the worker has loaded the current run's scenario, unless the scenario is replaced first. */
export function afterScenarioLoads({ store, actions }: App, then: () => void): void {
  const { run, scenario } = store.getState();
  const name = typeof run.scenario === 'string' ? run.scenario : run.scenario.name;
  if (name === scenario.name) then();
  else
    actions.afterActions(() => {
      if (isSameRunPart(store.getState().run.scenario, run.scenario)) then();
    });
}
