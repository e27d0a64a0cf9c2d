/** Changes a whiteboard, and describes it for the page, which keeps only its settings and actions. */
import { PUZZLES } from '../../content/puzzles/index.ts';
import type { PuzzleId } from '../../content/puzzles/index.ts';
import {
  BOARD_START,
  applyAction,
  boardAt,
  boardLanes,
  boardOf,
  boardOffers,
  boardVerdicts,
  changeBoardSettings,
  deliverAll,
  diagramOf,
  emptyBoard,
  isAlike,
  openingBoard,
  puzzleAllows,
  puzzleFoul,
  replayActions,
  replayOf,
  solvedAfter,
} from '../../engine/internal.ts';
import type {
  Board,
  BoardAction,
  BoardOffers,
  BoardSettings,
  BoardVerdicts,
  Diagram,
  Micros,
  ReplayedBoard,
  Run,
  Simulation,
  TimedRun,
  WaitingMessage,
} from '../../engine/internal.ts';

/** All that a board follows from. Missing settings are the textbook's. */
export interface BoardScript {
  readonly settings: Partial<BoardSettings>;
  readonly actions: readonly BoardAction[];
  /** It limits the offers. A board that breaks its rules is shown as a free one. */
  readonly puzzle?: PuzzleId | undefined;
}

export type BoardSource =
  | BoardScript
  | (Pick<BoardScript, 'puzzle'> & { readonly run: Run })
  | 'opening';

/** An action is inserted after the step on show. A setting applies to all steps. */
export type BoardChange =
  | { readonly kind: 'act'; readonly action: BoardAction }
  | { readonly kind: 'deliver-all' }
  | { readonly kind: 'set'; readonly changes: Partial<BoardSettings> };

export interface BoardInput {
  readonly source: BoardSource;
  /** The number of steps to show. By default, all. */
  readonly step?: number | undefined;
  readonly change?: BoardChange | undefined;
  /** Names the user's protocol, so that the worker loads its sandbox. */
  readonly custom?: { readonly source: string } | undefined;
}

/** `settings`, `actions` and `whole` are of all steps, and the rest of the first `step` ones. */
export interface BoardView extends BoardScript {
  readonly settings: BoardSettings;
  readonly whole: TimedRun;
  readonly step: number;
  readonly offers: BoardOffers;
  readonly verdicts: BoardVerdicts;
  readonly diagram: Diagram;
  /** The message that the last step on show delivered or dropped. */
  readonly lastMessage: WaitingMessage | null;
  /** The number of actions that were no longer possible. */
  readonly skipped: number;
  /** The number of steps that solved the puzzle, if those on show do. */
  readonly solvedAfter: number | null;
}

const actionsOf = ({ steps }: Board): BoardAction[] => steps.map(({ action }) => action);

type Shown = ReplayedBoard & { readonly step: number };

/** In a puzzle an action replaces the later steps, since with them it might break the rules. */
function changed(whole: Board, step: number, change: BoardChange, isPuzzle: boolean): Shown | null {
  if (change.kind === 'set')
    return { ...changeBoardSettings(whole, change.changes), step: Infinity };
  const shown = boardAt(whole, step);
  const later = isPuzzle ? [] : actionsOf(whole).slice(step);
  const result = change.kind === 'act' ? applyAction(shown, change.action) : deliverAll(shown);
  if (!result.ok) return null;
  // A message that is now delivered sooner has moved, and is not skipped.
  const made = actionsOf(result.board).slice(step);
  const rest = later.filter((one) => !('message' in one && made.some((own) => isAlike(own, one))));
  return { ...replayActions(result.board, rest, shown), step: result.board.steps.length };
}

/** Draws every message, except the questions that wait although their request has ended. */
function drawn(
  { simulation, run, settings }: Board,
  { messages }: BoardOffers,
  recordings: Map<string, unknown>,
  key = 'x',
): Diagram {
  const late = new Set(messages.flatMap(({ id, isLate }) => (isLate ? id : [])));
  const ids = Array.from({ length: simulation.messages.sent + 1 }, (_, id) => id);
  const advance = (recorded: Simulation, time: Micros): void => {
    for (const one of run.interventions.slice(recorded.run.interventions.length))
      recorded.replay(one);
    recorded.runUntil(time);
  };
  const cached = <T>(name: string, compute: () => T): T =>
    (recordings.get(name) ?? recordings.set(name, compute()).get(name)) as T;
  return diagramOf(
    { simulation, replay: { ...replayOf(run), advance }, cached },
    {
      service: Object.keys(simulation.scenario.services)[0]!,
      key,
      from: BOARD_START,
      lanes: boardLanes(settings),
      keeps: ids.filter((id) => !late.has(id)),
      shows: ['elections', 'defeats', 'repairs', 'sides', 'verdict'],
    },
  );
}

function lastMessageOf({ steps, before }: Board): WaitingMessage | null {
  const action = steps.at(-1)?.action;
  if (!before || !action || !('message' in action)) return null;
  return boardOffers(before).messages.find(({ name }) => isAlike(name, action.message)) ?? null;
}

function asPuzzle(id: PuzzleId, shown: Board, offers: BoardOffers): Partial<BoardView> {
  const earlier = actionsOf(shown);
  const actions = offers.actions.filter((action) => puzzleAllows(PUZZLES[id], earlier, action));
  return {
    puzzle: id,
    offers: { ...offers, actions },
    solvedAfter: solvedAfter(PUZZLES[id], shown),
  };
}

/** The task yields nothing if the change is not possible. It resumes its last board, as far as the steps are the same. */
export function createBoardViewer() {
  let last: Board | undefined;
  let lastDrawn: Simulation | undefined;
  /** A step that follows the one drawn last only adds to these. */
  const recordings = new Map<string, unknown>();
  function boardFrom(source: BoardSource): ReplayedBoard | null {
    if (source === 'opening') return { board: openingBoard(), skipped: 0 };
    if ('run' in source) return boardOf(source.run);
    const { settings, actions } = source;
    if (!last || !isAlike(last.settings, settings))
      return replayActions(emptyBoard(settings), actions);
    const known = actionsOf(last);
    const differs = actions.findIndex((action, at) => !isAlike(action, known[at]));
    const shared = differs < 0 ? actions.length : differs;
    return replayActions(boardAt(last, shared), actions.slice(shared));
  }
  return ({ source, step = Infinity, change }: BoardInput): BoardView[] => {
    const start = boardFrom(source);
    const puzzle = source !== 'opening' && source.puzzle;
    const result =
      start && (change ? changed(start.board, step, change, Boolean(puzzle)) : { ...start, step });
    if (!result) return [];
    const board = (last = result.board);
    const shown = boardAt(board, result.step);
    const offers = boardOffers(shown);
    if (shown.before?.simulation !== lastDrawn) recordings.clear();
    lastDrawn = shown.simulation;
    return [
      {
        settings: board.settings,
        actions: actionsOf(board),
        whole: { run: board.run, until: board.simulation.now },
        step: shown.steps.length,
        offers,
        verdicts: boardVerdicts(shown),
        diagram: drawn(
          shown,
          offers,
          recordings,
          puzzle ? PUZZLES[puzzle].requests[0].request.key : undefined,
        ),
        lastMessage: lastMessageOf(shown),
        skipped: result.skipped,
        solvedAfter: null,
        ...(puzzle && !puzzleFoul(PUZZLES[puzzle], board) && asPuzzle(puzzle, shown, offers)),
      },
    ];
  };
}
