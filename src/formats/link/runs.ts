import {
  LIMITS,
  builtInScenarios,
  checkRunReferences,
  migrateRun,
  parseRun,
  parseRunWithValidScenario,
  resolveScenario,
  cachedJson,
  HEDGED_REQUESTS_SETTING_PATH,
  idsAbsentFromLayout,
  replicasSettingOf,
} from '../../engine/internal.ts';
import type { Intervention, Run, Scenario } from '../../engine/internal.ts';
import { packInterventions, unpackInterventions } from './interventions.ts';
import { LINK_MODES } from './tables.ts';
import { linkFailure, invalidRunFailure } from './problem.ts';
import type { LinkResult } from './problem.ts';
import { packIntents, unpackIntents } from './meanings.ts';

/** A run as encoded in a share link. The fields are typed `unknown` because decoded input is untrusted. */
export interface PackedRun {
  /** An index into the built-in scenarios, or an inline scenario. */
  readonly scenario: unknown;
  /**
   * The run's mode as a number n, which is the mode's index in `LINK_MODES` plus one, or 0 for the
   * scenario's own mode.
   *
   * If the run's first setting is `hedgedRequests=true`, this field holds -2 - n instead, and that
   * setting is left out of `settings`. This saves space, because every new playground run has the
   * setting. The offset is 2 so that the number stays negative when others.ts adds 1 to it.
   */
  readonly mode: unknown;
  /** The run's settings as [path, value] pairs, or the number 0 if it has none. */
  readonly settings: unknown;
  readonly seed: unknown;
  /** The interventions as a flat list of integers (see interventions.ts), or the number 0 if the run has none. */
  readonly interventions: unknown;
  /**
   * The interventions' `meant` fields as a flat list of integers (see meanings.ts), or the number 0
   * if there are none.
   */
  readonly meanings: unknown;
  readonly engineRevision: unknown;
}

/**
 * State that is shared while the runs of one link are decoded. `cutsShort` allows dropping
 * interventions beyond the limit, and `found.isCutShort` records that some were dropped.
 */
export interface RunDecodeContext {
  readonly cutsShort: boolean;
  readonly found: { isCutShort?: true };
}

/** Cache of resolved scenarios, keyed by content because runs from the worker are new objects each time. */
const resolved = new Map<string, Scenario>();
/** Maximum number of cached resolved scenarios. It exceeds the number of runs that one share link can hold. */
const RESOLVED_MAX = 32;

function scenarioOf(run: Run): LinkResult<Scenario> {
  const { scenario, mode, settings } = run;
  const named = typeof scenario === 'string' ? scenario : cachedJson(scenario);
  const system = `${mode} ${cachedJson(settings)} ${named}`;
  let value = resolved.get(system);
  if (!value) {
    const anew = resolveScenario({ ...run, interventions: [] });
    if (!anew.ok) return invalidRunFailure(anew.problem);
    ({ value } = anew);
    if (resolved.size >= RESOLVED_MAX) resolved.clear();
    resolved.set(system, value);
  }
  const unknown = checkRunReferences(run, value);
  return unknown ? invalidRunFailure(unknown.problem) : { ok: true, value };
}

/**
 * A share link refers to hosts and fibres by index, and those indexes must not depend on how many
 * replicas the user chose. Returns the scenario with such fixed lists: the hosts and fibres of the
 * default replica layout, followed by the hosts that only other layouts have.
 */
function withAllMachines(scenario: Scenario, run: Run): Scenario {
  const usual =
    replicasSettingOf(run) === undefined
      ? scenario
      : builtInScenarios().find(({ name }) => name === run.scenario)!;
  const others = idsAbsentFromLayout(usual, run).map((id) => ({ id, site: id }));
  return { ...scenario, hosts: [...usual.hosts, ...others], fibres: usual.fibres };
}

/** Returns every (service, key) pair of the run that the UI can display, in scenario order. */
export function focusableKeys(run: Run): readonly NonNullable<Scenario['shown']>[] {
  const scenario = scenarioOf(run);
  const services = scenario.ok ? Object.entries(scenario.value.services) : [];
  return services.flatMap(([service, { initial }]) =>
    Object.keys(initial).map((key) => ({ service, key })),
  );
}

/** Packs a run for a share link, omitting its first `skip` interventions. Fails if the run is invalid. */
export function packRun(run: Run, skip = 0): LinkResult<PackedRun> {
  if (run.interventions.length > LIMITS.interventions)
    return linkFailure('too-large', 'interventions', { limit: LIMITS.interventions });
  const own = run.interventions.slice(skip);
  // Validate the run first, so that the encoder never writes a link that the decoder would reject.
  const valid = checked({ ...run, interventions: own });
  const scenario = valid.ok ? scenarioOf(run) : valid;
  if (!scenario.ok) return scenario;
  const names = withAllMachines(scenario.value, run);
  const interventions = packInterventions(own, names);
  const meanings = packIntents(own, names);
  const [first] = run.settings;
  const isHedged = first?.path === HEDGED_REQUESTS_SETTING_PATH && first.value === true;
  const settings = run.settings.slice(isHedged ? 1 : 0);
  const mode = run.mode === undefined ? 0 : LINK_MODES.indexOf(run.mode) + 1;
  const value: PackedRun = {
    scenario: scenarioField(run.scenario),
    mode: isHedged ? -2 - mode : mode,
    settings: packSettings(settings),
    seed: run.seed,
    interventions: interventions.length > 0 ? interventions : 0,
    meanings: meanings.length > 0 ? meanings : 0,
    engineRevision: run.engineRevision,
  };
  return { ok: true, value };
}

export const packSettings = (settings: Run['settings']): unknown =>
  settings.length > 0 ? settings.map(({ path, value }) => [path, value]) : 0;

/**
 * Decodes and validates settings that the link stores but that `run` does not use now, such as the
 * quorum sizes of another mode.
 */
export function unpackSavedSettings(field: unknown, run: Run): LinkResult<Run['settings']> {
  if (field === 0) return { ok: true, value: [] };
  const { scenario, ...rest } = run;
  const { settings } = migrateRun({ settings: readSettings(field) });
  const read = parseRunWithValidScenario(scenario, { ...rest, interventions: [], settings });
  return read.ok ? { ok: true, value: read.value.settings } : invalidRunFailure(read.problem);
}

/** Encodes a built-in scenario as its index. A custom scenario is stored inline. */
function scenarioField(scenario: Run['scenario']): number | Scenario {
  if (typeof scenario !== 'string') return scenario;
  return builtInScenarios().findIndex(({ name }) => name === scenario);
}

/**
 * Decodes a run, and puts the interventions in `prefix` before its own. If the run's scenario has
 * already been validated, pass it as `validated`.
 */
export function unpackRun(
  packed: PackedRun,
  report: RunDecodeContext,
  prefix: readonly Intervention[] = [],
  validated?: Run['scenario'],
): LinkResult<Run> {
  const bare = readBare(packed, validated);
  if (!bare.ok) return bare;
  const scenario = scenarioOf(bare.value);
  if (!scenario.ok) return scenario;
  const numbers = packed.interventions;
  if (numbers === 0 && prefix.length === 0) return bare;
  if (numbers !== 0 && !areIntegers(numbers)) {
    return linkFailure('wrong-type', 'interventions', { expected: 'Array' });
  }
  const names = withAllMachines(scenario.value, bare.value);
  const plain = unpackInterventions(numbers === 0 ? [] : numbers, names);
  if (plain === null) return linkFailure('damaged', 'interventions');
  const meanings = packed.meanings === 0 ? [] : packed.meanings;
  const interventions = areIntegers(meanings) && unpackIntents(plain, meanings, names);
  if (!interventions) return linkFailure('damaged', 'interventions');
  const all = [...prefix, ...interventions];
  if (report.cutsShort && all.splice(LIMITS.interventions).length > 0)
    report.found.isCutShort = true;
  return checked({ ...bare.value, interventions: all });
}

const areIntegers = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((number) => Number.isSafeInteger(number));

function checked({ scenario, ...rest }: Run): LinkResult<Run> {
  const run = parseRunWithValidScenario(scenario, rest);
  if (!run.ok) return invalidRunFailure(run.problem);
  const resolves = scenarioOf(run.value);
  return resolves.ok ? run : resolves;
}

/**
 * Decodes a share link's run without its interventions, which can be decoded only once the scenario
 * is resolved.
 */
function readBare(packed: PackedRun, validated?: Run['scenario']): LinkResult<Run> {
  let { scenario } = packed;
  if (typeof scenario === 'number') {
    const id = scenario;
    scenario = builtInScenarios()[id]?.name;
    if (scenario === undefined)
      return linkFailure('unknown-reference', 'scenario', { what: 'scenario', id });
  } else if (typeof scenario !== 'object') {
    return linkFailure('wrong-type', 'scenario', { expected: 'Object' });
  }
  const settings = readSettings(packed.settings);
  if (settings === null) return linkFailure('wrong-type', 'settings', { expected: 'Array' });
  const isHedged = typeof packed.mode === 'number' && packed.mode <= -2;
  if (isHedged) settings.unshift({ path: HEDGED_REQUESTS_SETTING_PATH, value: true });
  const code = isHedged ? -2 - packed.mode : packed.mode;
  const mode = typeof code === 'number' && code !== 0 ? LINK_MODES[code - 1] : undefined;
  if (code !== 0 && mode === undefined)
    return linkFailure('unknown-reference', 'mode', { what: 'mode' });
  const written = {
    scenario,
    ...(mode === undefined ? {} : { mode }),
    settings,
    seed: packed.seed,
    interventions: [],
    engineRevision: packed.engineRevision,
  };
  const whole = migrateRun(written);
  const { scenario: _, ...rest } = whole;
  const run =
    validated === undefined ? parseRun(whole) : parseRunWithValidScenario(validated, rest);
  return run.ok ? run : invalidRunFailure(run.problem);
}

function readSettings(field: unknown): { path: unknown; value: unknown }[] | null {
  if (field === 0) return [];
  if (!Array.isArray(field)) return null;
  const pairs = field as unknown[];
  if (!pairs.every((pair): pair is unknown[] => Array.isArray(pair) && pair.length === 2))
    return null;
  return pairs.map(([path, value]) => ({ path, value }));
}
