/**
 * The valibot schemas of scenarios and runs. They check shapes and ranges, and the files in
 * references/ check the rest.
 */
import * as v from 'valibot';
import { migratedRun, migratedScenario } from '../migrations/index.ts';
import {
  id,
  integer,
  key,
  listSchema,
  micros,
  number,
  shortTextSchema,
  timer,
  title,
  word,
  levelName,
  levelOrCount,
} from '../validation/fields.ts';
import { shownData } from '../validation/shown.ts';
import { latency } from '../validation/latency.ts';
import { LIMITS } from '../validation/limits.ts';
import { passed, refused } from '../validation/problem.ts';
import type { Parsed, Problem } from '../validation/problem.ts';
import type { Same } from '../validation/same-type.ts';
import { judgeShape, parseShape } from '../validation/shape.ts';
import { INVARIANTS } from '../measure/invariants.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import { policySchema } from '../protocol/policy/settings.ts';
import { SERVICE_MODES } from '../protocol/modes.ts';
import { keySettings } from './key-schema.ts';
import { allReferenceProblems, checkReferences, checkRunReferences } from './references/check.ts';
import { checkStrategies } from './strategies.ts';
import type { Run, Scenario } from './types.ts';
import { retry, workload } from './workload-schema.ts';
import { sourceSchema } from '../protocol/custom/record.ts';
import {
  at,
  fibres,
  hosts,
  intervention,
  mode,
  rupees,
  timelineEntry,
  where,
} from './intervention-schema.ts';

export { intervention, interventions, mode, timelineEntry } from './intervention-schema.ts';

const site = v.strictObject({
  id,
  lon: number(-180, 180),
  lat: number(-90, 90),
  region: v.exactOptional(id),
});

const classes = v.strictObject({
  request: v.exactOptional(latency),
  copy: v.exactOptional(latency),
  vote: v.exactOptional(latency),
  answer: v.exactOptional(latency),
  beat: v.exactOptional(latency),
  repair: v.exactOptional(latency),
  'vote-reply': v.exactOptional(latency),
  'beat-reply': v.exactOptional(latency),
  'repair-reply': v.exactOptional(latency),
  'copy-reply': v.exactOptional(latency),
});

const path = v.strictObject({ from: id, to: id, latency, classes: v.exactOptional(classes) });

const fibre = v.strictObject({
  id,
  a: id,
  b: id,
  latency,
  reverse: v.exactOptional(latency),
  classes: v.exactOptional(classes),
  loss: v.exactOptional(number(0, 1)),
  duplication: v.exactOptional(number(0, 1)),
  capacity: v.exactOptional(integer(LIMITS.capacityMin, LIMITS.capacity)),
  medium: v.exactOptional(v.picklist(['satellite'])),
});

const host = v.strictObject({
  id,
  site: id,
  disk: v.exactOptional(latency),
  clockOffset: v.exactOptional(micros(-LIMITS.timer, LIMITS.timer)),
  clockDrift: v.exactOptional(micros(-LIMITS.drift, LIMITS.drift)),
  serviceMicros: v.exactOptional(micros(0, LIMITS.service)),
  queue: v.exactOptional(integer(0, LIMITS.queue)),
  queueCounts: v.exactOptional(v.picklist(['inputs', 'requests'])),
});

export const CONSISTENCY_LEVEL_NAMES = levelName.options;

function settingsOf<T extends Record<string, { readonly settings: v.GenericSchema }>>(
  protocols: T,
): { [Name in keyof T]: v.ExactOptionalSchema<T[Name]['settings'], undefined> } {
  const entries = Object.entries(protocols).map(([name, { settings }]) => [
    name,
    v.exactOptional(settings),
  ]);
  return Object.fromEntries(entries);
}

const service = v.strictObject({
  mode: v.picklist(SERVICE_MODES),
  switchable: v.exactOptional(v.boolean()),
  hosts,
  serviceMicros: v.exactOptional(micros(0, LIMITS.service)),
  initial: v.pipe(v.record(key, rupees), v.maxEntries(LIMITS.keys)),
  keys: v.exactOptional(v.record(key, keySettings)),
  checks: v.exactOptional(
    v.strictObject({
      first: timer,
      pause: micros(LIMITS.checkPauseMin, LIMITS.timer),
      growth: integer(1, 10),
      maxChecks: integer(1, LIMITS.checks),
    }),
  ),
  retry: v.exactOptional(retry),
  read: v.exactOptional(levelOrCount),
  write: v.exactOptional(levelOrCount),
  quorum: v.exactOptional(v.picklist(['strict', 'sloppy'])),
  readRepair: v.exactOptional(v.picklist(['off', 'async', 'blocking'])),
  policy: v.exactOptional(policySchema),
  ...settingsOf(PROTOCOLS),
});

const routesAroundCuts = v.exactOptional(v.boolean());

const client = v.strictObject({
  id,
  site: id,
  lon: v.exactOptional(number(-180, 180)),
  lat: v.exactOptional(number(-90, 90)),
  service: id,
  host: id,
  access: latency,
  deadline: timer,
  onlyReads: v.exactOptional(v.boolean()),
  linearizableReads: v.exactOptional(v.boolean()),
  stationary: v.exactOptional(v.boolean()),
  routesAroundCuts,
  failsOver: v.exactOptional(v.boolean()),
  retries: v.exactOptional(integer(0, 100)),
  retryAfter: v.exactOptional(timer),
  key: v.exactOptional(key),
  workload: v.exactOptional(workload),
  follows: v.exactOptional(v.strictObject({ client: id, after: micros(0, LIMITS.timer) })),
});

const crowd = v.strictObject({
  size: integer(0, LIMITS.clients),
  first: v.exactOptional(v.boolean()),
  service: v.exactOptional(id),
  at: v.exactOptional(
    listSchema(v.strictObject({ site: id, host: id, routesAroundCuts }), LIMITS.hosts, 1),
  ),
  keys: v.exactOptional(integer(1, LIMITS.keys)),
  key: v.exactOptional(key),
  turns: v.exactOptional(
    v.strictObject({ gap: timer, amounts: listSchema(integer(0, LIMITS.money), LIMITS.hosts, 1) }),
  ),
  skew: v.exactOptional(number(0, LIMITS.skew)),
  balance: rupees,
  access: latency,
  deadline: timer,
  gapMin: timer,
  gapMax: timer,
  start: micros(0, LIMITS.duration),
  end: v.exactOptional(micros(0, LIMITS.duration)),
  readShare: number(0, 1),
  payMin: integer(0, LIMITS.money),
  payMax: integer(0, LIMITS.money),
});

const namedCut = v.strictObject({
  id,
  fibres,
  where,
  oneWay: v.exactOptional(v.boolean()),
  groups: listSchema(
    v.strictObject({
      name: id,
      hosts: listSchema(id, LIMITS.hosts),
      sites: v.exactOptional(listSchema(id, LIMITS.sites, 1)),
    }),
    LIMITS.hosts,
  ),
});

const invariant = v.strictObject({
  name: v.picklist(INVARIANTS),
  guaranteedIn: listSchema(v.union([mode, id]), SERVICE_MODES.length + LIMITS.strategies),
  note: v.exactOptional(shortTextSchema),
});

const finite = v.pipe(v.number(), v.finite('number'));

export const setting = v.strictObject({
  path: shortTextSchema,
  value: v.union([
    // Strings use the schema of protocol source code, which is the longest text that a setting can
    // hold. Each field enforces its own limit as well.
    sourceSchema,
    finite,
    v.boolean(),
    listSchema(v.union([shortTextSchema, finite]), LIMITS.keys),
  ]),
});

const labelsByName = v.pipe(v.record(key, title), v.maxEntries(LIMITS.keys));

/** The shape of a scenario, published as JSON Schema. To validate a scenario, use `parseScenario`. */
export const scenarioSchema = v.strictObject({
  version: v.literal(1),
  name: title,
  duration: at,
  detectionDelay: micros(0, LIMITS.latency),
  transport: v.exactOptional(v.picklist(['tcp', 'datagram'])),
  manualFrom: v.exactOptional(micros(0, LIMITS.duration)),
  sites: listSchema(site, LIMITS.sites, 1),
  fibres: listSchema(fibre, LIMITS.fibres),
  paths: v.exactOptional(listSchema(path, LIMITS.sites * LIMITS.sites)),
  crossRegionDelay: v.exactOptional(micros(0, LIMITS.latency)),
  hosts: listSchema(host, LIMITS.hosts, 1),
  services: v.pipe(v.record(word, service), v.minEntries(1, 'some'), v.maxEntries(LIMITS.services)),
  clients: listSchema(client, LIMITS.clients),
  crowd: v.exactOptional(crowd),
  waitingRoom: v.exactOptional(v.strictObject({ rate: integer(0, LIMITS.rate) })),
  cuts: v.exactOptional(listSchema(namedCut, LIMITS.cuts), []),
  timeline: v.exactOptional(listSchema(timelineEntry, LIMITS.timeline), []),
  invariants: v.exactOptional(listSchema(invariant, INVARIANTS.length)),
  strategies: v.exactOptional(
    v.pipe(
      v.record(word, listSchema(setting, LIMITS.settings, 1)),
      v.maxEntries(LIMITS.strategies),
    ),
  ),
  shown: v.exactOptional(shownData),
  system: v.exactOptional(v.union([word, v.record(v.string(), v.unknown())])),
  labels: v.exactOptional(
    v.strictObject({
      title: v.exactOptional(title),
      names: v.exactOptional(labelsByName),
      values: v.exactOptional(v.pipe(v.record(key, labelsByName), v.maxEntries(LIMITS.keys))),
    }),
  ),
});

export const runSchema = v.strictObject({
  scenario: v.union([word, scenarioSchema]),
  mode: v.exactOptional(mode),
  settings: listSchema(setting, LIMITS.settings),
  seed: integer(0, Number.MAX_SAFE_INTEGER),
  interventions: listSchema(intervention, LIMITS.interventions),
  engineRevision: integer(1, 1_000_000),
});

const restOfRun = v.omit(runSchema, ['scenario']);

true satisfies Same<v.InferOutput<typeof scenarioSchema>, Scenario>;
true satisfies Same<v.InferOutput<typeof runSchema>, Run>;

/** Returns the reason why `text` is not a valid id, service name or key, or null if it is valid. */
export function nameProblem(text: string, of: 'id' | 'word' | 'key'): Problem | null {
  const named = parseShape({ id, word, key }[of], text);
  return named.ok ? null : named.problem;
}

/** Validates a scenario, but not its `strategies`. Use it once a strategy has been applied. */
export function parseChosen(data: unknown): Parsed<Scenario> {
  const shape = parseShape(scenarioSchema, data);
  if (!shape.ok) return shape;
  return checkReferences(shape.value) ?? shape;
}

export const parseScenario = (data: unknown): Parsed<Scenario> =>
  parseMigrated(migratedScenario(data));

function parseMigrated(data: unknown): Parsed<Scenario> {
  const parsed = parseChosen(data);
  return parsed.ok ? (checkStrategies(parsed.value, parseChosen) ?? parsed) : parsed;
}

/** Lists a scenario's schema errors. If there are none, lists the first error from each of the other checks. */
export function scenarioProblems(data: unknown): readonly Problem[] {
  const { value, problems } = judgeShape(scenarioSchema, data);
  if (problems.length > 0) return problems;
  const found = allReferenceProblems(value as Scenario);
  const strategy = found.length > 0 ? null : checkStrategies(value as Scenario, parseChosen);
  return strategy ? [strategy.problem] : found;
}

/**
 * Returns `data` as a scenario if its structure is right, even if some field values are invalid.
 * Returns null otherwise.
 */
export function unfinishedScenario(data: unknown): Scenario | null {
  const { value, hasValidStructure } = judgeShape(scenarioSchema, data);
  return hasValidStructure ? (value as Scenario) : null;
}

/** Validates a run given as plain data. Does not check that a named built-in scenario exists. */
export function parseRun(written: unknown): Parsed<Run> {
  const data = migratedRun(written);
  // Validate an inline scenario separately, since the schema's union type would hide its specific errors.
  const own = (data as { readonly scenario?: unknown } | null | undefined)?.scenario;
  if (typeof own === 'object' && own !== null) {
    const scenario = parseMigrated(own);
    if (!scenario.ok) {
      const { kind, path, parameters } = scenario.problem;
      return refused(kind, path === '' ? 'scenario' : `scenario.${path}`, parameters);
    }
    const { scenario: _, ...rest } = data as Run;
    return parseRunOf(scenario.value, rest);
  }
  const run = parseShape(runSchema, data);
  return run.ok ? inOrder(run.value) : run;
}

/** Validates the rest of a run without revalidating its scenario, which may be large. */
export function parseRunOf(scenario: Run['scenario'], rest: unknown): Parsed<Run> {
  const run = parseShape(restOfRun, rest);
  return run.ok ? inOrder({ scenario, ...run.value }) : run;
}

function inOrder(run: Run): Parsed<Run> {
  const value = { ...run, interventions: run.interventions.toSorted((a, b) => a.at - b.at) };
  if (typeof value.scenario === 'string') return passed(value);
  return checkRunReferences(value, value.scenario) ?? passed(value);
}
