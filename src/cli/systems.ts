/** `systems`: what each system claims to show, beside what its runs come to. */
import { parseArgs } from 'node:util';
import { BUILT_IN_SYSTEMS, runName } from '../engine/internal.ts';
import type { Borne, Claim } from '../engine/index.ts';
import { CLI_WORDS } from '../words/cli/index.ts';
import type { CliWords } from '../words/cli/index.ts';
import { choice, languageOf, optionError, whole } from './options.ts';
import { claimsOf } from './systems-runs.ts';
import { NPM_RUN, UsageError } from './usage.ts';
import type { Finding, Invocation } from './usage.ts';

export const systemsUsage = (invocation: Invocation): string =>
  `${invocation('systems')} [NAME] [--runs N] [--from SEED] [--json] [--lang en|hi-Latn|hi] [--help]`;

const RUNS = 20;
const RUNS_MAX = 100_000;

/** A claim as it is printed. */
interface Row extends Pick<Claim, 'id' | 'run' | 'unit' | 'range'>, Borne {
  /** Where the mean of 100 runs or more is claimed to lie, if more is claimed of it than the range. */
  readonly meanRange?: Claim['mean'];
  readonly system: string;
  readonly runs: number;
  readonly says: string;
}

/** Exit code 1 if a claim does not hold. */
export async function systems(
  argv: readonly string[],
  invocation = NPM_RUN,
): Promise<string | Finding> {
  const language = languageOf(argv);
  const words = CLI_WORDS[language];
  const { values, positionals } = parsed(argv, words);
  choice(words, '--lang', values.lang ?? language, Object.keys(CLI_WORDS));
  if (values.help) return `${systemsUsage(invocation)}\n`;
  if (positionals.length > 1)
    throw new UsageError(words.usage.oneScenario({ given: positionals.join(', ') }));
  const runs = whole(words, '--runs', values.runs ?? String(RUNS), 1, RUNS_MAX);
  const from = whole(words, '--from', values.from ?? '1', 0, Number.MAX_SAFE_INTEGER - runs);
  const names = BUILT_IN_SYSTEMS.map(({ scenario }) => scenario.name);
  const asked = positionals.map((name) => choice(words, 'systems', name, names));
  const rows: Row[] = [];
  for (const system of BUILT_IN_SYSTEMS) {
    const { name } = system.scenario;
    if (asked.length > 0 && !asked.includes(name)) continue;
    for (const { claim, borne } of await claimsOf(system, from, runs)) {
      const { id, range, mean } = claim;
      const says = words.claims[name]?.[id] ?? id;
      rows.push({
        system: name,
        id,
        run: runName(system, claim),
        says,
        unit: system.readings[claim.reading]!.unit,
        range,
        ...(mean && { meanRange: mean }),
        runs,
        ...borne,
      });
    }
  }
  return {
    text: values.json ? `${JSON.stringify(rows)}\n` : told(rows, words),
    code: rows.every(({ holds }) => holds) ? 0 : 1,
    complaint: null,
  };
}

function parsed(argv: readonly string[], words: CliWords) {
  try {
    return parseArgs({
      args: [...argv],
      allowPositionals: true,
      options: {
        runs: { type: 'string' },
        from: { type: 'string' },
        lang: { type: 'string' },
        json: { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
      },
    });
  } catch (error) {
    throw optionError(error, words);
  }
}

const rounded = (value: number): string =>
  new Intl.NumberFormat('en-IN', { maximumFractionDigits: 1 }).format(value);

const PRINTED: Readonly<Record<Claim['unit'], (value: number) => string>> = {
  count: rounded,
  share: (value) => `${rounded(value * 100)} %`,
  ms: (value) => `${rounded(value)} ms`,
};

function told(rows: readonly Row[], { systems: says }: CliWords): string {
  return rows
    .map((row) => {
      const print = PRINTED[row.unit];
      const [least, most] = row.range.map(print);
      const measured = says.measured({
        mean: print(row.mean),
        least: print(row.least),
        most: print(row.most),
        within: String(row.within),
        runs: String(row.runs),
      });
      const range = least === most ? least! : says.range({ least: least!, most: most! });
      const [low, high] = row.meanRange?.map(print) ?? [];
      const mean =
        low && high ? `, ${says.onAverage({ range: says.range({ least: low, most: high }) })}` : '';
      return `${row.holds ? says.holds : says.fails}  ${row.system}: ${row.says}\n    ${says.claimed({ range })}${mean}; ${measured}\n`;
    })
    .join('');
}
