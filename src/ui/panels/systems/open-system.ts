import type { App } from '../../../store/state/app.ts';

/** Puts a built-in system or scenario on the map, with no panel over it. */
export function openSystem({ store, actions }: App, name: string): void {
  const { run, openingStep, lesson } = store.getState();
  if (run.scenario !== name || openingStep !== null || lesson !== null) actions.openStage(name);
  actions.openPanel(null);
}
