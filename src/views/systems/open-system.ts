import type { App } from '../../app/state/app.ts';
import { inOpening, inLesson } from '../../app/player/guided.ts';
import { withoutVariant } from '../../engine/internal.ts';

export function openSystem({ store, actions }: App, name: string): void {
  const { run, guided } = store.getState();
  if (withoutVariant(run.scenario) !== name || inOpening({ guided }) || inLesson({ guided }))
    actions.openScenario(name);
  actions.openPanel(null);
}
