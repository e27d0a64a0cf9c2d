/** The stage of the opening: what runs on it execute is known without the schema, and comes first. */
import { mumbai } from './library/mumbai.ts';
import { plainParts } from './plain-parts.ts';
import type { Intervention, Mode, Run, Scenario } from './types.ts';

/**
 * What `resolveScenario` would give for that stage without settings; null for any other run, which is
 * judged with the schema, and with all stages, by what comes later.
 */
export function plainScenario(run: Run): Scenario | null {
  if (run.scenario !== mumbai.name || run.settings.length > 0) return null;
  return underMode(mumbai, run.mode);
}

const BEYOND_PLAIN: ReadonlySet<Intervention['kind']> = new Set([
  'members',
  'switch',
  'storm',
  'set',
  'message',
  'answer',
]);

/** Whether an act asks for more than plain Raft: other members, another mode, messages that are sent again, stopped or answered. */
export const needsWhole = ({ kind }: Pick<Intervention, 'kind'>): boolean => BEYOND_PLAIN.has(kind);

/**
 * The same where every service runs Raft and keeps its members: what the page simulates before anything
 * else has come.
 */
export function plainRaft(run: Run): Scenario | null {
  if (run.interventions.some(needsWhole)) return null;
  const scenario = plainScenario(run);
  const { rules, protocols } = plainParts;
  const isPlain = Object.values(scenario?.services ?? {}).every(
    ({ mode }) => rules[mode]!.protocol in protocols,
  );
  return isPlain ? scenario : null;
}

/** A fresh copy in which the services that allow switching are under `mode`. */
export function underMode(scenario: Scenario, mode: Mode | undefined): Scenario {
  const draft = copy(scenario) as Scenario;
  putUnder(draft, mode);
  return draft;
}

/** The same, of a copy that is there. */
export function putUnder(draft: Scenario, mode: Mode | undefined): void {
  if (mode === undefined) return;
  for (const service of Object.values(draft.services)) {
    if (service.switchable) service.mode = mode;
  }
}

function copy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copy);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, copy(part)]));
}
