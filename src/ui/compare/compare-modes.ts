/** Opens a side-by-side comparison of the current run with itself under other modes or settings. */
import { isSameRunPart } from '../../engine/internal.ts';
import type { SystemRecord } from '../../engine/internal.ts';
import { changesTo, comparedChoices, optionInForce } from '../../app/run/choices.ts';
import type { Control, ControlOption } from '../../app/run/choices.ts';
import { tuned } from '../../app/run/tuning.ts';
import type { App } from '../../app/state/app.ts';
import type { State, Switched } from '../../app/state/state.ts';
import { whenLoaded } from '../kit/when-loaded.ts';
import { mayHaveSystem } from '../systems/with-system.ts';

/** Returns the current run as it would be with `option` selected in `control`. */
export const runUnder = (state: State, control: Control, option: ControlOption): Switched =>
  tuned(state, ...changesTo(control, option, state), state.scenario.shown);

/**
 * Compares the run side by side with the control's first option that is not selected. For
 * replication modes, this compares CP with AP, and any other mode with CP.
 */
export function compareOptions({ store, actions }: App, control: Control): void {
  const state = store.getState();
  const other = control.options.find((option) => option !== optionInForce(control, state));
  actions.compare(other ? [runUnder(state, control, other)] : []);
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
  whenLoaded(app, () =>
    compareOptions(app, comparedChoices(record, app.store.getState().scenario)),
  );
}
