/** A run <-> the fields of a link: what has a position or a code is told by it. */
import {
  MODES,
  BUILT_IN,
  checkRunReferences,
  migratedRun,
  parseRun,
  parseRunOf,
  resolveScenario,
  writtenOut,
} from '../engine/index.ts';
import type { Intervention, Run, Scenario } from '../engine/index.ts';
import { packInterventions, unpackInterventions } from './interventions.ts';
import { refused, refusedRun } from './problem.ts';
import type { Read } from './problem.ts';

/** The fields of a run; as read, any of them may be anything. */
export interface PackedRun {
  /** A position in the library, or a whole scenario. */
  readonly scenario: unknown;
  /** 0 = the scenario's own. */
  readonly mode: unknown;
  /** Pairs of path and value; 0 = none. */
  readonly settings: unknown;
  readonly seed: unknown;
  /** Flat integers; 0 = none. */
  readonly interventions: unknown;
  readonly engineRevision: unknown;
}

/**
 * What systems resolve to. The runs of a link have few between them and are packed again and again, as
 * other objects whenever they come from the worker: so it is known by what they say.
 */
const resolved = new Map<string, Scenario>();
/** More than a link has runs. */
const RESOLVED_MAX = 32;

function scenarioOf(run: Run): Read<Scenario> {
  const { scenario, mode, settings } = run;
  const named = typeof scenario === 'string' ? scenario : writtenOut(scenario);
  const system = `${mode} ${writtenOut(settings)} ${named}`;
  let value = resolved.get(system);
  if (!value) {
    const anew = resolveScenario({ ...run, interventions: [] });
    if (!anew.ok) return refusedRun(anew.problem);
    ({ value } = anew);
    if (resolved.size >= RESOLVED_MAX) resolved.clear();
    resolved.set(system, value);
  }
  const unknown = checkRunReferences(run, value);
  return unknown ? refusedRun(unknown.problem) : { ok: true, value };
}

/** All that can be looked at in a run, in its order. */
export function keysOf(run: Run): readonly NonNullable<Scenario['shown']>[] {
  const scenario = scenarioOf(run);
  const services = scenario.ok ? Object.entries(scenario.value.services) : [];
  return services.flatMap(([service, { initial }]) =>
    Object.keys(initial).map((key) => ({ service, key })),
  );
}

/** Refused when the run does not resolve. Its first `told` hands are left out. */
export function packRun(run: Run, told = 0): Read<PackedRun> {
  const scenario = scenarioOf(run);
  if (!scenario.ok) return scenario;
  const hands = packInterventions(run.interventions.slice(told), scenario.value);
  const value: PackedRun = {
    scenario: scenarioField(run.scenario),
    mode: run.mode === undefined ? 0 : MODES.indexOf(run.mode) + 1,
    settings: run.settings.length > 0 ? run.settings.map(({ path, value }) => [path, value]) : 0,
    seed: run.seed,
    interventions: hands.length > 0 ? hands : 0,
    engineRevision: run.engineRevision,
  };
  return { ok: true, value };
}

/** Built-in scenarios by position in the library; 0 would be trimmed if last, but never is. */
function scenarioField(scenario: Run['scenario']): number | Scenario {
  if (typeof scenario !== 'string') return scenario;
  return BUILT_IN.findIndex(({ name }) => name === scenario);
}

/**
 * `onMigrated`: called if it had to be changed to run on this engine. `begun`: hands that come before the packed
 * ones. `judged`: its scenario, where that was read before.
 */
export function readRun(
  packed: PackedRun,
  onMigrated: () => void,
  begun: readonly Intervention[] = [],
  judged?: Run['scenario'],
): Read<Run> {
  const bare = readBare(packed, onMigrated, judged);
  if (!bare.ok) return bare;
  const scenario = scenarioOf(bare.value);
  if (!scenario.ok) return scenario;
  const numbers = packed.interventions;
  if (numbers === 0 && begun.length === 0) return bare;
  if (numbers !== 0 && !areIntegers(numbers)) {
    return refused('wrong-type', 'interventions', { expected: 'Array' });
  }
  const hands = unpackInterventions(numbers === 0 ? [] : numbers, scenario.value);
  if (hands === null) return refused('damaged', 'interventions');
  return checked({ ...bare.value, interventions: [...begun, ...hands] });
}

const areIntegers = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((number) => Number.isSafeInteger(number));

/** The whole once more, interventions included, against the schema and the scenario. */
function checked({ scenario, ...rest }: Run): Read<Run> {
  const run = parseRunOf(scenario, rest);
  if (!run.ok) return refusedRun(run.problem);
  const resolves = scenarioOf(run.value);
  return resolves.ok ? run : resolves;
}

/** The run without its interventions: their ids are positions in the scenario it resolves to. */
function readBare(packed: PackedRun, onMigrated: () => void, judged?: Run['scenario']): Read<Run> {
  let { scenario } = packed;
  if (typeof scenario === 'number') {
    const id = scenario;
    scenario = BUILT_IN[id]?.name;
    if (scenario === undefined)
      return refused('unknown-reference', 'scenario', { what: 'scenario', id });
  } else if (typeof scenario !== 'object') {
    return refused('wrong-type', 'scenario', { expected: 'Object' });
  }
  const settings = readSettings(packed.settings);
  if (settings === null) return refused('wrong-type', 'settings', { expected: 'Array' });
  const code = packed.mode;
  const mode = typeof code === 'number' && code !== 0 ? MODES[code - 1] : undefined;
  if (code !== 0 && mode === undefined)
    return refused('unknown-reference', 'mode', { what: 'mode' });
  const written = {
    scenario,
    ...(mode === undefined ? {} : { mode }),
    settings,
    seed: packed.seed,
    interventions: [],
    engineRevision: packed.engineRevision,
  };
  const whole = migratedRun(written);
  if (whole !== written) onMigrated();
  const { scenario: _, ...rest } = whole;
  const run = judged === undefined ? parseRun(whole) : parseRunOf(judged, rest);
  return run.ok ? run : refusedRun(run.problem);
}

function readSettings(field: unknown): { path: unknown; value: unknown }[] | null {
  if (field === 0) return [];
  if (!Array.isArray(field)) return null;
  const pairs = field as unknown[];
  if (!pairs.every((pair): pair is unknown[] => Array.isArray(pair) && pair.length === 2))
    return null;
  return pairs.map(([path, value]) => ({ path, value }));
}
