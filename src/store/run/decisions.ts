/**
 * A decision is a scripted timeline entry with an `id` and a person who made it (`by`). The user can disable or
 * move it through run settings.
 */
import { writtenScenario } from '../../engine/index.ts';
import type { Micros, Run, Scenario } from '../../engine/index.ts';
import type { SettingChange } from '../state/state.ts';

export type Decision = Scenario['timeline'][number] & { readonly id: string; readonly by: string };

const isDecision = (entry: Scenario['timeline'][number]): entry is Decision =>
  entry.id !== undefined && entry.by !== undefined;

/** Includes disabled decisions. Listed in scenario order, even after one is moved. */
export function decisionsOf(run: Run): Decision[] {
  const written = writtenScenario(run);
  return written.ok ? written.value.timeline.filter(isDecision) : [];
}

const DECISION_PATH = /^timeline\.[^.]+\.(at|off)$/;

/**
 * The setting changes that reset all decisions (scripted interventions) to the defaults of the scenario and its
 * strategy.
 */
export const resetDecisions = ({ settings }: Run): SettingChange[] =>
  settings
    .filter(({ path }) => DECISION_PATH.test(path))
    .map(({ path }) => ({ path, value: null }));

/**
 * The setting change that moves or disables a decision. If the scenario or its strategy already has the requested
 * value, it just removes the run's own setting.
 */
export function changeDecision(
  run: Run,
  id: string,
  to: { at: Micros } | { off: boolean },
): SettingChange {
  const path = `timeline.${id}.${'at' in to ? 'at' : 'off'}`;
  const settings = run.settings.filter((setting) => setting.path !== path);
  const { at, off = false } = decisionsOf({ ...run, settings }).find((one) => one.id === id) ?? {};
  const [value, usual] = 'at' in to ? [to.at, at] : [to.off, off];
  return { path, value: value === usual ? null : value };
}
