/** Invalid input. Printed to stderr, one line per problem, with exit code 2. */
import type { Problem } from '../engine/index.ts';
import type { LinkProblem } from '../share/link.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { problemText } from '../i18n/problems.ts';

export class UsageError extends Error {
  readonly others: readonly string[];

  constructor(first: string | undefined, others: readonly string[] = []) {
    super(first);
    this.others = others;
  }
}

/** A command's output together with its exit code. */
export interface CommandResult {
  readonly text: string;
  readonly code: number;
  /** Text for stderr about unusable or suspicious input, or null. */
  readonly complaint: string | null;
}

/** Returns what the user types to start `command`, for use in usage texts. */
export type CommandPrefix = (command: string) => string;

/** How commands are started inside the repository. */
export const NPM_RUN: CommandPrefix = (command) => `npm run --silent ${command} --`;

/** Formats a problem in the chosen language, naming the field as the file does. */
export function problemLine({ problems }: CliWords, problem: Problem | LinkProblem): string {
  const { kind, parameters } = problem;
  const field = 'path' in problem ? problem.path : problem.field;
  return forTerminal(problemText(problems, { kind, field, parameters }));
}

/** Replaces non-breaking spaces, so that terminal output can be searched. */
export const forTerminal = (text: string): string => text.replaceAll('\u00a0', ' ');
