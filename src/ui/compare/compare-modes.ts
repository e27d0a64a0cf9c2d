/** Opens a side-by-side comparison of the current run with itself under other modes or settings. */
import { isSameRunPart } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';
import {
  changesForOption,
  comparisonChoiceControl,
  selectedOption,
} from '../../app/run/choices.ts';
import type { ChoiceControl, ControlOption } from '../../app/run/choices.ts';
import { applySettingChanges } from '../../app/run/tuning.ts';
import type { App } from '../../app/state/app.ts';
import type { State, RunWithSavedSettings } from '../../app/state/state.ts';
import { afterScenarioLoads } from '../kit/when-loaded.ts';
import { mayHaveSystem } from '../systems/with-system.ts';

/** Returns the current run as it would be with `option` selected in `control`. */
export const runWithOption = (
  state: State,
  control: ChoiceControl,
  option: ControlOption,
): RunWithSavedSettings =>
  applySettingChanges(state, ...changesForOption(control, option, state), state.scenario.shown);

/**
 * Compares the run side by side with the control's first option that is not selected. For
 * replication modes, this compares CP with AP, and any other mode with CP.
 */
export function compareWithOtherOption({ store, actions }: App, control: ChoiceControl): void {
  const state = store.getState();
  const other = control.options.find((option) => option !== selectedOption(control, state));
  actions.compare(other ? [runWithOption(state, control, other)] : []);
}

async function recordOf({ run, language }: State): Promise<SystemRecord | undefined> {
  const { loadSystem } = await import('../systems/load-system.ts');
  return (await loadSystem(run.scenario, language)).system?.record;
}

/** Compares the run side by side with other modes or strategies. `known` is the run's system, if already loaded. */
export async function compareModes(app: App, known?: SystemRecord): Promise<void> {
  const state = app.store.getState();
  const { scenario } = state.run;
  const record = known ?? (mayHaveSystem(scenario) ? await recordOf(state) : undefined);
  if (!isSameRunPart(scenario, app.store.getState().run.scenario)) return;
  afterScenarioLoads(app, () =>
    compareWithOtherOption(app, comparisonChoiceControl(record, app.store.getState().scenario)),
  );
}
