/** Parses scenario, system and saved-run files for both the app and the CLI. Every error has a line number. */
import { builtInSystems } from '../../engine/internal.ts';
import {
  ENGINE_REVISION,
  LIMITS,
  migrateRun,
  migrateScenario,
  migrateSystem,
  parseRun,
  parseScenario,
  resolveScenario,
  normalizeRunSpelling,
  respelledScenario,
  scenarioProblems,
  indexOfInvalidSetting,
  withTimeSettingsInMicros,
  builtInSystem,
  toSystemFile,
  looksLikeSystemFile,
  validateSystem,
  normalizeSystemSpelling,
  scenarioWithEmbeddedSystem,
  baseScenarioOf,
} from '../../engine/internal.ts';
import type { Micros, Migration, Problem, Run } from '../../engine/internal.ts';
import { migrateParsedJson, withLineNumber } from './migrated-json.ts';
import { readJson, FILE_TOO_LONG_PROBLEM } from './json.ts';
import type { ParsedJson } from './json.ts';
import { isBareNumber } from './warnings.ts';

export interface RunFile {
  readonly run: Run;
  /** The playback time at which the run was saved, or null if the file has none. */
  readonly playhead: Micros | null;
  /** The file's JSON, with spellings normalized. */
  readonly json: ParsedJson;
  /** Returns whether the file gives the scenario's field at `path` as a number without a unit. */
  readonly lacksUnit: (path: string) => boolean;
}

export type ReadRunFileResult =
  | { readonly ok: true; readonly file: RunFile }
  /**
   * The result for an invalid file. `data` is the parsed content, or undefined if the file is not
   * valid JSON.
   */
  | {
      readonly ok: false;
      readonly problem: Problem;
      readonly otherProblems?: readonly Problem[];
      readonly data?: unknown;
    };

/**
 * The maximum file size in bytes. It allows the longest permitted text in UTF-16, plus a byte order
 * mark.
 */
export const MAX_RUN_FILE_BYTES = 2 * LIMITS.text + 2;

export function readRunFile(text: string): ReadRunFileResult {
  if (text.length > LIMITS.text) return { ok: false, problem: FILE_TOO_LONG_PROBLEM };
  const written = readJson(text);
  if (!written.ok) return written;
  const read = migrateParsedJson(written.value, migrationOf(written.value));
  // Drop `$schema`, which only code editors use.
  const whole = without('$schema', read.value);
  const lacksUnit = (path: string): boolean =>
    isBareNumber(whole, path) || isBareNumber(whole, `scenario.${path}`);
  if (looksLikeSystemFile(whole))
    return readSystem({ ...read, value: normalizeSystemSpelling(whole) }, lacksUnit);
  const playhead = playheadOf(whole);
  const { json, run } = parseLeniently({
    ...read,
    value: playhead === null ? whole : without('playhead', whole),
  });
  if (run.ok) {
    const carried = carriedProblems(run.value, isRun(json) ? 'scenario.system' : 'system');
    if (carried.length > 0) return refusal(json, carried);
    const file: RunFile = { run: withTimeSettingsInMicros(run.value), playhead, json, lacksUnit };
    return { ok: true, file };
  }
  const others = problemsIn(json).filter(({ path }) => path !== run.problem.path);
  return refusal(json, [run.problem, ...others]);
}

function migrationOf(json: ParsedJson): Migration {
  if (looksLikeSystemFile(json.value)) return migrateSystem;
  return isRun(json) ? migrateRun : migrateScenario;
}

function refusal(json: ParsedJson, problems: readonly Problem[]): ReadRunFileResult {
  const [problem, ...otherProblems] = problems.map((found) => withLineNumber(json, found));
  return { ok: false, problem: problem!, otherProblems, data: json.value };
}

function readSystem(json: ParsedJson, lacksUnit: RunFile['lacksUnit']): ReadRunFileResult {
  const { system, problems } = validateSystem(json.value);
  if (!system) return refusal(json, problems);
  return {
    ok: true,
    file: { run: newRunOf(scenarioWithEmbeddedSystem(system)), playhead: null, json, lacksUnit },
  };
}

/**
 * Validates the system (demos, measurements and text) that is embedded in the run's scenario. The
 * problems' paths are prefixed with `path`.
 */
function carriedProblems(run: Run, path: string): readonly Problem[] {
  const scenario = baseScenarioOf(run.scenario);
  if (typeof scenario === 'string' || scenario.system === undefined) return [];
  const { system } = scenario;
  if (typeof system === 'object') {
    const { problems } = validateSystem(toSystemFile(scenario, system));
    return problems.map((problem) => ({
      ...problem,
      path: [path, problem.path.replace(/^scenario\./, '')].filter(Boolean).join('.'),
    }));
  }
  if (builtInSystem(system)) return [];
  const choices = builtInSystems()
    .map((candidate) => candidate.scenario.name)
    .join(', ');
  return [{ kind: 'unknown-reference', path, parameters: { what: 'system', id: system, choices } }];
}

/** Returns a new run of the scenario, with seed 1 and no settings or interventions. */
export const newRunOf = (scenario: Run['scenario']): Run => ({
  scenario,
  settings: [],
  seed: 1,
  interventions: [],
  engineRevision: ENGINE_REVISION,
});

/** Parses the file strictly. If that fails, normalizes its spellings and tries again. */
function parseLeniently(written: ParsedJson) {
  const parse = (json: ParsedJson) => (isRun(json) ? parseRun(json.value) : freshRun(json));
  const run = parse(written);
  if (run.ok && isResolvable(run.value)) return { json: written, run };
  const value = (isRun(written) ? normalizeRunSpelling : respelledScenario)(written.value);
  if (JSON.stringify(value) === JSON.stringify(written.value)) return { json: written, run };
  const json = { ...written, value };
  return { json, run: parse(json) };
}

/**
 * True if the run's scenario exists and its settings can be applied. An inline scenario with no settings needs no
 * check, because the parser has already validated it.
 */
const isResolvable = (run: Run): boolean =>
  (typeof run.scenario !== 'string' && run.settings.length === 0) || resolveScenario(run).ok;

/**
 * Returns all problems in the file's scenario, with paths relative to the file. The file's other
 * fields are not checked.
 */
function problemsIn(json: ParsedJson): readonly Problem[] {
  if (!isRun(json)) return isGroup(json.value) ? scenarioProblems(json.value) : [];
  const { scenario } = json.value as { readonly scenario: unknown };
  if (!isGroup(scenario)) return [];
  return scenarioProblems(scenario).map((problem) => ({
    ...problem,
    path: `scenario.${problem.path}`,
  }));
}

function without(name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) return value;
  return Object.fromEntries(Object.entries(value).filter(([field]) => field !== name));
}

/** Returns a saved run's playhead in microseconds, or null if it is missing or invalid. */
function playheadOf(value: unknown): Micros | null {
  if (typeof value !== 'object' || value === null || !('scenario' in value)) return null;
  const { playhead } = value as { readonly playhead?: unknown };
  return Number.isSafeInteger(playhead) && Number(playhead) >= 0 ? Number(playhead) : null;
}

const isGroup = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isRun = ({ value }: ParsedJson): boolean =>
  typeof value === 'object' && value !== null && 'scenario' in value;

function freshRun({ value }: ParsedJson): ReturnType<typeof parseRun> {
  const scenario = parseScenario(value);
  return scenario.ok ? { ok: true, value: newRunOf(scenario.value) } : scenario;
}

/**
 * Returns the line of the file to report for a problem at `path` in `run`, or null if that field
 * did not come from the file.
 */
export function lineOfField({ run: own, json }: RunFile, run: Run, path: string): number | null {
  const setting = indexOfInvalidSetting(run);
  if (setting !== null) {
    return setting < own.settings.length ? json.lineOf(`settings.${setting}`) : null;
  }
  if (!isRun(json) || path.startsWith('interventions.')) return json.lineOf(path);
  return typeof own.scenario === 'string' ? null : json.lineOf(`scenario.${path}`);
}

/** Serializes a run as the JSON text of a run file. */
export function runFileText(run: Run, playhead?: Micros): string {
  return JSON.stringify(playhead === undefined ? run : { ...run, playhead });
}
