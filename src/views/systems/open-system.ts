import type { App } from '../../app/state/app.ts';

export function openSystem({ store, actions }: App, name: string): void {
  const { run, openingStep, lesson } = store.getState();
  if (run.scenario !== name || openingStep !== null || lesson !== null) actions.openScenario(name);
  actions.openPanel(null);
}
