/** Operator decisions: scripted timeline entries attributed to a fictional person. The user can disable or move them. */
import { baseScenarioOf, scenarioAsSaved } from '../../../engine/internal.ts';
import type { Micros, Run, Scenario } from '../../../engine/internal.ts';
import type { SettingChange } from '../../../app/state/state.ts';

/** An entry of a scenario's timeline that stands for an operator's decision. */
export type Decision = Scenario['timeline'][number] & { readonly id: string; readonly by: string };

const isDecision = (entry: Scenario['timeline'][number]): entry is Decision =>
  entry.id !== undefined && entry.by !== undefined;

/** Returns the timeline's operator decisions (entries with `id` and `by`) in scenario order, including disabled ones. */
export function decisionsOf(run: Run): Decision[] {
  const written = scenarioAsSaved(run);
  return written.ok ? written.value.timeline.filter(isDecision) : [];
}

/**
 * Returns a run of the system's complete scripted scenario, or null if `run` already is one. Free
 * play (the user's own experiments) removes the scripted faults. The operators' decisions respond
 * to those faults, so they make sense only in the complete run.
 */
export function fullScenarioRunOf(run: Run): Run | null {
  const scenario = baseScenarioOf(run.scenario);
  const isWhole = scenario === run.scenario && run.settings.length === 0;
  return isWhole ? null : { ...run, scenario, settings: [], interventions: [] };
}

const DECISION_PATH = /^timeline\.[^.]+\.(at|off)$/;

/**
 * Returns the setting changes that restore each operator decision's default time and on/off state.
 */
export const changesToResetDecisions = ({ settings }: Run): SettingChange[] =>
  settings
    .filter(({ path }) => DECISION_PATH.test(path))
    .map(({ path }) => ({ path, value: null }));

/**
 * Returns a setting change that reschedules, enables or disables the timeline entry `id`. Going back to the default
 * removes the setting.
 */
export function settingChangeForDecision(
  run: Run,
  id: string,
  to: { at: Micros } | { off: boolean },
): SettingChange {
  const path = `timeline.${id}.${'at' in to ? 'at' : 'off'}`;
  const settings = run.settings.filter((setting) => setting.path !== path);
  const { at, off = false } =
    decisionsOf({ ...run, settings }).find((decision) => decision.id === id) ?? {};
  const [value, usual] = 'at' in to ? [to.at, at] : [to.off, off];
  return { path, value: value === usual ? null : value };
}
