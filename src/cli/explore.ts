/**
 * The `explore` command. Given a whiteboard (a run that is stepped by hand), it searches for the
 * shortest sequence of steps that causes a violation. Given a history, it searches for systems that
 * could produce that history.
 */
import { existsSync } from 'node:fs';
import { ProtocolError, loadSandboxFor } from '../engine/internal.ts';
import {
  ALLOWANCES,
  BOARD_LIMITS,
  NO_MEMORY,
  boardOf,
  changeRemembering,
  rememberedRequests,
  searchBoard,
} from '../whiteboard/model.ts';
import type { Board, BoardSearch, BoardSearchResult } from '../whiteboard/model.ts';
import { linkTo } from '../formats/link/link-to.ts';
import type { CliWords } from './text/index.ts';
import { protocolProblemText } from '../ui/text/protocol-problem.ts';
import { printed } from './chosen-run.ts';
import { defineCommand } from './define-command.ts';
import { EXPLORE } from './definitions/explore.ts';
import { HISTORY_ALLOWANCES, exploreHistory } from './explore-history.ts';
import { requestText, storyLines } from './explore-text.ts';
import { STDIN, fileText } from './input.ts';
import { linkLines } from './link-lines.ts';
import { protocolSource } from './protocol-file.ts';
import { runInText, shortened, sourceRun } from './source.ts';
import { UsageError, showProgress } from './usage.ts';

const EXIT_CODES = { none: 0, found: 1, error: 2, unfinished: 3 };

/**
 * Loads the whiteboard to search, and switches it to the user's protocol if `protocol` is given. If
 * the argument `what` names a file, `text` is the file's content; otherwise `text` is null.
 */
async function chosenBoard(
  what: string,
  text: string | null,
  protocol: string | undefined,
  words: CliWords,
) {
  const { run, warnings } =
    text === null ? await sourceRun(what, words) : runInText(text, what, words);
  const source = protocol === undefined ? undefined : await protocolSource(protocol, words);
  await loadSandboxFor([run, { custom: { source } }]);
  try {
    const opened = boardOf(run);
    if (!opened) throw new UsageError(words.explore.noBoard({ givenArgument: shortened(what) }));
    if (opened.board.simulation.history.length === 0)
      throw new UsageError(words.explore.noRequests);
    const changed =
      source === undefined
        ? { board: opened.board, memory: NO_MEMORY, skipped: 0, overflow: 0 }
        : changeRemembering(opened.board, NO_MEMORY, { mode: 'custom', source });
    const overflow = opened.overflow + changed.overflow;
    const skipped = opened.skipped + changed.skipped - overflow;
    const remarks = [
      ...(skipped > 0 ? [words.explore.skipped({ count: skipped })] : []),
      ...(overflow > 0
        ? [words.explore.overflow({ count: overflow, limit: BOARD_LIMITS.steps })]
        : []),
    ];
    const requests = rememberedRequests(changed.board, changed.memory);
    return { run: changed.board.run, requests, warnings, remarks };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new UsageError(protocolProblemText(words.problems, error.problem));
  }
}

function resultOf(search: BoardSearch, words: CliWords): BoardSearchResult {
  for (const progress of searchBoard(search)) {
    showProgress(progress.kind === 'searching' ? words.explore.progress(progress) : '');
    if (progress.kind !== 'searching') return progress;
  }
  throw new Error('the search ended without a result');
}

function verdictLines(result: BoardSearchResult, goalName: string, words: CliWords): string[] {
  const { explore: text } = words;
  const { states, depth, untried } = result;
  if (result.kind === 'error') return [protocolProblemText(words.problems, result.problem)];
  if (result.kind === 'none') return [text.none({ goalName, states })];
  if (result.kind === 'found') {
    const found = text[result.isShortest ? 'found' : 'foundOwn'];
    return [found({ goalName, states, stepCount: result.actions.length })];
  }
  const faultNames = untried.map((fault) => text.untriedFaults[fault]);
  return [
    ...(result.limit === 'faults'
      ? [text.undecided({ goalName, states })]
      : [text.unfinished({ goalName, states, depth }), text.limits[result.limit]]),
    ...(faultNames.length > 0 ? [text.untried({ faultNames })] : []),
  ];
}

export const explore = defineCommand(
  EXPLORE,
  async ({ values, positionals: [what], language, words }) => {
    const content = what === STDIN || existsSync(what!) ? await fileText(what!, words) : null;
    // Treat a file as a history unless it is JSON. A whiteboard's file is a JSON object, and a
    // history never starts with a brace.
    if (content !== null && !/^\s*\{/.test(content) && !what!.endsWith('.json'))
      return exploreHistory({ path: what!, content, values, language, words });
    const forHistory = values.allow?.find((fault) => HISTORY_ALLOWANCES.includes(fault));
    if (forHistory || values.system)
      throw new UsageError(
        words.explore.onlyForHistory({ option: forHistory ? `--allow ${forHistory}` : '--system' }),
      );
    const { goal = 'anomaly', allow = [], states: maxStates, steps: maxSteps } = values;
    const { run, requests, warnings, remarks } = await chosenBoard(
      what!,
      content,
      values.protocol,
      words,
    );
    const allows = Object.fromEntries(allow.map((fault) => [fault, true]));
    const result = resultOf(
      {
        run,
        requests,
        goal,
        allows,
        ...(maxStates && { maxStates }),
        ...(maxSteps && { maxSteps }),
      },
      words,
    );
    const { kind, states, depth, anyDelay, untried } = result;
    const allowed = ALLOWANCES.filter((fault) => result.allows[fault]);
    const story: Board | undefined = 'run' in result ? boardOf(result.run)!.board : undefined;
    const link = story ? linkTo({ run: story.run, until: story.simulation.now }) : null;
    const { explore: text } = words;
    const lines = [
      ...verdictLines(result, text.goals[goal], words),
      text.requests({ requestList: result.requests.map(requestText).join('; ') }),
      text.allowed({
        faultNames: [
          anyDelay ? text.anyDelay : text.anyOrder,
          ...allowed.map((fault) => text.faults[fault]),
        ],
      }),
      ...(story ? ['', ...storyLines(story, words), '', ...linkLines(link, words)] : []),
    ];
    const report = {
      verdict: kind,
      goal,
      requests: result.requests,
      allowed,
      untried,
      anyDelay,
      states,
      depth,
      limit: kind === 'unfinished' ? result.limit : null,
      steps: 'actions' in result ? result.actions : null,
      shortest: kind === 'found' ? result.isShortest : null,
      error: kind === 'error' ? result.problem : null,
      link,
    };
    const output = printed(
      values.json ? report : `${lines.join('\n')}\n`,
      warnings,
      remarks,
      words,
    );
    return { ...output, exitCode: EXIT_CODES[kind] };
  },
);
