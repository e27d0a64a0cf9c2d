/**
 * Prepares a run for fault injection: builds its fault-free baseline, and generates requests for clients that have no
 * workload.
 */
import { SECOND } from '../../../engine/model.ts';
import type { Change, Micros } from '../../../engine/model.ts';
import {
  actionSpecsOfKey,
  payeesOf,
  findUnsupportedTarget,
} from '../../../engine/scenario/key-operations.ts';
import { builtIn } from '../../../engine/run/built-in.ts';
import { resolveScenario, scenarioAsSaved } from '../../../engine/run/resolve.ts';
import type {
  ClientSettings,
  Intervention,
  Run,
  Scenario,
  Setting,
} from '../../../engine/scenario/types.ts';

/** A valid run together with its resolved scenario. */
export interface RunWithScenario {
  readonly run: Run;
  readonly scenario: Scenario;
}

/**
 * Applies `settings` to the run and resolves its scenario. Returns null if they make the run
 * invalid.
 */
export function resolveWithSettings(
  run: Run,
  settings: readonly Setting[],
): RunWithScenario | null {
  const others = run.settings.filter(({ path }) =>
    settings.every((setting) => setting.path !== path),
  );
  const changed = { ...run, settings: [...others, ...settings] };
  const scenario = resolveScenario(changed);
  return scenario.ok ? { run: changed, scenario: scenario.value } : null;
}

/** Returns the run with these scenario fields replaced; null if the result is invalid. */
export function withScenarioFields(run: Run, fields: Partial<Scenario>): RunWithScenario | null {
  const scenario = typeof run.scenario === 'string' ? builtIn(run.scenario)! : run.scenario;
  return resolveWithSettings({ ...run, scenario: { ...scenario, ...fields } }, []);
}

/**
 * The most timeline entries that are turned off with one setting each. To remove more, the scenario
 * itself is rewritten.
 */
const OFF_MAX = 32;

/** Returns the run without some of its interventions and timeline entries; null if the rest is invalid without them. */
export function withoutEvents(
  given: Run,
  isDropped: (intervention: Intervention) => boolean,
): RunWithScenario | null {
  const run = {
    ...given,
    interventions: given.interventions.filter((intervention) => !isDropped(intervention)),
  };
  const written = scenarioAsSaved(run);
  if (!written.ok) throw new Error(`${written.problem.path}: ${written.problem.kind}`);
  const { timeline } = written.value;
  const off = timeline.flatMap((event, at) =>
    !isDropped(event) || event.off ? [] : [{ path: `timeline.${event.id ?? at}.off`, value: true }],
  );
  // Prefer overriding a few settings to rewriting the scenario, because that keeps the share link short.
  const overridden = off.length <= OFF_MAX && resolveWithSettings(run, off);
  if (overridden) return overridden;
  const disabled = timeline.map((event) => (isDropped(event) ? { ...event, off: true } : event));
  const settings = run.settings.filter(({ path }) => !path.startsWith('timeline.'));
  return withScenarioFields({ ...run, settings }, { timeline: disabled });
}

/** Returns the run without its interventions and scripted faults. Throws if the run is invalid. */
export const faultFreeRunOf = (run: Run): RunWithScenario =>
  withoutEvents({ ...run, interventions: [] }, ({ kind }) => kind !== 'invoke')!;

/**
 * Returns the manual clients ("phones"): the clients without a workload, which send requests only
 * when instructed.
 */
export const manualClientsOf = ({ clients }: Scenario): ClientSettings[] =>
  clients.filter(({ key, workload, follows }) => key !== undefined && !workload && !follows);

/** Builds a request for a client that has no workload: a read of its key or, if `isWrite`, a minimal write. */
export function manualClientRequest(
  scenario: Scenario,
  { id: client, key = '', service: name, onlyReads }: ClientSettings,
  at: Micros,
  isWrite: boolean,
): Intervention {
  const service = scenario.services[name]!;
  const values = {
    text: client,
    place: 0,
    count: 1,
    key: payeesOf(service).find((to) => to !== key),
  };
  const changes: Change[] = [
    { kind: 'pay', amount: 1 },
    { kind: 'add', amount: 1 },
    ...actionSpecsOfKey(service, key).map((form) => ({
      kind: 'act' as const,
      name: form.name,
      fields: Object.fromEntries(form.fields.map((field) => [field.name, values[field.is] ?? key])),
    })),
  ];
  const write = (isWrite && !onlyReads ? changes : [])
    .map((change): Intervention => ({
      kind: 'invoke',
      at,
      client,
      request: { kind: 'change', key, change },
    }))
    .find((intervention) => findUnsupportedTarget(scenario, intervention) === null);
  return write ?? { kind: 'invoke', at, client, request: { kind: 'check', key } };
}

/**
 * Returns the earliest time for generated faults: 1 s before the first client workload starts,
 * rounded down to a second.
 */
export function trafficStartOf({ clients, duration }: Scenario): Micros {
  const starts = clients.flatMap(({ workload }) => workload?.start ?? []);
  const first = Math.min(...starts);
  return first < duration ? Math.max(0, Math.floor(first / SECOND) - 1) * SECOND : 0;
}
