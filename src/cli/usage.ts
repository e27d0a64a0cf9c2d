import type { Problem } from '../engine/internal.ts';
import type { LinkProblem } from '../formats/link/link.ts';
import type { CliWords } from './text/index.ts';
import { problemText } from '../ui/text/problems.ts';

export class UsageError extends Error {
  readonly furtherMessages: readonly string[];

  constructor(first: string | undefined, furtherMessages: readonly string[] = []) {
    super(first);
    this.furtherMessages = furtherMessages;
  }
}

export interface CommandResult {
  readonly text: string;
  readonly exitCode: number;
  /** Text for stderr about unusable or suspicious input, or null. */
  readonly stderr: string | null;
}

/** Returns what a user types to invoke `command`, for usage lines and examples. */
export type InvocationFormatter = (command: string) => string;

export const npmRunInvocation: InvocationFormatter = (command) => `npm run --silent ${command} --`;

/** Returns the translated message for a validation problem or a problem with a share link. */
export function problemLine({ problems }: CliWords, problem: Problem | LinkProblem): string {
  const { kind, parameters } = problem;
  const field = 'path' in problem ? problem.path : problem.field;
  return withPlainSpaces(problemText(problems, { kind, field, parameters }));
}

/** Replaces non-breaking spaces, so that terminal output can be searched. */
export const withPlainSpaces = (text: string): string => text.replaceAll('\u00a0', ' ');

/** Overwrites the progress line on a terminal, or clears it. */
export function showProgress(text = ''): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}
