import type { App } from '../../../app/state/app.ts';
import { inOpening, inLesson } from '../../../app/player/guided.ts';
import { baseScenarioOf } from '../../../engine/internal.ts';

export function openSystem(app: App, name: string): void {
  const { store, actions } = app;
  const { run, guided, page } = store.getState();
  if (baseScenarioOf(run.scenario) !== name || inOpening({ guided }) || inLesson({ guided }))
    actions.openScenario(name);
  else if (page !== null) actions.pushHistoryEntry();
  actions.openPanel(null);
}
