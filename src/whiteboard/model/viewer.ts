/**
 * The worker task behind the whiteboard's page. It applies a change to a board, and returns a
 * `BoardView` with everything that the page draws.
 *
 * The page does not hold a simulation. It keeps only the board's settings and actions, and sends
 * them with every request. The task rebuilds the board from them, and reuses the previous board for
 * the steps that have not changed.
 */
import { PUZZLES } from '../puzzles/index.ts';
import type { PuzzleId } from '../puzzles/index.ts';
import { BOARD_START_MICROS, diagramOf, createReplayFromStart } from '../../engine/internal.ts';
import {
  EMPTY_BOARD_MEMORY,
  changeSettingsWithMemory,
  updateBoardMemory,
  rememberedRequests,
} from './memory.ts';
import {
  boardActions,
  applyAction,
  boardAt,
  deliverAll,
  emptyBoard,
  firstVisitBoard,
} from './board.ts';
import { labelsOfRun, tidyLabels, withLabels, writesReservedByLabels } from './labels.ts';
import { boardLanes } from './settings.ts';
import { boardFromRun, replayActions } from './replay.ts';
import { availableBoardActions } from './offers.ts';
import { raftServers } from './raft/logs.ts';
import { boardVerdicts } from './verdicts.ts';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { isAllowedInPuzzle, brokenPuzzleRule, stepsToSolve } from './puzzle.ts';
import type {
  Diagram,
  DiagramFault,
  Micros,
  Run,
  Simulation,
  TimedRun,
} from '../../engine/internal.ts';
import type { ActionOf, BoardAction } from './actions.ts';
import type { Board } from './board.ts';
import type { BoardLabels } from './labels.ts';
import type { BoardMemory } from './memory.ts';
import type { AvailableBoardActions } from './offers.ts';
import type { BoardSettings } from './settings.ts';
import type { BoardVerdicts } from './verdicts.ts';
import type { RaftServer } from './raft/logs.ts';
import type { ReplayedBoard } from './replay.ts';
import type { WaitingMessage } from './messages.ts';

/** The data from which a board can be rebuilt. Missing settings take their defaults. */
export interface BoardScript {
  readonly settings: Partial<BoardSettings>;
  readonly actions: readonly BoardAction[];
  readonly labels?: BoardLabels | undefined;
  readonly memory?: BoardMemory | undefined;
  /**
   * The run that was saved for these actions. Actions recorded by an earlier release may no longer
   * be possible. If replaying them skips any, this run is opened instead.
   */
  readonly savedRun?: Run | undefined;
  /**
   * The puzzle that is being played, which restricts the available actions. A board that breaks the
   * puzzle's rules is shown as an ordinary board.
   */
  readonly puzzle?: PuzzleId | undefined;
}

/**
 * What a board is built from: its settings and actions, a saved run, or `'opening'` for the board
 * that a first-time user sees.
 */
export type BoardSource =
  | BoardScript
  | (Pick<BoardScript, 'puzzle' | 'memory'> & { readonly run: Run })
  | 'opening';

/**
 * A change to a board. An action is inserted after the step that is currently shown. A change of
 * settings applies to all steps.
 */
export type BoardChange =
  | { readonly kind: 'act'; readonly action: BoardAction }
  | { readonly kind: 'deliver-all' }
  | { readonly kind: 'set'; readonly changes: Partial<BoardSettings> };

export interface BoardInput {
  readonly source: BoardSource;
  /** The number of steps to show. The default is all of them. */
  readonly step?: number | undefined;
  readonly change?: BoardChange | undefined;
  /** The user's protocol, if the board runs one. Its presence makes the worker load the sandbox. */
  readonly custom?: { readonly source: string } | undefined;
}

/**
 * Everything that the page needs to draw a board. `settings`, `actions`, `requests` and `whole`
 * cover all steps. The other fields describe the board after its first `step` steps.
 */
export interface BoardView extends BoardScript {
  readonly settings: BoardSettings;
  readonly labels: BoardLabels;
  readonly memory: BoardMemory;
  /**
   * The requests that a search would try: those on the board, and those that an earlier search or
   * change of settings has removed from it.
   */
  readonly requests: readonly ActionOf<'request'>[];
  readonly whole: TimedRun;
  readonly step: number;
  readonly offers: AvailableBoardActions;
  readonly verdicts: BoardVerdicts;
  /** The history of operations, in the form that the consistency checkers use. */
  readonly records: Simulation['history'];
  readonly diagram: Diagram;
  /** The state of each Raft server. The list is empty unless the mode is CP. */
  readonly servers: readonly RaftServer[];
  /** The message that was delivered or dropped in the currently shown step, if any. */
  readonly lastMessage: WaitingMessage | null;
  /** The number of actions that were left out in the replay. */
  readonly skipped: number;
  /** The number of skipped actions that were left out because the board reached its step limit. */
  readonly overflow: number;
  /**
   * True if the user has just returned to a mode, and their earlier order of message deliveries in
   * that mode was restored.
   */
  readonly isResumed: boolean;
  /** The number of steps that solved the puzzle, or null if the steps shown do not solve it. */
  readonly solvedAfter: number | null;
}

interface Shown extends ReplayedBoard {
  readonly step: number;
  readonly memory: BoardMemory;
  readonly isResumed?: boolean;
}

/**
 * Applies a change at the shown step, and replays the later steps after it. Returns null if the
 * change is not possible. In a puzzle the later steps are discarded instead, since they might then
 * break the rules.
 */
function applyChange(start: Shown, change: BoardChange, isPuzzle: boolean): Shown | null {
  const { board: whole, step, memory } = start;
  if (change.kind === 'set')
    return { ...changeSettingsWithMemory(whole, memory, change.changes), step: Infinity };
  const shown = boardAt(whole, step);
  const later = isPuzzle ? [] : boardActions(whole).slice(step);
  const result = change.kind === 'act' ? applyAction(shown, change.action) : deliverAll(shown);
  if (!result.ok) return null;
  // If a later step delivers or drops the same message as the user's new step, remove the later
  // step. It has in effect moved earlier, so it must not be counted as skipped.
  const made = boardActions(result.board).slice(step);
  const rest = later.filter(
    (laterAction) =>
      !('message' in laterAction && made.some((own) => isEqualIgnoringKeyOrder(own, laterAction))),
  );
  const replayed = replayActions(result.board, rest, shown);
  const action = change.kind === 'act' ? change.action : null;
  return {
    ...replayed,
    step: result.board.steps.length,
    memory: updateBoardMemory(memory, { before: whole, after: replayed.board, action }),
  };
}

/**
 * Builds the board's space-time diagram. It includes every message, except undelivered queries and
 * replies whose request has already ended.
 */
function buildDiagram(
  { simulation, run, settings }: Board,
  { messages }: AvailableBoardActions,
  recordings: Map<string, unknown>,
  key = 'x',
): Diagram {
  const late = new Set(messages.flatMap(({ id, isLate }) => (isLate ? id : [])));
  const ids = Array.from({ length: simulation.messages.sent + 1 }, (_, id) => id);
  const advance = (recorded: Simulation, time: Micros): void => {
    for (const intervention of run.interventions.slice(recorded.run.interventions.length))
      recorded.replay(intervention);
    recorded.runUntil(time);
  };
  const cached = <T>(name: string, compute: () => T): T =>
    (recordings.get(name) ?? recordings.set(name, compute()).get(name)) as T;
  return diagramOf(
    { simulation, replay: { ...createReplayFromStart(run), advance }, cached },
    {
      service: Object.keys(simulation.scenario.services)[0]!,
      key,
      from: BOARD_START_MICROS,
      lanes: boardLanes(settings),
      keeps: ids.filter((id) => !late.has(id)),
      shows: ['elections', 'defeats', 'repairs', 'sides', 'appends', 'verdict'],
    },
  );
}

/**
 * Redraws partitions that affect only replicas. The engine's diagram shows each blocked pair of
 * hosts as a fault on the receiver's lane; this replaces those faults with a partition line between
 * the replicas' lanes.
 */
function withReplicaOnlyPartitions(diagram: Diagram, { steps }: Board): Diagram {
  const replicas = diagram.lanes.flatMap(({ id, kind }, lane) =>
    kind === 'replica' ? { id, lane } : [],
  );
  const cuts = steps.flatMap(({ action, at: from }, index): DiagramFault[] => {
    if (action.kind !== 'cut' || !action.sparesClients) return [];
    const until = steps.slice(index).find((step) => step.action.kind === 'heal')?.at ?? null;
    return replicas
      .slice(0, -1)
      .filter(
        ({ id }, at) => action.side.includes(id) !== action.side.includes(replicas[at + 1]!.id),
      )
      .map(({ lane }) => ({ kind: 'partition', lane, from, until }));
  });
  if (cuts.length === 0) return diagram;
  const otherFaults = diagram.faults.filter(
    ({ kind, from }) =>
      kind !== 'block' && !(kind === 'partition' && cuts.some((cut) => cut.from === from)),
  );
  return {
    ...diagram,
    faults: [...otherFaults, ...cuts].sort((a, b) => a.from - b.from),
    marks: diagram.marks.filter((mark) => mark.is !== 'fault' || mark.fault.kind !== 'block'),
  };
}

/**
 * The diagram can draw a line to show that a request began after another one ended. Keeps only the
 * line that the verdict cites, so that the diagram shows a single proof.
 */
function withProof(diagram: Diagram, { consistency: { violation } }: BoardVerdicts): Diagram {
  const requests = diagram.requests.map((request) => ({
    ...request,
    after: request.record.id === violation?.blame ? violation.beganAfter : null,
  }));
  return { ...diagram, requests };
}

function lastMessageOf({ steps, before }: Board): WaitingMessage | null {
  const action = steps.at(-1)?.action;
  if (!before || !action || !('message' in action)) return null;
  return (
    availableBoardActions(before).messages.find(({ name }) =>
      isEqualIgnoringKeyOrder(name, action.message),
    ) ?? null
  );
}

function asPuzzle(id: PuzzleId, shown: Board, offers: AvailableBoardActions): Partial<BoardView> {
  const earlier = boardActions(shown);
  const actions = offers.actions.filter((action) =>
    isAllowedInPuzzle(PUZZLES[id], earlier, action),
  );
  return {
    puzzle: id,
    offers: { ...offers, actions },
    solvedAfter: stepsToSolve(PUZZLES[id], shown),
  };
}

function labelsIn(source: BoardSource): BoardLabels {
  if (source === 'opening') return {};
  return 'run' in source ? labelsOfRun(source.run) : tidyLabels(source.labels ?? {});
}

/**
 * Creates the task that builds a `BoardView`. The task returns a list with one view, or an empty
 * list if the change is not possible. It caches its last board, and reuses the steps that the next
 * input shares with that board.
 */
export function createBoardViewTask() {
  let last: Board | undefined;
  let lastDrawn: Simulation | undefined;
  /**
   * The recordings from which the diagram is built. If the new board extends the last drawn board
   * by one step, the recordings are reused and only that step is added.
   */
  const recordings = new Map<string, unknown>();
  function boardFrom(source: BoardSource): ReplayedBoard | null {
    if (source === 'opening') return { board: firstVisitBoard(), skipped: 0, overflow: 0 };
    if ('run' in source) return boardFromRun(source.run);
    const replayed = boardFromScript(source);
    return replayed.skipped > 0 && source.savedRun ? boardFromRun(source.savedRun) : replayed;
  }
  function boardFromScript({ settings, actions }: BoardScript): ReplayedBoard {
    // Start from scratch if the settings have changed or the board was cleared. A cleared board
    // must not reuse the last board, whose scenario may come from an earlier release.
    if (!last || actions.length === 0 || !isEqualIgnoringKeyOrder(last.settings, settings))
      return replayActions(emptyBoard(settings), actions);
    const known = boardActions(last);
    const differs = actions.findIndex((action, at) => !isEqualIgnoringKeyOrder(action, known[at]));
    const shared = differs < 0 ? actions.length : differs;
    return replayActions(boardAt(last, shared), actions.slice(shared));
  }
  return ({ source, step = Infinity, change }: BoardInput): BoardView[] => {
    const opened = boardFrom(source);
    if (!opened) return [];
    const { puzzle, memory = EMPTY_BOARD_MEMORY } = source === 'opening' ? {} : source;
    const start: Shown = { ...opened, step, memory };
    const result = change ? applyChange(start, change, Boolean(puzzle)) : start;
    if (!result) return [];
    const board = (last = result.board);
    const shown = boardAt(board, result.step);
    const requests = rememberedRequests(board, result.memory);
    const isPuzzle = puzzle !== undefined && !brokenPuzzleRule(PUZZLES[puzzle], board);
    // Reserve the values that are already in use, so that a new write gets a fresh value. A puzzle
    // needs no such reservation, because its values are fixed and its later steps are discarded.
    const labels = labelsIn(source);
    const made = requests.map(({ request }) => request);
    const offers = availableBoardActions(
      shown,
      isPuzzle ? [] : [...made, ...writesReservedByLabels(labels, made)],
    );
    const verdicts = boardVerdicts(shown);
    const key = puzzle && PUZZLES[puzzle].requests[0].request.key;
    if (shown.before?.simulation !== lastDrawn) recordings.clear();
    lastDrawn = shown.simulation;
    return [
      {
        settings: board.settings,
        actions: boardActions(board),
        labels,
        memory: result.memory,
        requests,
        whole: { run: withLabels(board.run, labels), until: board.simulation.now },
        step: shown.steps.length,
        offers,
        verdicts,
        records: shown.simulation.history,
        diagram: withProof(
          withReplicaOnlyPartitions(buildDiagram(shown, offers, recordings, key), shown),
          verdicts,
        ),
        servers: raftServers(shown),
        lastMessage: lastMessageOf(shown),
        skipped: result.skipped,
        overflow: result.overflow,
        isResumed: result.isResumed ?? false,
        solvedAfter: null,
        ...(isPuzzle && asPuzzle(puzzle, shown, offers)),
      },
    ];
  };
}
