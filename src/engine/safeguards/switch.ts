/** Switches safeguards in a run's settings. */
import { resolveScenario } from '../run/resolve.ts';
import { valueAt } from '../scenario/assign.ts';
import type { Run } from '../scenario/types.ts';
import { deepCopy } from '../simulation/plain.ts';
import { safeguardsOf } from './list.ts';
import type { SafeguardId, SafeguardScope, SafeguardState } from './list.ts';

type Changes = SafeguardState['toggle'];

export function safeguardsOfRun(run: Run, scope: SafeguardScope): SafeguardState[] {
  const scenario = resolveScenario(run);
  return scenario.ok ? safeguardsOf(scenario.value, scope) : [];
}

function changed(run: Run, changes: Changes): Run {
  const settings = [
    ...run.settings.filter(({ path }) => changes.every((change) => change.path !== path)),
    ...changes.flatMap(({ path, value }) => (value === null ? [] : [{ path, value }])),
  ];
  const bug = changes.find(({ path, value }) => value === null && path.endsWith('.bug'));
  if (!bug || typeof run.scenario === 'string') return { ...run, settings };
  // No value means "no bug", so one that is written in the scenario has to be deleted there.
  const scenario = deepCopy(run.scenario) as typeof run.scenario;
  delete (valueAt(scenario, bug.path.replace(/\.bug$/, '')) as { bug?: string } | undefined)?.bug;
  return { ...run, scenario, settings };
}

/**
 * The changes that switch a safeguard; null if none can. Removing a setting is preferred, so that switching twice gives
 * the first run back.
 */
export function safeguardChanges(
  run: Run,
  scope: SafeguardScope,
  id: SafeguardId,
  isOn: boolean,
): Changes | null {
  const stateIn = (one: Run) => safeguardsOfRun(one, scope).find((state) => state.id === id);
  const now = stateIn(run);
  if (!now) return null;
  if (now.isOn === isOn) return [];
  const isSet = now.toggle.some(({ path }) =>
    run.settings.some((setting) => setting.path === path),
  );
  const removal = now.toggle.map(({ path }) => ({ path, value: null }));
  const candidates = isSet ? [removal, now.toggle] : [now.toggle];
  return candidates.find((changes) => stateIn(changed(run, changes))?.isOn === isOn) ?? null;
}

/** The run with these safeguards on or off. One that cannot be switched stays as it is. */
export const withSafeguards = (
  run: Run,
  scope: SafeguardScope,
  ids: readonly SafeguardId[],
  isOn: boolean,
): Run =>
  ids.reduce((before, id) => changed(before, safeguardChanges(before, scope, id, isOn) ?? []), run);
