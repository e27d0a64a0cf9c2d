/** `explore`: searches a whiteboard for a shortest violation. */
import {
  ProtocolError,
  boardOf,
  changeBoardSettings,
  loadSandboxFor,
  searchBoard,
} from '../engine/internal.ts';
import type { Board, BoardSearch, BoardSearchResult } from '../engine/internal.ts';
import { linkTo } from '../formats/link/link-to.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { protocolProblemText } from '../i18n/protocol-problem.ts';
import { printed } from './chosen-run.ts';
import { defineCommand } from './define-command.ts';
import { EXPLORE } from './definitions/explore.ts';
import { storyLines } from './explore-text.ts';
import { linkLines } from './link-lines.ts';
import { protocolSource } from './protocol-file.ts';
import { shortened, sourceRun } from './source.ts';
import { UsageError, showProgress } from './usage.ts';

const EXIT_CODES = { none: 0, found: 1, error: 2, unfinished: 3 };

async function chosenBoard(what: string, protocol: string | undefined, words: CliWords) {
  const { run, warnings } = await sourceRun(what, words);
  const source = protocol === undefined ? undefined : await protocolSource(protocol, words);
  await loadSandboxFor([run, { custom: { source } }]);
  try {
    const opened = boardOf(run);
    if (!opened) throw new UsageError(words.explore.noBoard({ givenArgument: shortened(what) }));
    if (opened.board.simulation.history.length === 0)
      throw new UsageError(words.explore.noRequests);
    if (source === undefined) return { run: opened.board.run, warnings, skipped: opened.skipped };
    const changed = changeBoardSettings(opened.board, { mode: 'custom', source });
    return { run: changed.board.run, warnings, skipped: opened.skipped + changed.skipped };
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

export const explore = defineCommand(EXPLORE, async ({ values, positionals: [what], words }) => {
  const { goal = 'violation', allow = [], states: maxStates, steps: maxSteps } = values;
  const { run, warnings, skipped } = await chosenBoard(what!, values.protocol, words);
  const allowed = EXPLORE.options.allow.choices.filter((fault) => allow.includes(fault));
  const allows = Object.fromEntries(allowed.map((fault) => [fault, true]));
  const result = resultOf(
    { run, goal, allows, ...(maxStates && { maxStates }), ...(maxSteps && { maxSteps }) },
    words,
  );
  const { kind, states, depth, anyDelay } = result;
  const story: Board | undefined = 'run' in result ? boardOf(result.run)!.board : undefined;
  const link = story ? linkTo({ run: story.run, until: story.simulation.now }) : null;
  const { explore: text } = words;
  const goalName = text.goals[goal];
  const lines = [
    kind === 'error'
      ? protocolProblemText(words.problems, result.problem)
      : text[kind]({ goalName, states, depth, stepCount: story?.steps.length ?? 0 }),
    ...(kind === 'unfinished' ? [text.limits[result.limit]] : []),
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
    allowed,
    anyDelay,
    states,
    depth,
    limit: kind === 'unfinished' ? result.limit : null,
    steps: 'actions' in result ? result.actions : null,
    error: kind === 'error' ? result.problem : null,
    link,
  };
  const remarks = skipped > 0 ? [text.skipped({ count: skipped })] : [];
  const output = printed(values.json ? report : `${lines.join('\n')}\n`, warnings, remarks, words);
  return { ...output, exitCode: EXIT_CODES[kind] };
});
