/** Bad input: one clear line on stderr for each thing that is wrong, exit code 2. */
import type { Problem } from '../engine/index.ts';
import type { LinkProblem } from '../share/link.ts';
import type { CliWords } from '../words/cli/index.ts';
import { problemText } from '../words/problems.ts';

export class UsageError extends Error {
  readonly others: readonly string[];

  constructor(first: string | undefined, others: readonly string[] = []) {
    super(first);
    this.others = others;
  }
}

/** A result that says by its exit code what was found. */
export interface Finding {
  readonly text: string;
  readonly code: number;
  /** For stderr: what of the input could not be used, or is hardly meant; null: nothing. */
  readonly complaint: string | null;
}

/** What a user types to start a command, up to its options: usage texts begin with it. */
export type Invocation = (command: string) => string;

/** In the repository. */
export const NPM_RUN: Invocation = (command) => `npm run --silent ${command} --`;

/** The sentence of a problem, in the chosen language; the field is named as in the file. */
export function problemLine({ problems }: CliWords, problem: Problem | LinkProblem): string {
  const { kind, parameters } = problem;
  const field = 'path' in problem ? problem.path : problem.field;
  return forTerminal(problemText(problems, { kind, field, parameters }));
}

/** Spaces that do not break are for pages: here somebody may search for what was said. */
export const forTerminal = (text: string): string => text.replaceAll('\u00a0', ' ');
