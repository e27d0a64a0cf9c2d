/**
 * Loads the run that a command-line argument names: a built-in scenario, a share link, or a file.
 */

import { existsSync } from 'node:fs';
import { BUILT_IN } from '../course/content/systems/index.ts';
import {
  builtIn,
  matchBuiltInScenarioName,
  ENGINE_REVISION,
  resolveScenario,
} from '../engine/internal.ts';
import type { Micros, Problem, Run } from '../engine/internal.ts';
import { newRunOf, lineOfField, readRunFile } from '../formats/scenario/run-file.ts';
import type { RunFile } from '../formats/scenario/run-file.ts';
import { systemTextWarnings } from '../formats/scenario/text-warnings.ts';
import { duplicateFieldWarnings } from '../formats/scenario/warnings.ts';
import { parseUrlParts } from '../formats/link/address.ts';
import { decodeLink } from '../formats/link/link.ts';
import type { CliWords } from './text/index.ts';
import { fileWarningText } from '../ui/text/problems.ts';
import { readInputText, inputName } from './input.ts';
import { withSuggestion } from './suggest.ts';
import { UsageError, withPlainSpaces, problemLine } from './usage.ts';

export interface InputWarning {
  /** The message, prefixed with the field's path, as printed by `--json`. */
  readonly text: string;
  /** Location prefix such as "my.json, line 31: ", or empty. */
  readonly location: string;
}

export interface LoadedRun {
  readonly run: Run;
  readonly warnings: readonly InputWarning[];
  /** Simulated time at which the run was saved; 0 for a new run. */
  readonly savedPlayhead: Micros;
  /** Returns the location prefix ("my.json, line 31: ") of the field at `path`; empty if not in a file. */
  readonly locationOf: (run: Run, path: string) => string;
  readonly lacksUnit: RunFile['lacksUnit'];
}

export async function loadRunArgument(what: string, words: CliWords): Promise<LoadedRun> {
  const nowhere: Omit<LoadedRun, 'run'> = {
    savedPlayhead: 0,
    warnings: [],
    locationOf: () => '',
    lacksUnit: () => false,
  };
  // Prefer an exact built-in name, then an existing file, then a built-in name in another letter case.
  const name = builtIn(what) || !existsSync(what) ? matchBuiltInScenarioName(what) : undefined;
  if (name !== undefined) return { run: newRunOf(name), ...nowhere };
  const isLink = parseUrlParts(what).fragment !== null || /^\d+\.(?!json)/.test(what);
  if (isLink && !existsSync(what)) {
    const link = decodeLink(what);
    if (!link.ok)
      throw new UsageError(`${truncateArgument(what)}: ${problemLine(words, link.problem)}`);
    const { run, playhead } = link.value;
    return {
      ...nowhere,
      run: { ...run, engineRevision: ENGINE_REVISION },
      savedPlayhead: playhead,
      warnings: revisionWarnings(run, words),
    };
  }
  return loadRunFromFile(what, words);
}

const revisionWarnings = ({ engineRevision }: Run, { problems }: CliWords): InputWarning[] =>
  engineRevision < ENGINE_REVISION ? [{ text: problems.olderEngine, location: '' }] : [];

export function truncateArgument(link: string): string {
  const shown = 40;
  return link.length > shown ? `${link.slice(0, shown)}…` : link;
}

const MOST_PROBLEMS = 5;

const placeOf = (path: string, words: CliWords, parameters: Problem['parameters']): string =>
  [inputName(path), ...placeIn(words, parameters)].join(', ');

function invalidFileError(path: string, words: CliWords, problems: readonly Problem[]): UsageError {
  const lines = problems
    .slice(0, MOST_PROBLEMS)
    .map(
      (problem) => `${placeOf(path, words, problem.parameters)}: ${problemLine(words, problem)}`,
    );
  const more = problems.length - lines.length;
  if (more > 0) lines.push(words.warnings.more({ fieldCount: String(more) }));
  const [first = '', ...others] = lines;
  return new UsageError(first, others);
}

export async function loadRunFromFile(path: string, words: CliWords): Promise<LoadedRun> {
  const names = BUILT_IN.map(({ name }) => name);
  const missing = words.usage.nothingCalled({ givenArgument: path });
  const text = await readInputText(path, words, withSuggestion(missing, path, names, words));
  return loadRunFromText(text, path, words);
}

/**
 * Parses a run from `text`, the content of the file at `path`. Throws a `UsageError` that lists the
 * problems if the file is invalid.
 */
export function loadRunFromText(text: string, path: string, words: CliWords): LoadedRun {
  const read = readRunFile(text);
  if (read.ok) return sourceOf(path, words, read.file);
  throw invalidFileError(path, words, [read.problem, ...(read.otherProblems ?? [])]);
}

function sourceOf(path: string, words: CliWords, file: RunFile): LoadedRun {
  const place = (parameters: Problem['parameters']): string => placeOf(path, words, parameters);
  const { run, playhead, json } = file;
  return {
    run: { ...run, engineRevision: ENGINE_REVISION },
    savedPlayhead: playhead ?? endOfInterventions(run),
    warnings: [
      ...revisionWarnings(run, words),
      ...[...duplicateFieldWarnings(json), ...systemTextWarnings(run, json)].map((warning) => ({
        text: `${warning.path}: ${withPlainSpaces(fileWarningText(words.problems, warning))}`,
        location: `${place({ line: json.lineOf(warning.path) })}: `,
      })),
    ],
    lacksUnit: file.lacksUnit,
    locationOf: (now, field) => {
      const line = lineOfField(file, now, field);
      return line === null ? '' : `${place({ line })}: `;
    },
  };
}

/**
 * Returns the time by which all of the run's interventions have ended. A client request (`invoke`)
 * is taken to end at its deadline.
 */
function endOfInterventions(run: Run): Micros {
  const scenario = resolveScenario(run);
  const clients = scenario.ok ? scenario.value.clients : [];
  const ends = run.interventions.map((intervention) => {
    const client =
      intervention.kind === 'invoke' && clients.find(({ id }) => id === intervention.client);
    return intervention.at + (client ? client.deadline : 0);
  });
  return Math.max(0, ...ends);
}

function placeIn(
  { problems }: CliWords,
  { line, column }: Readonly<Record<string, string | number>>,
): string[] {
  if (line === undefined) return [];
  const where = { line: String(line), column: String(column) };
  return [column === undefined ? problems.line(where) : problems.column(where)];
}
