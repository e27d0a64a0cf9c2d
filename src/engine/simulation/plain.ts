/**
 * Resolves the default scenario, which the app shows at startup. The scenario is not validated, so
 * that it can run before the validator has loaded.
 */
import { mumbai } from '../scenario/library/mumbai.ts';
import { raftOnlyEngineParts } from './plain-parts.ts';
import type { Intervention, Mode, Run, Scenario } from '../scenario/types.ts';

/**
 * Returns the scenario of a run that uses the unmodified `mumbai` scenario. Returns null for any
 * other run, which needs `resolveScenario`.
 */
export function resolveDefaultScenario(run: Run): Scenario | null {
  if (run.scenario !== mumbai.name || run.settings.length > 0) return null;
  return withMode(mumbai, run.mode);
}

const FULL_ENGINE_INTERVENTIONS: ReadonlySet<Intervention['kind']> = new Set([
  'members',
  'takeover',
  'transfer',
  'switch',
  'storm',
  'set',
  'message',
  'answer',
  'timeout',
  'give-up',
  'resend',
]);

/**
 * Returns true if the intervention needs code that the small, Raft-only engine lacks. A mode switch
 * is one example.
 */
export const interventionNeedsFullEngine = ({
  kind,
  meant,
}: Pick<Intervention, 'kind' | 'meant'>): boolean =>
  FULL_ENGINE_INTERVENTIONS.has(kind) || meant?.ledBy !== undefined;

/** Returns the run's resolved scenario if the small, Raft-only engine can simulate it. Otherwise returns null. */
export function scenarioForRaftOnlyEngine(run: Run): Scenario | null {
  if (run.interventions.some(interventionNeedsFullEngine)) return null;
  const scenario = resolveDefaultScenario(run);
  const { rules, protocols } = raftOnlyEngineParts;
  const isPlain = Object.values(scenario?.services ?? {}).every(
    ({ mode }) => rules[mode]!.protocol in protocols,
  );
  return isPlain ? scenario : null;
}

/** Returns a deep copy of the scenario with its switchable services set to `mode`. */
export function withMode(scenario: Scenario, mode: Mode | undefined): Scenario {
  const draft = deepCopy(scenario) as Scenario;
  applyMode(draft, mode);
  return draft;
}

export function applyMode(draft: Scenario, mode: Mode | undefined): void {
  if (mode === undefined) return;
  for (const service of Object.values(draft.services)) {
    if (service.switchable) service.mode = mode;
  }
}

export function deepCopy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(deepCopy);
  if (typeof value !== 'object' || value === null) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const name of Object.keys(copy))
    if (typeof copy[name] === 'object') copy[name] = deepCopy(copy[name]);
  return copy;
}
