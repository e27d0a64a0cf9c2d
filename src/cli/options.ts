import { parseArgs } from 'node:util';
import type { ParseArgsConfig } from 'node:util';
import { MODES, matcher, microsOf } from '../engine/index.ts';
import type { Micros, Mode, Run } from '../engine/index.ts';
import { LINK_LANGUAGES } from '../formats/link/link.ts';
import { TARGETS } from '../engine/internal.ts';
import type { Language, TargetPreset } from '../engine/internal.ts';
import { CLI_WORDS } from '../i18n/cli/index.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { NPM_RUN, UsageError } from './usage.ts';
import type { CommandPrefix } from './usage.ts';

export interface SimulateOptions {
  /** A built-in scenario's name, a file, a share link or just its URL fragment. Null with --list or --help. */
  readonly source: string | null;
  readonly mode: Mode | null;
  /** Name of one of the scenario's strategies; null if none was chosen. */
  readonly strategy: string | null;
  readonly settings: Run['settings'];
  /** Use the default settings of the real systems (such as etcd or Cassandra) instead of the simulator's. */
  readonly asShipped: boolean;
  readonly seed: number | null;
  readonly until: Micros | null;
  readonly runs: number | null;
  /** Names of the metrics to compute in a batch of runs; null for all. */
  readonly readings: readonly string[] | null;
  readonly historyPath: string | null;
  /** Export payments to EDN as `update` operations, which only this project's `check` understands. */
  readonly exportsPaymentsAsUpdates: boolean;
  readonly tracePath: string | null;
  readonly printScenario: boolean;
  readonly incident: boolean;
  /** Output the incident report as a printable HTML page. */
  readonly html: boolean;
  readonly targets: TargetPreset;
  readonly listsScenarios: boolean;
  readonly help: boolean;
  readonly json: boolean;
  readonly language: Language;
}

export const simulateUsage = (invocation: CommandPrefix): string =>
  `${invocation('simulate')} <name | file.json | link> ${RUN_USAGE} ` +
  '[--seed N] [--until 60s] [--runs N] [--readings NAME,...] [--history out.jsonl|out.edn] [--updates] [--trace out.json] [--incident [--html] [--targets NAME]] [--print-scenario] [--list] [--json] [--lang en|hi-Latn|hi] [--help]';

const PRESETS = Object.keys(TARGETS) as TargetPreset[];
const RUNS_MAX = 100_000;
const UNTIL_MAX: Micros = 86_400_000_000;

/** Finds `--lang` without parsing the other arguments, so that their errors can be translated. */
export function languageOf(argv: readonly string[]): Language {
  const at = argv.findIndex((word) => word === '--lang' || word.startsWith('--lang='));
  const named = argv[at] === '--lang' ? argv[at + 1] : argv[at]?.slice('--lang='.length);
  return matcher(LINK_LANGUAGES)(named ?? '') ?? 'en';
}

export function simulateOptions(argv: readonly string[], invocation = NPM_RUN): SimulateOptions {
  const { values, positionals, words } = parsed(argv, OPTIONS);
  const { usage } = words;
  if (positionals.length > 1)
    throw new UsageError(usage.oneScenario({ givenArgument: positionals.join(', ') }));
  const source = positionals[0] ?? null;
  if (source === null && !values.list && !values.help) {
    throw new UsageError(usage.whatToSimulate({ usageText: simulateUsage(invocation) }));
  }
  const readings = values.readings?.flatMap((list) => list.trim().split(/\s*,\s*/)) ?? null;
  const asked = values.runs ?? (readings ? '1' : null);
  const runs = asked === null ? null : integerOption(words, '--runs', asked, 1, RUNS_MAX);
  if (runs !== null && (values.history ?? values.trace) !== undefined) {
    throw new UsageError(usage.recordsOneRun);
  }
  const printScenario = values['print-scenario'] ?? false;
  const idle = (['runs', 'readings', 'until', 'history', 'trace', 'incident'] as const).find(
    (name) => name in values,
  );
  if (printScenario && idle)
    throw new UsageError(usage.conflictsWithPrintScenario({ option: `--${idle}` }));
  if (values.incident && runs !== null) throw new UsageError(usage.incidentOfOneRun);
  const lone = (['html', 'targets'] as const).find((name) => name in values && !values.incident);
  if (lone) throw new UsageError(usage.needs({ option: `--${lone}`, otherOption: '--incident' }));
  if (values.html && values.json)
    throw new UsageError(usage.notBoth({ option: '--html', otherOption: '--json' }));
  return { ...optionsFrom(values, words), source, runs, readings };
}

type Values = ReturnType<typeof parsed<typeof OPTIONS>>['values'];

/** Validates the parsed options of `simulate`, and of other commands that share them. */
export function optionsFrom(values: Values, words: CliWords): SimulateOptions {
  return {
    source: null,
    mode: values.mode === undefined ? null : choice(words, '--mode', values.mode, MODES),
    strategy: values.strategy ?? null,
    settings: (values.set ?? []).map((text) => setting(words, text)),
    asShipped: values['as-shipped'] ?? false,
    seed:
      values.seed === undefined
        ? null
        : integerOption(words, '--seed', values.seed, 0, Number.MAX_SAFE_INTEGER),
    until: values.until === undefined ? null : until(words, values.until),
    runs: null,
    readings: null,
    historyPath: values.history ?? null,
    exportsPaymentsAsUpdates: values.updates === true,
    tracePath: values.trace ?? null,
    printScenario: values['print-scenario'] ?? false,
    incident: values.incident ?? false,
    html: values.html ?? false,
    targets: choice(words, '--targets', values.targets ?? 'fintech', PRESETS),
    listsScenarios: values.list ?? false,
    help: values.help ?? false,
    json: values.json ?? false,
    language: choice(words, '--lang', values.lang ?? 'en', LINK_LANGUAGES),
  };
}

export const COMMON_OPTIONS = {
  lang: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

export const RUN_OPTIONS = {
  mode: { type: 'string' },
  strategy: { type: 'string' },
  set: { type: 'string', multiple: true },
  'as-shipped': { type: 'boolean' },
  json: { type: 'boolean' },
  ...COMMON_OPTIONS,
} as const;
export const RUN_USAGE =
  '[--mode cp|ap|tunable] [--strategy NAME] [--as-shipped] [--set path=value]...';

const OPTIONS = {
  ...RUN_OPTIONS,
  seed: { type: 'string' },
  until: { type: 'string' },
  runs: { type: 'string' },
  readings: { type: 'string', multiple: true },
  history: { type: 'string' },
  updates: { type: 'boolean' },
  trace: { type: 'string' },
  incident: { type: 'boolean' },
  html: { type: 'boolean' },
  targets: { type: 'string' },
  'print-scenario': { type: 'boolean' },
  list: { type: 'boolean' },
} as const;

/** Parses a command's arguments. Also returns `words`, the CLI's messages in the language chosen with `--lang`. */
export function parsed<const Options extends NonNullable<ParseArgsConfig['options']>>(
  argv: readonly string[],
  options: Options,
  allowPositionals = true,
) {
  const language = languageOf(argv);
  const words = CLI_WORDS[language];
  try {
    const given = parseArgs({ args: joinNegativeValues(argv), allowPositionals, options });
    const { lang = language }: { lang?: string } = given.values;
    choice(words, '--lang', lang, LINK_LANGUAGES);
    return { ...given, language, words };
  } catch (error) {
    throw error instanceof UsageError ? error : optionError(error, words);
  }
}

/** Rewrites `--seed -1` as `--seed=-1`, so it is reported as a bad number, not an unknown option. */
function joinNegativeValues(argv: readonly string[]): string[] {
  const words: string[] = [];
  for (const word of argv) {
    const before = words.at(-1) ?? '';
    if (/^-\d/.test(word) && /^--[a-z]+$/.test(before))
      words[words.length - 1] = `${before}=${word}`;
    else words.push(word);
  }
  return words;
}

function optionError(error: unknown, { usage }: CliWords): UsageError {
  const { code, message } = error as { readonly code?: string; readonly message: string };
  const option = /--?[^\s<'"=]+/.exec(message)?.[0] ?? message;
  if (code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION')
    return new UsageError(usage.unknownOption({ option }));
  if (code !== 'ERR_PARSE_ARGS_INVALID_OPTION_VALUE') return new UsageError(message.split('\n')[0]);
  const describe = message.includes('does not take an argument')
    ? usage.wantsNoValue
    : usage.wantsValue;
  return new UsageError(describe({ option }));
}

export function choice<T extends string>(
  words: CliWords,
  option: string,
  value: string,
  allowed: readonly T[],
): T {
  const meant = matcher(allowed)(value);
  if (meant !== undefined) return meant;
  const list = allowed.join(', ');
  throw new UsageError(words.usage.oneOf({ option, allowedValues: list, givenArgument: value }));
}

export function integerOption(
  words: CliWords,
  option: string,
  text: string,
  min: number,
  max: number,
): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  const limits = { min: String(min), max: String(max) };
  throw new UsageError(words.usage.whole({ option, ...limits, givenArgument: text }));
}

export function seedOptions(
  words: CliWords,
  values: { readonly runs?: string; readonly from?: string },
  usual: number,
  most = RUNS_MAX,
) {
  const runs = integerOption(words, '--runs', values.runs ?? String(usual), 1, most);
  const last = Number.MAX_SAFE_INTEGER - runs;
  return { runs, from: integerOption(words, '--from', values.from ?? '1', 0, last) };
}

function until(words: CliWords, text: string): Micros {
  const micros = Math.round(microsOf(text.toLowerCase()) ?? 0);
  if (micros >= 1 && micros <= UNTIL_MAX) return micros;
  throw new UsageError(words.usage.until({ givenArgument: text }));
}

/** Parses `path=value` into a setting. The value is a boolean, a number or a string, such as "250 ms". */
function setting(words: CliWords, text: string): Run['settings'][number] {
  const at = text.indexOf('=');
  if (at <= 0) throw new UsageError(words.usage.setting({ givenArgument: text }));
  return { path: text.slice(0, at), value: scalar(text.slice(at + 1)) };
}

function scalar(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  if (/^-?\d+(\.\d+)?(e-?\d+)?$/i.test(text)) return Number(text);
  // Round to whole microseconds, because a shell script may pass a computed time such as 1/3 ms.
  const micros = microsOf(text);
  return micros === null || Number.isInteger(micros) ? text : `${Math.round(micros)} us`;
}
