import { MODES, matcher, microsOf } from '../engine/internal.ts';
import type { Micros, Mode, Run, Language, TargetPreset } from '../engine/internal.ts';
import { LINK_LANGUAGES } from '../formats/link/link.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import type { CommandInput } from './define-command.ts';
import { TARGETS_OPTION } from './definitions/shared.ts';
import type { SIMULATE } from './definitions/simulate.ts';
import type { OptionValues } from './definitions/types.ts';
import { withSuggestion } from './suggest.ts';
import { UsageError } from './usage.ts';

export interface SimulateOptions {
  /** A built-in scenario's name, a file, a share link or just its URL fragment. Null with --list. */
  readonly source: string | null;
  readonly mode: Mode | null;
  readonly protocolPath: string | null;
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
  readonly json: boolean;
  readonly language: Language;
}

const RUNS_MAX = 100_000;
const UNTIL_MAX: Micros = 86_400_000_000;

/** Finds `--lang` without parsing the other arguments, so that their errors can be translated. */
export function languageOf(argv: readonly string[]): Language {
  const at = argv.findIndex((word) => word === '--lang' || word.startsWith('--lang='));
  const named = argv[at] === '--lang' ? argv[at + 1] : argv[at]?.slice('--lang='.length);
  return matcher(LINK_LANGUAGES)(named ?? '') ?? 'en';
}

export function simulateOptions({
  values,
  positionals,
  words,
  usageText,
}: CommandInput<typeof SIMULATE>): SimulateOptions {
  const { usage } = words;
  if (positionals.length > 1)
    throw new UsageError(usage.oneScenario({ givenArgument: positionals.join(', ') }));
  const source = positionals[0] ?? null;
  if (source === null && !values.list) {
    throw new UsageError(usage.whatToSimulate({ usageText }));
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

type Values = OptionValues<typeof SIMULATE.options>;

/** Validates the parsed options of `simulate`, and of other commands that share them. */
export function optionsFrom(values: Values, words: CliWords): SimulateOptions {
  if (values.protocol !== undefined && values.mode !== undefined)
    throw new UsageError(words.usage.notBoth({ option: '--protocol', otherOption: '--mode' }));
  return {
    source: null,
    protocolPath: values.protocol ?? null,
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
    targets: choice(
      words,
      '--targets',
      values.targets ?? TARGETS_OPTION.default,
      TARGETS_OPTION.choices,
    ),
    listsScenarios: values.list ?? false,
    json: values.json ?? false,
    language: choice(words, '--lang', values.lang ?? 'en', LINK_LANGUAGES),
  };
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
  const message = words.usage.oneOf({ option, allowedValues: list, givenArgument: value });
  throw new UsageError(withSuggestion(message, value, allowed, words));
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
