/**
 * Opens the side-by-side view, comparing the current run with as many other modes, strategies or slider positions
 * as fit on screen.
 */
import type { SystemRecord } from '../../engine/internal.ts';
import { changesTo, comparedChoices, optionInForce } from '../../store/run/choices.ts';
import type { Control, ControlOption } from '../../store/run/choices.ts';
import { tuned } from '../../store/run/tuning.ts';
import type { App } from '../../store/state/app.ts';
import type { State, Switched } from '../../store/state/state.ts';
import { BREAKPOINTS } from './breakpoints.ts';

export const runUnder = (state: State, control: Control, option: ControlOption): Switched =>
  tuned(state, ...changesTo(control, option, state), state.scenario.shown);

export function compareOptions({ store, actions }: App, control: Control): void {
  const state = store.getState();
  const others = control.options.filter((option) => option !== optionInForce(control, state));
  const capacity = matchMedia(BREAKPOINTS.wide).matches ? 2 : 1;
  actions.compare(others.slice(0, capacity).map((option) => runUnder(state, control, option)));
}

export const compareModes = (app: App, record?: SystemRecord): void =>
  compareOptions(app, comparedChoices(record, app.store.getState().scenario));
