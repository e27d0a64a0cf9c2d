import type { App } from '../../app/state/app.ts';
import { inOpening, inLesson } from '../../app/player/guided.ts';
import { withoutVariant } from '../../engine/internal.ts';
import { rememberOrigin } from '../../app/lesson/course/navigation.ts';

export function openSystem(app: App, name: string): void {
  const { store, actions } = app;
  rememberOrigin(app);
  const { run, guided } = store.getState();
  if (withoutVariant(run.scenario) !== name || inOpening({ guided }) || inLesson({ guided }))
    actions.openScenario(name);
  actions.openPanel(null);
}
