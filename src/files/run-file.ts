/**
 * A scenario or a system as a file, or a whole run with its settings and hands: the one way in for the page and the
 * command line. Every problem has its `line`.
 */
import {
  ENGINE_REVISION,
  LIMITS,
  migratedRun,
  parseRun,
  parseScenario,
  resolveScenario,
  respelledRun,
  respelledScenario,
  scenarioProblems,
  unfitSetting,
  withPlainTimes,
} from '../engine/index.ts';
import type { Micros, Problem, Run } from '../engine/index.ts';
import {
  builtInSystem,
  BUILT_IN_SYSTEMS,
  fileOf,
  isSystem,
  judgeSystem,
  respelledSystem,
  scenarioCarrying,
} from '../engine/internal.ts';
import { readJson } from './json.ts';
import type { Json } from './json.ts';
import { overlongList } from './overlong.ts';

export interface RunFile {
  readonly run: Run;
  /** The moment on screen when it was saved; null where the file does not say. */
  readonly playhead: Micros | null;
  /** As it was written, in the clean spelling. */
  readonly json: Json;
  /** It is of an earlier engine, and had to be changed to run on this one. */
  readonly migrated?: true;
}

export type ReadRunFile =
  | { readonly ok: true; readonly file: RunFile }
  /** `data` is as it was written; undefined where it is no JSON. */
  | {
      readonly ok: false;
      readonly problem: Problem;
      /** What else is wrong with its scenario, as far as it can be seen at once. */
      readonly others?: readonly Problem[];
      readonly data?: unknown;
    };

/** Bytes of a file that is worth reading: some encodings take two for each character. */
export const BYTES_MAX = 2 * LIMITS.text + 2;

/** Too many characters, or bytes. */
export const TOO_LONG: Problem = {
  kind: 'too-large',
  path: '',
  parameters: { limit: LIMITS.text, of: 'characters' },
};

/** What is too long is not looked at any further. */
export function readRunFile(text: string): ReadRunFile {
  if (text.length > LIMITS.text) return { ok: false, problem: TOO_LONG };
  const overlong = overlongList(text);
  if (overlong) return { ok: false, problem: overlong };
  const read = readJson(text);
  if (!read.ok) return read;
  const whole = withoutSchema(read.value.value);
  if (isSystem(whole)) return readSystem({ ...read.value, value: respelledSystem(whole) });
  const playhead = momentOf(whole);
  const { json, run } = asMeant({
    ...read.value,
    value: playhead === null ? whole : without('playhead', whole),
  });
  if (run.ok) {
    const carried = carriedProblems(run.value, isRun(json) ? 'scenario.system' : 'system');
    if (carried.length > 0) return refusal(json, carried);
    const file: RunFile = { run: withPlainTimes(run.value), playhead, json };
    const isMigrated = migratedRun(json.value) !== json.value;
    return { ok: true, file: isMigrated ? { ...file, migrated: true } : file };
  }
  const others = problemsIn(json).filter(({ path }) => path !== run.problem.path);
  return refusal(json, [run.problem, ...others]);
}

function refusal(json: Json, problems: readonly Problem[]): ReadRunFile {
  const [problem, ...others] = problems.map((one) => ({
    ...one,
    parameters: { ...one.parameters, line: json.lineOf(one.path) },
  }));
  return { ok: false, problem: problem!, others, data: json.value };
}

function readSystem(json: Json): ReadRunFile {
  const { system, problems } = judgeSystem(json.value);
  if (!system) return refusal(json, problems);
  return { ok: true, file: { run: firstRun(scenarioCarrying(system)), playhead: null, json } };
}

/** What is wrong with the system that its scenario carries, at `path`. */
function carriedProblems({ scenario }: Run, path: string): readonly Problem[] {
  if (typeof scenario === 'string' || scenario.system === undefined) return [];
  const { system } = scenario;
  if (typeof system === 'object') {
    const { problems } = judgeSystem(fileOf(scenario, system));
    return problems.map((one) => ({
      ...one,
      path: `${path}.${one.path.replace(/^scenario\./, '')}`,
    }));
  }
  if (builtInSystem(system)) return [];
  const choices = BUILT_IN_SYSTEMS.map((one) => one.scenario.name).join(', ');
  return [{ kind: 'unknown-reference', path, parameters: { what: 'system', id: system, choices } }];
}

export const firstRun = (scenario: Run['scenario']): Run => ({
  scenario,
  settings: [],
  seed: 1,
  interventions: [],
  engineRevision: ENGINE_REVISION,
});

/** A file that is sound is taken as it is; only one that is not is respelled, and read again. */
function asMeant(written: Json): { json: Json; run: ReturnType<typeof parseRun> } {
  const parse = (json: Json) => (isRun(json) ? parseRun(migratedRun(json.value)) : freshRun(json));
  const run = parse(written);
  if (run.ok && isResolvable(run.value)) return { json: written, run };
  const value = (isRun(written) ? respelledRun : respelledScenario)(written.value);
  if (JSON.stringify(value) === JSON.stringify(written.value)) return { json: written, run };
  const json = { ...written, value };
  return { json, run: parse(json) };
}

/** Parsing has checked the references of a scenario of its own, but no settings. */
const isResolvable = (run: Run): boolean =>
  (typeof run.scenario !== 'string' && run.settings.length === 0) || resolveScenario(run).ok;

/** With the path of each as it stands in the file; those of a run's own fields come one by one. */
function problemsIn(json: Json): readonly Problem[] {
  if (!isRun(json)) return isGroup(json.value) ? scenarioProblems(json.value) : [];
  const { scenario } = migratedRun(json.value) as { readonly scenario: unknown };
  if (!isGroup(scenario)) return [];
  return scenarioProblems(scenario).map((problem) => ({
    ...problem,
    path: `scenario.${problem.path}`,
  }));
}

/** By `$schema` an editor of code finds what to check the file with: to us it says nothing. */
const withoutSchema = (value: unknown): unknown => without('$schema', value);

function without(name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name)) return value;
  return Object.fromEntries(Object.entries(value).filter(([field]) => field !== name));
}

/** The moment of a saved run, in micros; null where there is none: what else stands there is refused. */
function momentOf(value: unknown): Micros | null {
  if (typeof value !== 'object' || value === null || !('scenario' in value)) return null;
  const { playhead } = value as { readonly playhead?: unknown };
  return Number.isSafeInteger(playhead) && Number(playhead) >= 0 ? Number(playhead) : null;
}

const isGroup = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A saved run is a scenario with its seed and hands around it. */
const isRun = ({ value }: Json): boolean =>
  typeof value === 'object' && value !== null && 'scenario' in value;

function freshRun({ value }: Json): ReturnType<typeof parseRun> {
  const scenario = parseScenario(value);
  return scenario.ok ? { ok: true, value: firstRun(scenario.value) } : scenario;
}

/**
 * The line that brought a problem, or a doubt, which only showed when all was put together: `run` is the
 * file's own, perhaps with more settings behind its own. Null: none of the file did.
 */
export function lineOfField({ run: own, json }: RunFile, run: Run, path: string): number | null {
  const setting = unfitSetting(run);
  if (setting !== null) {
    return setting < own.settings.length ? json.lineOf(`settings.${setting}`) : null;
  }
  if (!isRun(json) || path.startsWith('interventions.')) return json.lineOf(path);
  return typeof own.scenario === 'string' ? null : json.lineOf(`scenario.${path}`);
}
