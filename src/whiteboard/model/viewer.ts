/**
 * The worker task behind the whiteboard's page. It applies a change to a board, and returns a
 * `BoardView` with everything that the page draws.
 *
 * The page does not hold a simulation. It keeps only the board's run (see document.ts), and sends
 * it with every request. The task rebuilds the board from the run, and reuses the previous board
 * for the steps that have not changed.
 */
import { PUZZLES } from '../puzzles/index.ts';
import type { PuzzleId } from '../puzzles/index.ts';
import { BOARD_START_MICROS, diagramOf, createReplayFromStart } from '../../engine/internal.ts';
import {
  EMPTY_BOARD_MEMORY,
  changeSettingsWithMemory,
  memoryAfterAction,
  memoryAfterDeletion,
  memoryAfterSearch,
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
import { openDocument, runOfDocument } from './document.ts';
import { tidyLabels, writesReservedByLabels } from './labels.ts';
import { withReleasedMemory } from './released-memory.ts';
import { boardLanes } from './settings.ts';
import { replayActions } from './replay.ts';
import { waitingMessages } from './messages.ts';
import { availableBoardActions } from './offers.ts';
import { raftServers } from './raft/logs.ts';
import { boardOutcome, boardVerdicts } from './verdicts.ts';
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
import type { OpenedDocument } from './document.ts';
import type { AllowedFaults } from './search/parts.ts';
import type { AvailableBoardActions } from './offers.ts';
import type { BoardSettings } from './settings.ts';
import type { BoardOutcome, BoardVerdicts } from './verdicts.ts';
import type { RaftServer } from './raft/logs.ts';
import type { WaitingMessage } from './messages.ts';

/** The description of a new board. Missing settings take their defaults. */
interface BoardScript {
  readonly settings: Partial<BoardSettings>;
  readonly actions: readonly BoardAction[];
  readonly labels?: BoardLabels | undefined;
}

interface SavedBoard {
  readonly run: Run;
  /** The memory that an earlier release stored beside the run, if any. */
  readonly releasedMemory?: unknown;
}

interface InPuzzle {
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
export type BoardSource = ((BoardScript | SavedBoard) & InPuzzle) | 'opening';

/** A change to a board. New steps are inserted after the step that is currently shown. */
export type BoardChange =
  | { readonly kind: 'act'; readonly action: BoardAction }
  | { readonly kind: 'deliver-all' }
  | { readonly kind: 'set'; readonly changes: Partial<BoardSettings> }
  | { readonly kind: 'relabel'; readonly labels: BoardLabels }
  | { readonly kind: 'allow'; readonly allows: AllowedFaults }
  /** Deletes all but the first `count` steps. */
  | { readonly kind: 'keep-steps'; readonly count: number }
  /** Replaces the steps with those that a search has found, using the faults in `allows`. */
  | {
      readonly kind: 'show-found';
      readonly actions: readonly BoardAction[];
      readonly allows: AllowedFaults;
    };

export interface BoardInput {
  readonly source: BoardSource;
  /** The number of steps to show. The default is all of them. */
  readonly step?: number | undefined;
  readonly change?: BoardChange | undefined;
  /** The user's protocol, if the change selects one. Its presence makes the worker load the sandbox. */
  readonly custom?: { readonly source: string } | undefined;
}

/**
 * Everything that the page needs to draw a board. The fields from `settings` to `whole` cover all
 * steps. The other fields describe the board after its first `step` steps.
 */
export interface BoardView extends InPuzzle {
  readonly settings: BoardSettings;
  readonly actions: readonly BoardAction[];
  readonly labels: BoardLabels;
  /** The kinds of fault that the user has allowed for a search. */
  readonly allows: AllowedFaults;
  /**
   * The requests that a search would try: those on the board, and those that an earlier search or
   * change of settings has removed from it.
   */
  readonly requests: readonly ActionOf<'request'>[];
  readonly outcome: BoardOutcome;
  /** The whole board as one value, from which everything else in the view can be rebuilt. */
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

interface Shown extends OpenedDocument {
  readonly step: number;
  readonly isResumed?: boolean;
}

/**
 * Inserts steps after the shown step, and replays the later steps after them. Returns null if that
 * is not possible. In a puzzle the later steps are discarded instead, since they might then break
 * the rules.
 */
function insertSteps(start: Shown, action: BoardAction | 'all', isPuzzle: boolean): Shown | null {
  const { board: whole, step, memory } = start;
  const shown = boardAt(whole, step);
  const later = isPuzzle ? [] : boardActions(whole).slice(step);
  const result = action === 'all' ? deliverAll(shown) : applyAction(shown, action);
  if (!result.ok) return null;
  // If a later step delivers or drops the same message as the user's new step, remove the later
  // step. It has in effect moved earlier, so it must not be counted as skipped.
  const made = boardActions(result.board).slice(shown.steps.length);
  const rest = later.filter(
    (laterAction) =>
      !('message' in laterAction && made.some((own) => isEqualIgnoringKeyOrder(own, laterAction))),
  );
  return {
    ...start,
    ...replayActions(result.board, rest, shown),
    step: result.board.steps.length,
    memory: made.reduce(memoryAfterAction, memory),
  };
}

/** Applies a change to the board. Returns null if the change is not possible. */
function applyChange(start: Shown, change: BoardChange, isPuzzle: boolean): Shown | null {
  const { board, memory } = start;
  switch (change.kind) {
    case 'act':
      return insertSteps(start, change.action, isPuzzle);
    case 'deliver-all':
      return insertSteps(start, 'all', isPuzzle);
    case 'set':
      return {
        ...start,
        ...changeSettingsWithMemory(board, memory, change.changes),
        step: Infinity,
      };
    case 'relabel':
      return { ...start, labels: tidyLabels(change.labels) };
    case 'allow':
      return { ...start, memory: { ...memory, allows: change.allows } };
    case 'keep-steps':
      return {
        ...start,
        board: boardAt(board, change.count),
        memory: memoryAfterDeletion(memory, boardActions(board).slice(change.count)),
      };
    case 'show-found':
      return {
        ...start,
        ...replayActions(boardAt(board, 0), change.actions),
        memory: memoryAfterSearch(board, memory, change.allows),
        step: Infinity,
      };
  }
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
    waitingMessages(before.simulation).find(({ name }) =>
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

function openSource(source: BoardSource, known: Board | undefined): OpenedDocument | null {
  const memory = EMPTY_BOARD_MEMORY;
  if (source === 'opening')
    return { board: firstVisitBoard(), skipped: 0, overflow: 0, labels: {}, memory };
  if ('run' in source) {
    const opened = openDocument(source.run, known);
    return opened && withReleasedMemory(opened, source.releasedMemory);
  }
  const labels = tidyLabels(source.labels ?? {});
  return { ...replayActions(emptyBoard(source.settings), source.actions), labels, memory };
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
  return ({ source, step = Infinity, change }: BoardInput): BoardView[] => {
    const opened = openSource(source, last);
    if (!opened) return [];
    const puzzle = source === 'opening' ? undefined : source.puzzle;
    const start: Shown = { ...opened, step };
    const result = change ? applyChange(start, change, Boolean(puzzle)) : start;
    if (!result) return [];
    const board = (last = result.board);
    const shown = boardAt(board, result.step);
    const requests = rememberedRequests(board, result.memory);
    const isPuzzle = puzzle !== undefined && !brokenPuzzleRule(PUZZLES[puzzle], board);
    // Reserve the values that are already in use, so that a new write gets a fresh value. A puzzle
    // needs no such reservation, because its values are fixed and its later steps are discarded.
    const { labels } = result;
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
        allows: result.memory.allows,
        requests,
        outcome: boardOutcome(board),
        whole: { run: runOfDocument(result), until: board.simulation.now },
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
