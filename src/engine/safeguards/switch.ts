/**
 * Switches safeguards (protective features, such as Raft's pre-vote) on and off by changing a run's
 * settings.
 */
import { resolveScenario } from '../run/resolve.ts';
import { valueAtPath } from '../scenario/assign.ts';
import type { Run } from '../scenario/types.ts';
import { deepCopy } from '../simulation/plain.ts';
import { safeguardsOf } from './list.ts';
import type { SafeguardId, SafeguardScope, SafeguardState } from './list.ts';

type Changes = SafeguardState['toggle'];

export function safeguardsOfRun(run: Run, scope: SafeguardScope): SafeguardState[] {
  const scenario = resolveScenario(run);
  return scenario.ok ? safeguardsOf(scenario.value, scope) : [];
}

function applyChanges(run: Run, changes: Changes): Run {
  const settings = [
    ...run.settings.filter(({ path }) => changes.every((change) => change.path !== path)),
    ...changes.flatMap(({ path, value }) => (value === null ? [] : [{ path, value }])),
  ];
  const bug = changes.find(({ path, value }) => value === null && path.endsWith('.bug'));
  if (!bug || typeof run.scenario === 'string') return { ...run, settings };
  // A setting has no value that means "no bug". So if the scenario itself specifies the bug, delete
  // it from a copy of the scenario.
  const scenario = deepCopy(run.scenario) as typeof run.scenario;
  delete (valueAtPath(scenario, bug.path.replace(/\.bug$/, '')) as { bug?: string } | undefined)
    ?.bug;
  return { ...run, scenario, settings };
}

/**
 * Returns the setting changes that switch a safeguard on or off, or null if it cannot be switched.
 * Prefers to remove a setting, so that switching twice restores the original run.
 */
export function settingsToSwitchSafeguard(
  run: Run,
  scope: SafeguardScope,
  id: SafeguardId,
  isOn: boolean,
): Changes | null {
  const stateIn = (candidate: Run) =>
    safeguardsOfRun(candidate, scope).find((state) => state.id === id);
  const now = stateIn(run);
  if (!now) return null;
  if (now.isOn === isOn) return [];
  const isSet = now.toggle.some(({ path }) =>
    run.settings.some((setting) => setting.path === path),
  );
  const removal = now.toggle.map(({ path }) => ({ path, value: null }));
  const candidates = isSet ? [removal, now.toggle] : [now.toggle];
  return candidates.find((changes) => stateIn(applyChanges(run, changes))?.isOn === isOn) ?? null;
}

/**
 * Returns the run with these safeguards switched on or off. A safeguard that cannot be switched is
 * left unchanged.
 */
export const withSafeguards = (
  run: Run,
  scope: SafeguardScope,
  ids: readonly SafeguardId[],
  isOn: boolean,
): Run =>
  ids.reduce(
    (before, id) => applyChanges(before, settingsToSwitchSafeguard(before, scope, id, isOn) ?? []),
    run,
  );
