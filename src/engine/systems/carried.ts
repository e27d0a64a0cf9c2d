/**
 * Embeds a system (a scenario's demos, measurements and text) in its scenario's `system` field, so
 * that share links, files and the editor preserve it.
 *
 * Editing the scenario can make parts of the system invalid. When the system is read back, those
 * parts are dropped and reported, and the rest is kept.
 */
import type { Problem } from '../validation/problem.ts';
import { isRecordObject } from '../validation/spelling.ts';
import type { UnknownFields } from '../validation/spelling.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { parseScenario } from '../scenario/schema.ts';
import { builtInSystem } from '../run/built-in.ts';
import { validateSystem } from './schema.ts';
import { SetupResolver } from './setup-resolver.ts';
import { startingScenario } from './system.ts';
import type { SystemRecord } from './system.ts';

function restOf({ scenario, ...rest }: SystemRecord): UnknownFields {
  return rest.freePlay ? { ...rest, timeline: scenario.timeline } : rest;
}

export const scenarioWithEmbeddedSystem = (system: SystemRecord): Scenario => ({
  ...startingScenario(system),
  system: restOf(system),
});

/** Rebuilds a system file from its scenario (`carrying`) and its other fields (`rest`). Does not validate. */
export function toSystemFile(carrying: Scenario, rest: UnknownFields): UnknownFields {
  const { system: _, ...scenario } = carrying;
  const { freePlay, timeline = [], ...others } = rest;
  if (freePlay === undefined || scenario.timeline.length > 0)
    return { ...others, version: 1, scenario };
  return { ...others, version: 1, freePlay, scenario: { ...scenario, timeline } };
}

/**
 * Returns the path of the part of the system, such as one demo or one reading, that contains the
 * invalid field.
 */
function partAt({ path }: Problem): string[] {
  const [field = '', item, ...more] = path.split('.');
  if (field === 'scenario') return ['timeline'];
  if (
    item === undefined ||
    ['exercise', 'further', 'grid', 'mechanism', 'prediction', 'preview', 'track'].includes(field)
  )
    return [field];
  return field === 'text' && more.length > 0 ? [field, item, more.join('.')] : [field, item];
}

function without(data: unknown, parts: readonly (readonly string[])[]): unknown {
  if (parts.length === 0 || typeof data !== 'object' || data === null) return data;
  const entries = Object.entries(data).flatMap(([name, value]) => {
    const inner = parts.filter(([first]) => first === name).map(([, ...rest]) => rest);
    return inner.some(({ length }) => length === 0) ? [] : [[name, without(value, inner)] as const];
  });
  return Array.isArray(data) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
}

/**
 * The maximum number of rounds of dropping invalid items from a system. Several rounds may be
 * needed, because dropping one item can make others invalid.
 */
const ROUNDS = 8;

/** A system that was read from a scenario's `system` field. */
export interface EmbeddedSystem {
  readonly record: SystemRecord;
  /** The name of the built-in system to take the UI text from, if `record` has no text of its own. */
  readonly builtIn?: string;
  /** The system's top-level fields from which invalid items were dropped. */
  readonly reduced: readonly string[];
}

/** Returns the base scenario if this one is a variant (`system.variantOf`), or else the scenario itself. */
export function baseScenarioOf(scenario: Run['scenario']): Run['scenario'] {
  const system = typeof scenario === 'string' ? undefined : scenario.system;
  const base = isRecordObject(system) ? system['variantOf'] : undefined;
  if (base === undefined || typeof base === 'string') return base ?? scenario;
  const parsed = parseScenario(base);
  return parsed.ok ? parsed.value : scenario;
}

/** Returns the scenario's system, either as the name of a built-in one or as an inline definition. */
export function systemFieldOf(scenario: Run['scenario']): Scenario['system'] {
  const base = baseScenarioOf(scenario);
  return typeof base === 'string' ? base : base.system;
}

/**
 * Returns the system of a run's scenario, without any parts that no longer fit the scenario after
 * editing.
 */
export const systemOf = (scenario: Run['scenario']): EmbeddedSystem | undefined =>
  readEmbeddedSystem(scenario).carried;

export interface EmbeddedSystemReport {
  readonly carried: EmbeddedSystem | undefined;
  /** The first validation problem that caused all or part of the system to be dropped. */
  readonly problem: Problem | undefined;
  /**
   * The paths of the invalid parts that were dropped from the system. The list is empty if the
   * whole system was rejected.
   */
  readonly omitted: readonly string[];
}

/**
 * Returns the name of a dropped part: `field.id` for a list item with an id, and otherwise its
 * path. Ids are preferred because indexes shift as invalid items are dropped.
 */
function partName(rest: UnknownFields, part: readonly string[]): string {
  const [field = '', index] = part;
  const list = rest[field];
  const item: unknown = Array.isArray(list) ? list[Number(index)] : undefined;
  const id = isRecordObject(item) ? item['id'] : undefined;
  return typeof id === 'string' ? `${field}.${id.slice(0, 40)}` : part.join('.');
}

/** Returns a problem if `scenario.system` names an unknown system, or is a variant of an invalid scenario. */
function baseProblem({ system }: Scenario): Problem | undefined {
  const base = isRecordObject(system) ? system['variantOf'] : system;
  const path = isRecordObject(system) ? 'variantOf' : 'system';
  if (base === undefined) return undefined;
  if (typeof base === 'string') {
    const parameters = { what: 'system', id: base.slice(0, 40) };
    return builtInSystem(base) ? undefined : { kind: 'unknown-reference', path, parameters };
  }
  const parsed = parseScenario(base);
  if (!parsed.ok)
    return { ...parsed.problem, path: [path, parsed.problem.path].filter(Boolean).join('.') };
  return typeof parsed.value.system === 'string' ? baseProblem(parsed.value) : undefined;
}

/** Reads the system attached to a scenario. Invalid parts are dropped and reported. */
export function readEmbeddedSystem(scenario: Run['scenario']): EmbeddedSystemReport {
  const name = systemFieldOf(scenario);
  const known = typeof name === 'string' ? builtInSystem(name) : undefined;
  const builtIn = known && { builtIn: known.scenario.name };
  if (typeof scenario === 'string') {
    const carried = known && { record: known, ...builtIn, reduced: [] };
    return { carried, problem: undefined, omitted: [] };
  }
  let problem = baseProblem(scenario);
  if (problem) return { carried: undefined, problem, omitted: [] };
  let rest = known ? restOf(known) : name;
  const reduced = new Set<string>();
  const omitted = new Set<string>();
  const resolver = new SetupResolver();
  for (let round = 0; isRecordObject(rest) && round < ROUNDS; round++) {
    const { system, problems } = validateSystem(toSystemFile(scenario, rest), !known, resolver);
    if (system) {
      const carried = { record: system, ...builtIn, reduced: [...reduced] };
      return { carried, problem, omitted: [...omitted] };
    }
    // A problem with an empty `path` concerns the whole system, so removing invalid parts cannot fix it.
    const ofWhole = problems.find(({ path }) => path === '');
    if (ofWhole) return { carried: undefined, problem: ofWhole, omitted: [] };
    problem ??= problems[0];
    const parts = problems.map(partAt);
    for (const part of parts) {
      reduced.add(part[0]!);
      omitted.add(partName(rest, part));
    }
    rest = without(rest, parts) as UnknownFields;
  }
  return { carried: undefined, problem, omitted: [] };
}

const FIELDS = {
  site: ['site', 'fromSite', 'toSite'],
  host: ['host', 'hosts', 'pairs', 'between'],
  fibre: ['fibres'],
  cut: [],
  client: ['client', 'watcher'],
  service: ['service', 'participant'],
  key: ['key', 'payee'],
};

/** Returns the scenario with an id renamed throughout its embedded system. */
export function withIdRenamedInSystem(
  scenario: Scenario,
  what: keyof typeof FIELDS,
  from: string,
  to: string,
): Scenario {
  const fields: readonly string[] = FIELDS[what];
  const renamed = (data: unknown, field: string): unknown => {
    if (Array.isArray(data)) return data.map((item) => renamed(item, field));
    if (!isRecordObject(data)) return data === from && fields.includes(field) ? to : data;
    return Object.fromEntries(
      Object.entries(data).map(([name, value]) => [name, renamed(value, name)]),
    );
  };
  const { system } = scenario;
  return isRecordObject(system)
    ? { ...scenario, system: renamed(system, '') as UnknownFields }
    : scenario;
}
