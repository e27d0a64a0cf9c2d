/** A "decision" is a scripted timeline entry attributed to a person (`by`), which the user can disable or move. */
import { writtenScenario } from '../../engine/index.ts';
import type { Micros, Run, Scenario } from '../../engine/index.ts';
import type { SettingChange } from '../state/state.ts';

export type Decision = Scenario['timeline'][number] & { readonly id: string; readonly by: string };

const isDecision = (entry: Scenario['timeline'][number]): entry is Decision =>
  entry.id !== undefined && entry.by !== undefined;

/** The run's scripted decisions, including disabled ones, in scenario order. */
export function decisionsOf(run: Run): Decision[] {
  const written = writtenScenario(run);
  return written.ok ? written.value.timeline.filter(isDecision) : [];
}

const DECISION_PATH = /^timeline\.[^.]+\.(at|off)$/;

/** The setting changes that reset all scripted timeline entries to their defaults. */
export const resetDecisions = ({ settings }: Run): SettingChange[] =>
  settings
    .filter(({ path }) => DECISION_PATH.test(path))
    .map(({ path }) => ({ path, value: null }));

/** The setting change that moves or disables a timeline entry. Clears the override if `to` is the default. */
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
