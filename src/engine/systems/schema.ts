/** A system as a file: its shape, its limits, and whether all that it refers to exists. Never throws. */
import * as v from 'valibot';
import { contradiction, unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { list, micros, text, timer, word } from '../format/fields.ts';
import { LIMITS } from '../format/limits.ts';
import { passed, refused } from '../format/problem.ts';
import type { Parsed } from '../format/problem.ts';
import { parseShape } from '../format/shape.ts';
import { isFields, matcher, respelled } from '../format/spelling.ts';
import { isOfOtherRun, measurementsIn } from '../reading/evaluate.ts';
import { MEASURES_MAX, checkNames, idsIn, namedReading, names } from '../reading/schema.ts';
import { assign } from '../scenario/assign.ts';
import { respelledScenario } from '../scenario/respell.ts';
import { intervention, parseChosen, parseScenario, setting } from '../scenario/schema.ts';
import { resolveScenario } from '../scenario/settings.ts';
import type { Scenario, Setting } from '../scenario/types.ts';
import { runOf } from './runs.ts';
import type { Poll, Setup, SystemRecord } from './system.ts';

const MOST = { variants: 16, readings: 64, claims: 128 };

const optional = v.exactOptional;
const time = micros(0, LIMITS.duration);
const finite = v.pipe(v.number(), v.finite('number'));
const range = v.pipe(v.array(finite), v.minLength(2), v.maxLength(2));
const poll = v.strictObject({ reading: word, equals: finite, every: timer });
const named = <T extends v.GenericSchema>(item: T, most: number) =>
  v.pipe(v.record(word, item), v.maxEntries(most));

const value = v.lazy((data) =>
  Array.isArray(data) ? list(text, LIMITS.hosts) : setting.entries.value,
);
const variant = v.strictObject({
  only: optional(v.strictObject({ service: names, site: names })),
  settings: optional(list(v.strictObject({ path: text, value }), LIMITS.settings)),
  timeline: optional(list(intervention, LIMITS.timeline)),
  crashLeader: optional(
    v.strictObject({ service: word, from: time, when: poll, restartAfter: timer }),
  ),
});

const claim = v.strictObject({
  id: word,
  variant: optional(word),
  strategy: optional(word),
  reading: word,
  range,
  at: optional(v.lazy((data) => (isFields(data) ? poll : time))),
  mean: optional(range),
});

const systemSchema = v.strictObject({
  version: v.literal(1),
  scenario: v.unknown(),
  variants: optional(named(variant, MOST.variants), {}),
  readings: named(namedReading, MOST.readings),
  claims: optional(list(claim, MOST.claims), []),
});

/** Whether it is meant as a system, and not as a scenario or a saved run. */
export const isSystem = (data: unknown): boolean =>
  isFields(data) &&
  ['scenario', 'readings'].every((field) => matcher(Object.keys(data))(field) !== undefined);

/** As somebody typed it, in the spelling of a clean file. */
export function respelledSystem(data: unknown): unknown {
  const shaped = respelled(systemSchema, data);
  if (!isFields(shaped) || !('scenario' in shaped)) return shaped;
  return { ...shaped, scenario: respelledScenario(shaped['scenario']) };
}

const below = (path: string, { problem }: Refused): Refused =>
  refused(problem.kind, [path, problem.path].filter(Boolean).join('.'), problem.parameters);

export function parseSystem(data: unknown): Parsed<SystemRecord> {
  const shape = parseShape(systemSchema, data);
  if (!shape.ok) return shape;
  const { version: _, ...written } = shape.value;
  const scenario = parseScenario(written.scenario);
  if (!scenario.ok) return below('scenario', scenario);
  // The schema has checked that each range is a pair.
  const system = { ...written, scenario: scenario.value } as unknown as SystemRecord;
  return checkClaims(system) ?? checkVariants(system) ?? checkRuns(system) ?? passed(system);
}

function checkName(what: string, id: string | undefined, among: object, path: string) {
  if (id === undefined || Object.hasOwn(among, id)) return null;
  const choices = Object.keys(among).join(', ');
  return refused('unknown-reference', `${path}.${what}`, { what, id, choices });
}

/** A reading under another strategy or mode would simulate a whole run for each look. */
function checkPoll({ readings }: SystemRecord, { reading }: Poll, path: string): Refused | null {
  const problem = checkName('reading', reading, readings, path);
  if (problem) return problem;
  const other = measurementsIn(readings[reading]!).find(isOfOtherRun);
  const field = other?.strategy === undefined ? 'mode' : 'strategy';
  return other ? contradiction(path, 'either', `readings.${reading}.${field}`) : null;
}

function checkClaims(system: SystemRecord): Refused | null {
  const { scenario, variants, readings, claims } = system;
  for (const [index, { at, ...one }] of claims.entries()) {
    const path = `claims.${index}`;
    if (claims.findIndex(({ id }) => id === one.id) < index)
      return refused('duplicate', `${path}.id`, { id: one.id });
    const reversed = (['range', 'mean'] as const).find((f) => one[f] && one[f][0] > one[f][1]);
    const problem =
      checkName('reading', one.reading, readings, path) ??
      checkName('variant', one.variant, variants, path) ??
      checkName('strategy', one.strategy, scenario.strategies ?? {}, path) ??
      (typeof at === 'object' ? checkPoll(system, at, `${path}.at`) : null) ??
      (reversed && contradiction(`${path}.${reversed}.0`, 'above', `${path}.${reversed}.1`));
    if (problem) return problem;
  }
  return null;
}

function checkVariants(system: SystemRecord): Refused | null {
  const ids = idsIn([system.scenario]);
  for (const [name, { only = {}, settings = [], crashLeader }] of Object.entries(system.variants)) {
    const path = `variants.${name}`;
    const draft = JSON.parse(JSON.stringify(system.scenario)) as Scenario;
    for (const [index, one] of settings.entries()) {
      const { problem } = assign(draft, one.path, one.value as Setting['value']) ?? {};
      if (problem)
        return refused(problem.kind, `${path}.settings.${index}.path`, problem.parameters);
    }
    const changed = parseChosen(draft);
    const problem =
      (changed.ok ? null : below(`${path}.settings`, changed)) ??
      checkNames(only, ids, `${path}.only`) ??
      (crashLeader && checkPoll(system, crashLeader.when, `${path}.crashLeader.when`));
    if (problem) return problem;
  }
  return null;
}

/** Every run that the system can ask for resolves, and has what is asked of it. */
function checkRuns(system: SystemRecord): Refused | null {
  const { variants, readings, claims } = system;
  const resolved = new Map<string, Parsed<Scenario>>();
  const resolve = (setup: Setup): Parsed<Scenario> => {
    const name = JSON.stringify([setup.variant, setup.strategy]);
    if (!resolved.has(name)) resolved.set(name, resolveScenario(runOf(system, setup, 1)));
    return resolved.get(name)!;
  };
  const plain = resolve({});
  if (!plain.ok) return below('scenario', plain);
  const scenarios = [plain.value];
  for (const [variant, { crashLeader }] of Object.entries(variants)) {
    const one = resolve({ variant });
    if (!one.ok) return below(`variants.${variant}`, one);
    if (crashLeader && !Object.hasOwn(one.value.services, crashLeader.service))
      return unknown('service', crashLeader.service, `variants.${variant}.crashLeader.service`);
    scenarios.push(one.value);
  }
  const ids = idsIn(scenarios);
  for (const [name, reading] of Object.entries(readings)) {
    if (measurementsIn(reading).length > MEASURES_MAX)
      return refused('too-large', `readings.${name}`, { limit: MEASURES_MAX, of: 'items' });
    const problem = checkNames(reading, ids, `readings.${name}`);
    if (problem) return problem;
  }
  for (const [index, one] of claims.entries()) {
    const others = measurementsIn(readings[one.reading]!).map((m) => ({ ...one, ...m }));
    for (const setup of [one, ...others]) {
      const run = resolve(setup);
      if (!run.ok) return below(`claims.${index}`, run);
      if (typeof one.at === 'number' && one.at > run.value.duration)
        return contradiction(`claims.${index}.at`, 'above', 'scenario.duration');
    }
  }
  return null;
}
