/**
 * Resolves the default scenario, which the app shows at startup. The scenario is not validated, so
 * that it can run before the validator has loaded.
 */
import { crowdServiceIdOf, expandCrowd } from '../scenario/crowd.ts';
import { applyHedgedRequests } from '../scenario/hedged-requests.ts';
import { mumbai } from '../scenario/library/mumbai.ts';
import { HEDGED_REQUESTS_SETTING_PATH } from '../scenario/presets.ts';
import {
  TRAFFIC_CROWDS,
  TRAFFIC_SETTING_PATH,
  isTrafficLevel,
  trafficLevelOf,
} from '../scenario/traffic.ts';
import { raftOnlyEngineParts } from './plain-parts.ts';
import type { Crowd, Intervention, Mode, Run, Scenario, Setting } from '../scenario/types.ts';

/**
 * Returns true if the setting chooses a known level of traffic, or turns hedged requests on. A new
 * playground run has only such settings, and they cannot make its scenario invalid.
 */
const isStandardSetting = ({ path, value }: Setting): boolean =>
  path === TRAFFIC_SETTING_PATH
    ? isTrafficLevel(value)
    : path === HEDGED_REQUESTS_SETTING_PATH && value === true;

/**
 * Returns the scenario of a run on `mumbai` that has only standard settings. Returns null for any
 * other run, which needs `resolveScenario`.
 */
export function resolveDefaultScenario(run: Run): Scenario | null {
  if (run.scenario !== mumbai.name || !run.settings.every(isStandardSetting)) return null;
  const draft = withMode(mumbai, run.mode);
  const level = trafficLevelOf(run);
  if (isTrafficLevel(level)) applyTrafficLevel(draft, level);
  applyHedgedRequests(draft, run);
  return expandCrowd(draft);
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

/**
 * Sets the background clients of `draft` to a level of traffic, and lets them share the wallet of
 * the user's clients. The scenario must have a `crowd`, which supplies the defaults.
 */
export function applyTrafficLevel(draft: Scenario, level: keyof typeof TRAFFIC_CROWDS): void {
  const crowd: Crowd = { ...draft.crowd!, ...(deepCopy(TRAFFIC_CROWDS[level]) as Partial<Crowd>) };
  const service = crowdServiceIdOf(draft, crowd);
  const key = draft.clients.find(
    (client) => client.service === service && client.key !== undefined,
  )?.key;
  draft.crowd = key === undefined ? crowd : { ...crowd, key };
  if (key !== undefined) draft.services[service]!.initial[key] = crowd.balance;
}

export function deepCopy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(deepCopy);
  if (typeof value !== 'object' || value === null) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const name of Object.keys(copy))
    if (typeof copy[name] === 'object') copy[name] = deepCopy(copy[name]);
  return copy;
}
