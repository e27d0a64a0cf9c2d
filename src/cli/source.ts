/** What the first argument names: a built-in scenario or system, a link, a scenario file, a saved run or a system's file. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { builtIn, builtInName, ENGINE_REVISION, resolveScenario } from '../engine/index.ts';
import type { Micros, Problem, Run } from '../engine/index.ts';
import { decoded } from '../files/decode.ts';
import { BYTES_MAX, TOO_LONG, firstRun, lineOfField, readRunFile } from '../files/run-file.ts';
import type { RunFile } from '../files/run-file.ts';
import { doubtsOfText } from '../files/doubts.ts';
import { decodeLink } from '../share/link.ts';
import type { CliWords } from '../words/cli/index.ts';
import { doubtText } from '../words/problems.ts';
import { UsageError, forTerminal, problemLine } from './usage.ts';

export interface Warning {
  /** With its field, as `--json` has it. */
  readonly text: string;
  /** "my.json, line 31: ", or nothing. */
  readonly place: string;
}

export interface Source {
  readonly run: Run;
  /** Of the text itself. */
  readonly warnings: readonly Warning[];
  /** The moment at which it was saved; 0 = it is a beginning. */
  readonly saved: Micros;
  /**
   * Where a field stands that a problem or a doubt leads to, which showed only with the options laid over
   * it (`run`): "my.json, line 31: ". Empty where it stands in no file.
   */
  readonly place: (run: Run, path: string) => string;
}

export function sourceRun(what: string, words: CliWords): Source {
  const nowhere = { saved: 0, warnings: [], place: () => '' };
  // A file called `Mumbai` is not the built-in `mumbai`.
  const name = builtIn(what) || !existsSync(what) ? builtInName(what) : undefined;
  if (name !== undefined) return { run: firstRun(name), ...nowhere };
  if (what.includes('#') || /^\d+\.[A-Za-z0-9_-]*$/.test(what)) {
    const link = decodeLink(what);
    if (!link.ok) throw new UsageError(`${shortened(what)}: ${problemLine(words, link.problem)}`);
    const { run, playhead, migrated } = link.value;
    const warnings = migrationWarnings(migrated, words);
    return {
      ...nowhere,
      run: { ...run, engineRevision: ENGINE_REVISION },
      saved: playhead,
      warnings,
    };
  }
  return fileRun(what, words);
}

function migrationWarnings(migrated: true | undefined, { problems }: CliWords): Warning[] {
  const { made, migrated: change } = problems.revisions;
  return migrated ? [{ text: `${made({ newer: false })} ${change}`, place: '' }] : [];
}

/** A link is known again by its beginning; three dots say that it went on. */
function shortened(link: string): string {
  const shown = 40;
  return link.length > shown ? `${link.slice(0, shown)}…` : link;
}

/** Problems that are told one by one: whoever mends a file wants the next one, too. */
const MOST_PROBLEMS = 5;

const placeOf = (path: string, words: CliWords, parameters: Problem['parameters']): string =>
  [path, ...placeIn(words, parameters)].join(', ');

function refusal(path: string, words: CliWords, problems: readonly Problem[]): UsageError {
  const lines = problems
    .slice(0, MOST_PROBLEMS)
    .map((one) => `${placeOf(path, words, one.parameters)}: ${problemLine(words, one)}`);
  const more = problems.length - lines.length;
  if (more > 0) lines.push(words.warnings.more({ n: String(more) }));
  const [first = '', ...others] = lines;
  return new UsageError(first, others);
}

export function fileRun(path: string, words: CliWords): Source {
  const text = textOf(path, words);
  const read = readRunFile(text);
  if (read.ok) return sourceOf(path, words, read.file);
  throw refusal(path, words, [read.problem, ...(read.others ?? [])]);
}

function sourceOf(path: string, words: CliWords, file: RunFile): Source {
  const place = (parameters: Problem['parameters']): string => placeOf(path, words, parameters);
  const { run, playhead, json, migrated } = file;
  return {
    run: { ...run, engineRevision: ENGINE_REVISION },
    saved: playhead ?? lastAnswerOf(run),
    warnings: [
      ...migrationWarnings(migrated, words),
      ...doubtsOfText(json).map((doubt) => ({
        text: `${doubt.path}: ${forTerminal(doubtText(words.problems, doubt))}`,
        place: `${place({ line: json.lineOf(doubt.path) })}: `,
      })),
    ],
    place: (now, field) => {
      const line = lineOfField(file, now, field);
      return line === null ? '' : `${place({ line })}: `;
    },
  };
}

/** When the last hand of a run, if any, has its answer or will never have one. */
function lastAnswerOf(run: Run): Micros {
  const scenario = resolveScenario(run);
  const clients = scenario.ok ? scenario.value.clients : [];
  const ends = run.interventions.map((act) => {
    const client = act.kind === 'invoke' && clients.find(({ id }) => id === act.client);
    return act.at + (client ? client.deadline : 0);
  });
  return Math.max(0, ...ends);
}

/** "line 31", or "line 31, column 4" where the text is no JSON. */
function placeIn(
  { problems }: CliWords,
  { line, column }: Readonly<Record<string, string | number>>,
): string[] {
  if (line === undefined) return [];
  const where = { line: String(line), column: String(column) };
  return [column === undefined ? problems.line(where) : problems.column(where)];
}

function textOf(path: string, words: CliWords): string {
  try {
    if (statSync(path).size <= BYTES_MAX) return decoded(readFileSync(path));
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code;
    throw new UsageError(
      reason === 'ENOENT'
        ? words.usage.nothingCalled({ what: path })
        : words.usage.cannotRead({ path, reason: reason ?? words.unknownReason }),
    );
  }
  throw new UsageError(`${path}: ${problemLine(words, TOO_LONG)}`);
}
