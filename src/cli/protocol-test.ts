/** Runs `challenge` or `swarm --search` on a worker thread, and prints the result. */
import { findSourceWarnings } from '../engine/internal.ts';
import type { Language } from '../engine/internal.ts';
import type {
  ChallengeId,
  ChallengeInput,
  ChallengeProgress,
  ChallengeResult,
} from '../tools/model.ts';
import { encodeLink } from '../formats/link/link.ts';
import { CLI_WORDS } from './text/index.ts';
import type { CliWords } from './text/index.ts';
import { protocolProblemText, protocolWarningText } from '../ui/text/protocol-problem.ts';
import { microsToMs } from './milliseconds.ts';
import { CODE_TEXT, failureLines, passedTestLines } from './protocol-test-text.ts';
import { shareLinkLines } from './link-lines.ts';
import { createTaskRunner } from './tasks.ts';
import { UsageError, withPlainSpaces, showProgress } from './usage.ts';
import type { CommandResult } from './usage.ts';

/**
 * The input of a protocol test. If `challenge` is omitted, only the random search runs, with every
 * kind of fault.
 */
type TestInput = Omit<ChallengeInput, 'challenge'> & { readonly challenge?: ChallengeId };

const EFFORT = { min: 0.01, max: 100 };
const EXIT_CODES = { passed: 0, failed: 1, error: 2 };

export function parseEffortOption(words: CliWords, givenArgument = '1'): number {
  const effort = Number(givenArgument);
  if (effort >= EFFORT.min && effort <= EFFORT.max) return effort;
  const limits = { min: String(EFFORT.min), max: String(EFFORT.max) };
  throw new UsageError(words.challenge.effort({ ...limits, givenArgument }));
}

function resultOf({ challenge, ...input }: TestInput, language: Language) {
  const { test } = CODE_TEXT[language];
  let last: ChallengeProgress;
  return new Promise<ChallengeResult>((resolve, onError) => {
    const onResult = (progress: ChallengeProgress): void => {
      last = progress;
      if (progress.kind === 'shrinking') showProgress(test.shrinking);
      if (progress.kind === 'searching')
        showProgress(`${Math.floor(progress.share * 100)}% ${test.searching(progress)}`);
    };
    const listener = { onResult, onError, onDone: () => resolve(last as ChallengeResult) };
    if (challenge) createTaskRunner().start('challenge', [{ ...input, challenge }], listener);
    else createTaskRunner().start('searchProtocol', [input], listener);
  }).finally(showProgress);
}

export async function testProtocol(
  input: TestInput,
  language: Language,
  json: boolean,
): Promise<CommandResult> {
  const { challenge, search } = input;
  const words = CLI_WORDS[language];
  const result = await resultOf(input, language);
  const failure = result.kind === 'failed' ? result.counterexample : undefined;
  const problem = result.kind === 'error' ? result.problem : undefined;
  const failing = result.kind === 'error' ? result.failing : failure;
  const encoded =
    failing &&
    encodeLink({ run: failing.run, playhead: failing.at, ...(challenge && { challenge }) });
  const link = encoded?.ok ? encoded.value : null;
  const warnings = await findSourceWarnings(input.custom.source);
  const notes = [
    ...(problem ? [protocolProblemText(words.problems, problem)] : []),
    ...warnings.map((warning) =>
      words.warnings.line({ text: protocolWarningText(words.problems, warning) }),
    ),
  ];
  const ending = {
    exitCode: EXIT_CODES[result.kind],
    stderr: notes.join('\n') || null,
  };
  if (json) {
    const report = {
      challenge: challenge ?? null,
      ...search,
      verdict: result.kind,
      runs: result.kind === 'error' ? null : result.runCount,
      coverage: (result.kind === 'passed' && result.coverage) || null,
      failure: failure?.kind ?? null,
      error: problem ?? null,
      warnings,
      atMs: failing ? microsToMs(failing.at) : null,
      cause: failing?.cause ?? null,
      link,
    };
    return { ...ending, text: `${JSON.stringify(report)}\n` };
  }
  const lines = [
    ...(result.kind === 'passed' ? passedTestLines(language, result) : []),
    ...(failing
      ? [...(await failureLines(language, failing, failure)), '', ...shareLinkLines(link, words)]
      : []),
  ];
  return { ...ending, text: withPlainSpaces(lines.map((line) => `${line}\n`).join('')) };
}
