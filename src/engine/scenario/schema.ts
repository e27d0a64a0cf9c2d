/**
 * The valibot schema of scenarios and runs, version 1: shape and ranges. It must stay equal to
 * types.ts (asserted below); what refers to what is checked in references.ts. Every parse function
 * returns a value or a problem and never throws.
 */
import * as v from 'valibot';
import {
  id,
  integer,
  key,
  list,
  micros,
  number,
  shareOrTime,
  text,
  timer,
  title,
  word,
} from '../format/fields.ts';
import { latency } from '../format/latency.ts';
import { LIMITS } from '../format/limits.ts';
import { passed, refused } from '../format/problem.ts';
import type { Parsed, Problem } from '../format/problem.ts';
import type { Same } from '../format/same-type.ts';
import { judgeShape, parseShape } from '../format/shape.ts';
import { INVARIANTS } from '../measure/invariants.ts';
import { PROTOCOLS } from '../protocol/index.ts';
import { MODES } from '../protocol/modes.ts';
import { keySettings } from './key-schema.ts';
import { allReferenceProblems, checkReferences, checkRunReferences } from './references.ts';
import { checkStrategies } from './strategies.ts';
import type { Act, Intervention, Run, Scenario, TimelineEntry } from './types.ts';
import { workload } from './workload-schema.ts';

const rupees = integer(-LIMITS.money, LIMITS.money);
const at = micros(1, LIMITS.duration);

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
});

export const mode = v.picklist(MODES);
const level = v.picklist([
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
]);
export const LEVELS = level.options;

const levelOrCount = v.union([level, integer(1, LIMITS.hosts)], 'level');

/** Each protocol's settings, under its name. */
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
  mode,
  switchable: v.exactOptional(v.boolean()),
  hosts: list(id, LIMITS.hosts, 1),
  serviceMicros: v.exactOptional(micros(0, LIMITS.service)),
  initial: v.pipe(v.record(key, rupees), v.maxEntries(LIMITS.keys)),
  keys: v.exactOptional(v.record(key, keySettings)),
  checks: v.exactOptional(
    v.strictObject({
      first: timer,
      pause: micros(LIMITS.checkPauseMin, LIMITS.timer),
      growth: integer(1, 10),
      most: integer(1, LIMITS.checks),
    }),
  ),
  read: v.exactOptional(levelOrCount),
  write: v.exactOptional(levelOrCount),
  quorum: v.exactOptional(v.picklist(['strict', 'sloppy'])),
  readRepair: v.exactOptional(v.picklist(['off', 'async', 'blocking'])),
  ...settingsOf(PROTOCOLS),
});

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
  at: v.exactOptional(list(v.strictObject({ site: id, host: id }), LIMITS.hosts, 1)),
  keys: v.exactOptional(integer(1, LIMITS.keys)),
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
  fibres: list(id, LIMITS.fibres, 1),
  where: v.exactOptional(list(integer(0, 1000), LIMITS.fibres)),
  oneWay: v.exactOptional(v.boolean()),
  groups: list(v.strictObject({ name: id, hosts: list(id, LIMITS.hosts, 1) }), LIMITS.hosts),
});

const change = v.variant('kind', [
  v.strictObject({ kind: v.literal('pay'), amount: integer(1, LIMITS.money) }),
  v.strictObject({ kind: v.literal('add'), amount: rupees }),
  v.strictObject({
    kind: v.literal('act'),
    name: word,
    fields: v.record(word, v.union([text, integer(0, LIMITS.money)])),
  }),
  v.strictObject({ kind: v.literal('set'), amount: rupees }),
]);

const act: v.GenericSchema<unknown, Act> = v.variant('kind', [
  v.strictObject({ kind: v.literal('check'), key }),
  v.strictObject({ kind: v.literal('change'), key, change }),
]);

export const interventions = v.variant('kind', [
  v.strictObject({
    kind: v.literal('cut'),
    at,
    fibres: list(id, LIMITS.fibres, 1),
    where: v.exactOptional(list(integer(0, 1000), LIMITS.fibres)),
  }),
  v.strictObject({ kind: v.literal('heal'), at, fibres: list(id, LIMITS.fibres, 1) }),
  v.strictObject({ kind: v.literal('crash'), at, host: id }),
  v.strictObject({ kind: v.literal('restart'), at, host: id }),
  v.strictObject({ kind: v.literal('invoke'), at, client: id, act }),
  v.strictObject({
    kind: v.picklist(['block', 'unblock', 'hold', 'release']),
    at,
    pairs: list(v.strictTuple([id, id]), LIMITS.hosts * LIMITS.hosts, 1),
  }),
  v.strictObject({ kind: v.picklist(['pause', 'resume']), at, host: id }),
  v.strictObject({
    kind: v.literal('skew'),
    at,
    host: id,
    offset: micros(-LIMITS.timer, LIMITS.timer),
  }),
  v.strictObject({
    kind: v.literal('set'),
    at,
    path: text,
    value: shareOrTime,
  }),
  v.strictObject({
    kind: v.literal('storm'),
    at,
    fibres: list(id, LIMITS.fibres, 1),
    duration: at,
  }),
  v.strictObject({ kind: v.literal('move'), at, client: id, host: id }),
  v.strictObject({
    kind: v.literal('members'),
    at,
    service: id,
    hosts: list(id, LIMITS.hosts, 1),
  }),
  v.strictObject({ kind: v.literal('switch'), at, service: id, mode }),
  v.strictObject({
    kind: v.literal('message'),
    at,
    deed: v.picklist(['drop', 'double', 'hold', 'release']),
    message: v.strictObject({
      class: v.picklist(['request', 'copy', 'vote', 'answer', 'beat', 'repair']),
      between: v.exactOptional(v.strictTuple([id, id])),
      relayed: v.exactOptional(v.literal(true)),
      serves: v.exactOptional(
        v.strictObject({ client: id, operation: integer(0, LIMITS.operations) }),
      ),
      nth: v.exactOptional(integer(0, LIMITS.operations)),
    }),
    duration: v.exactOptional(at),
  }),
  v.strictObject({ kind: v.literal('answer'), at, client: id, tells: v.exactOptional(rupees) }),
]);

export const intervention: v.GenericSchema<unknown, Intervention> = interventions;

const decision = {
  id: v.exactOptional(id),
  by: v.exactOptional(id),
  off: v.exactOptional(v.boolean()),
};
const timelineEntry = v.variant(
  'kind',
  interventions.options.map(({ entries }) => v.strictObject({ ...entries, ...decision })),
) as v.GenericSchema as v.GenericSchema<unknown, TimelineEntry>;

const invariant = v.strictObject({
  name: v.picklist(INVARIANTS),
  promisedIn: list(v.union([mode, id]), MODES.length + LIMITS.strategies),
  note: v.exactOptional(text),
});

const finite = v.pipe(v.number(), v.finite('number'));

export const setting = v.strictObject({
  path: text,
  value: v.union([text, finite, v.boolean(), list(v.union([text, finite]), LIMITS.keys)]),
});

/** The shape of a scenario; published as JSON Schema, and never applied but by the functions below. */
export const scenarioSchema = v.strictObject({
  version: v.literal(1),
  name: title,
  duration: at,
  detectionDelay: micros(0, LIMITS.latency),
  transport: v.exactOptional(v.picklist(['tcp', 'datagram'])),
  sites: list(site, LIMITS.sites, 1),
  fibres: list(fibre, LIMITS.fibres),
  paths: v.exactOptional(list(path, LIMITS.sites * LIMITS.sites)),
  remoteExtra: v.exactOptional(micros(0, LIMITS.latency)),
  hosts: list(host, LIMITS.hosts, 1),
  services: v.pipe(v.record(word, service), v.minEntries(1, 'some'), v.maxEntries(LIMITS.services)),
  clients: list(client, LIMITS.clients),
  crowd: v.exactOptional(crowd),
  cuts: v.exactOptional(list(namedCut, LIMITS.cuts), []),
  timeline: v.exactOptional(list(timelineEntry, LIMITS.timeline), []),
  invariants: v.exactOptional(list(invariant, INVARIANTS.length)),
  strategies: v.exactOptional(
    v.pipe(v.record(word, list(setting, LIMITS.settings, 1)), v.maxEntries(LIMITS.strategies)),
  ),
  shown: v.exactOptional(v.strictObject({ service: id, key })),
  system: v.exactOptional(v.union([word, v.record(v.string(), v.unknown())])),
});

export const runSchema = v.strictObject({
  scenario: v.union([word, scenarioSchema]),
  mode: v.exactOptional(mode),
  settings: list(setting, LIMITS.settings),
  seed: integer(0, Number.MAX_SAFE_INTEGER),
  interventions: list(intervention, LIMITS.interventions),
  engineRevision: integer(1, 1_000_000),
});

const restOfRun = v.omit(runSchema, ['scenario']);

true satisfies Same<v.InferOutput<typeof scenarioSchema>, Scenario>;
true satisfies Same<v.InferOutput<typeof runSchema>, Run>;

/** What keeps a text from being a name, of a thing, a service or a wallet; null = it can be one. */
export function nameProblem(text: string, of: 'id' | 'word' | 'key'): Problem | null {
  const named = parseShape({ id, word, key }[of], text);
  return named.ok ? null : named.problem;
}

/** The same whatever its strategies say: a run has chosen one, or none. */
export function parseChosen(data: unknown): Parsed<Scenario> {
  const shape = parseShape(scenarioSchema, data);
  if (!shape.ok) return shape;
  return checkReferences(shape.value) ?? shape;
}

/** Validates a scenario that is already plain data. */
export function parseScenario(data: unknown): Parsed<Scenario> {
  const parsed = parseChosen(data);
  return parsed.ok ? (checkStrategies(parsed.value, parseChosen) ?? parsed) : parsed;
}

/**
 * What is wrong with a scenario, as far as it can be seen at once: all of its shape, else the first of
 * every kind of reference. Empty exactly when `parseScenario` passes it.
 */
export function scenarioProblems(data: unknown): readonly Problem[] {
  const { value, problems } = judgeShape(scenarioSchema, data);
  if (problems.length > 0) return problems;
  const found = allReferenceProblems(value as Scenario);
  const strategy = found.length > 0 ? null : checkStrategies(value as Scenario, parseChosen);
  return strategy ? [strategy.problem] : found;
}

/** One in which all that is wrong, if anything, can be put right by other values in its fields; else null. */
export function unfinishedScenario(data: unknown): Scenario | null {
  const { value, isBuilt } = judgeShape(scenarioSchema, data);
  return isBuilt ? (value as Scenario) : null;
}

/** Validates a run that is already plain data; its scenario may be a name (checked when resolved). */
export function parseRun(data: unknown): Parsed<Run> {
  // First by itself: inside a union its problems would only be called "neither of the two".
  const own = (data as { readonly scenario?: unknown } | null | undefined)?.scenario;
  if (typeof own === 'object' && own !== null) {
    const scenario = parseScenario(own);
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

/** Validates all else that a run says, of a scenario that has been judged: an own one may be long. */
export function parseRunOf(scenario: Run['scenario'], rest: unknown): Parsed<Run> {
  const run = parseShape(restOfRun, rest);
  return run.ok ? inOrder({ scenario, ...run.value }) : run;
}

function inOrder(run: Run): Parsed<Run> {
  // In the order in which they act: equal instants keep the order they were written in.
  const value = { ...run, interventions: run.interventions.toSorted((a, b) => a.at - b.at) };
  if (typeof value.scenario === 'string') return passed(value);
  return checkRunReferences(value, value.scenario) ?? passed(value);
}

/** Validates the text of a scenario file. */
export function loadScenario(text: string): Parsed<Scenario> {
  if (text.length > LIMITS.text)
    return refused('too-large', '', { limit: LIMITS.text, of: 'characters' });
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return refused('not-json', '');
  }
  return parseScenario(data);
}
