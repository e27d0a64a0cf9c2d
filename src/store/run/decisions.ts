/** The entries of a timeline that somebody decided, and the settings that take one back or move it. */
import { writtenScenario } from '../../engine/index.ts';
import type { Micros, Run, Scenario } from '../../engine/index.ts';
import type { SettingChange } from '../state/state.ts';

export type Decision = Scenario['timeline'][number] & { readonly id: string; readonly by: string };

const isDecision = (entry: Scenario['timeline'][number]): entry is Decision =>
  entry.id !== undefined && entry.by !== undefined;

/** In the scenario's order, which moving one does not change. Those that are taken back are included. */
export function decisionsOf(run: Run): Decision[] {
  const written = writtenScenario(run);
  return written.ok ? written.value.timeline.filter(isDecision) : [];
}

const DECISION_PATH = /^timeline\.[^.]+\.(at|off)$/;

/** The changes that put all decisions back to what the scenario and its strategy say. */
export const resetDecisions = ({ settings }: Run): SettingChange[] =>
  settings
    .filter(({ path }) => DECISION_PATH.test(path))
    .map(({ path }) => ({ path, value: null }));

/** Where the scenario or its strategy already says so, the run's own setting is removed. */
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
