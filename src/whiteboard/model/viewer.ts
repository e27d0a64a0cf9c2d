/** Changes a whiteboard, and describes it for the page, which keeps only its settings and actions. */
import { PUZZLES } from '../puzzles/index.ts';
import type { PuzzleId } from '../puzzles/index.ts';
import { BOARD_START, diagramOf, replayOf } from '../../engine/internal.ts';
import { NO_MEMORY, changeRemembering, memoryAfter, rememberedRequests } from './memory.ts';
import { actionsOn, applyAction, boardAt, deliverAll, emptyBoard, openingBoard } from './board.ts';
import { labelsOfRun, tidyLabels, withLabels, writesOfWords } from './labels.ts';
import { boardLanes } from './settings.ts';
import { boardOf, replayActions } from './replay.ts';
import { boardOffers } from './offers.ts';
import { raftServers } from './raft/logs.ts';
import { boardVerdicts } from './verdicts.ts';
import { isAlike } from '../../formats/lesson/exercise-rules.ts';
import { puzzleAllows, puzzleFoul, solvedAfter } from './puzzle.ts';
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
import type { BoardOffers } from './offers.ts';
import type { BoardSettings } from './settings.ts';
import type { BoardVerdicts } from './verdicts.ts';
import type { RaftServer } from './raft/logs.ts';
import type { ReplayedBoard } from './replay.ts';
import type { WaitingMessage } from './messages.ts';

/** All that a board follows from. Missing settings are the textbook's. */
export interface BoardScript {
  readonly settings: Partial<BoardSettings>;
  readonly actions: readonly BoardAction[];
  readonly labels?: BoardLabels | undefined;
  readonly memory?: BoardMemory | undefined;
  /** The run of these actions. It is opened instead if they depend on the rules of an earlier release. */
  readonly savedRun?: Run | undefined;
  /** It limits the offers. A board that breaks its rules is shown as a free one. */
  readonly puzzle?: PuzzleId | undefined;
}

export type BoardSource =
  | BoardScript
  | (Pick<BoardScript, 'puzzle' | 'memory'> & { readonly run: Run })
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

/** `settings`, `actions`, `requests` and `whole` are of all steps, and the rest of the first `step` ones. */
export interface BoardView extends BoardScript {
  readonly settings: BoardSettings;
  readonly labels: BoardLabels;
  readonly memory: BoardMemory;
  /** The requests that a search tries: the board's, and those that it remembers. */
  readonly requests: readonly ActionOf<'request'>[];
  readonly whole: TimedRun;
  readonly step: number;
  readonly offers: BoardOffers;
  readonly verdicts: BoardVerdicts;
  /** The requests as the checkers see them. */
  readonly records: Simulation['history'];
  readonly diagram: Diagram;
  /** Empty unless the mode is CP. */
  readonly servers: readonly RaftServer[];
  /** The message that the last step on show delivered or dropped. */
  readonly lastMessage: WaitingMessage | null;
  /** The number of actions that were left out, and how many of those because the board was full. */
  readonly skipped: number;
  readonly overflow: number;
  /** True if a change of mode has brought back that mode's own order. */
  readonly isResumed: boolean;
  /** The number of steps that solved the puzzle, if those on show do. */
  readonly solvedAfter: number | null;
}

interface Shown extends ReplayedBoard {
  readonly step: number;
  readonly memory: BoardMemory;
  readonly isResumed?: boolean;
}

/** In a puzzle an action replaces the later steps, since with them it might break the rules. */
function changed(start: Shown, change: BoardChange, isPuzzle: boolean): Shown | null {
  const { board: whole, step, memory } = start;
  if (change.kind === 'set')
    return { ...changeRemembering(whole, memory, change.changes), step: Infinity };
  const shown = boardAt(whole, step);
  const later = isPuzzle ? [] : actionsOn(whole).slice(step);
  const result = change.kind === 'act' ? applyAction(shown, change.action) : deliverAll(shown);
  if (!result.ok) return null;
  // A message that is now delivered sooner has moved, and is not skipped.
  const made = actionsOn(result.board).slice(step);
  const rest = later.filter((one) => !('message' in one && made.some((own) => isAlike(own, one))));
  const replayed = replayActions(result.board, rest, shown);
  const action = change.kind === 'act' ? change.action : null;
  return {
    ...replayed,
    step: result.board.steps.length,
    memory: memoryAfter(memory, { before: whole, after: replayed.board, action }),
  };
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
    for (const intervention of run.interventions.slice(recorded.run.interventions.length))
      recorded.replay(intervention);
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
      shows: ['elections', 'defeats', 'repairs', 'sides', 'appends', 'verdict'],
    },
  );
}

/**
 * The engine's diagram marks a blocked pair of hosts as a fault on the receiver's lane. A board draws it as a cut
 * between the replicas' lanes instead.
 */
function withSparingCuts(diagram: Diagram, { steps }: Board): Diagram {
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

/** Keeps only the "began after" line that the verdict cites, so that the board shows one proof. */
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
  return boardOffers(before).messages.find(({ name }) => isAlike(name, action.message)) ?? null;
}

function asPuzzle(id: PuzzleId, shown: Board, offers: BoardOffers): Partial<BoardView> {
  const earlier = actionsOn(shown);
  const actions = offers.actions.filter((action) => puzzleAllows(PUZZLES[id], earlier, action));
  return {
    puzzle: id,
    offers: { ...offers, actions },
    solvedAfter: solvedAfter(PUZZLES[id], shown),
  };
}

function labelsIn(source: BoardSource): BoardLabels {
  if (source === 'opening') return {};
  return 'run' in source ? labelsOfRun(source.run) : tidyLabels(source.labels ?? {});
}

/** The task yields nothing if the change is not possible. It resumes its last board, as far as the steps are the same. */
export function createBoardViewer() {
  let last: Board | undefined;
  let lastDrawn: Simulation | undefined;
  /** A step that follows the one drawn last only adds to these. */
  const recordings = new Map<string, unknown>();
  function boardFrom(source: BoardSource): ReplayedBoard | null {
    if (source === 'opening') return { board: openingBoard(), skipped: 0, overflow: 0 };
    if ('run' in source) return boardOf(source.run);
    const replayed = boardFromScript(source);
    return replayed.skipped > 0 && source.savedRun ? boardOf(source.savedRun) : replayed;
  }
  function boardFromScript({ settings, actions }: BoardScript): ReplayedBoard {
    // A board that is cleared starts afresh, since the last one may have had an earlier release's scenario.
    if (!last || actions.length === 0 || !isAlike(last.settings, settings))
      return replayActions(emptyBoard(settings), actions);
    const known = actionsOn(last);
    const differs = actions.findIndex((action, at) => !isAlike(action, known[at]));
    const shared = differs < 0 ? actions.length : differs;
    return replayActions(boardAt(last, shared), actions.slice(shared));
  }
  return ({ source, step = Infinity, change }: BoardInput): BoardView[] => {
    const opened = boardFrom(source);
    if (!opened) return [];
    const { puzzle, memory = NO_MEMORY } = source === 'opening' ? {} : source;
    const start: Shown = { ...opened, step, memory };
    const result = change ? changed(start, change, Boolean(puzzle)) : start;
    if (!result) return [];
    const board = (last = result.board);
    const shown = boardAt(board, result.step);
    const requests = rememberedRequests(board, result.memory);
    const isPuzzle = puzzle !== undefined && !puzzleFoul(PUZZLES[puzzle], board);
    // A puzzle fixes its values, and an action in it replaces the later steps.
    const labels = labelsIn(source);
    const made = requests.map(({ request }) => request);
    const offers = boardOffers(shown, isPuzzle ? [] : [...made, ...writesOfWords(labels, made)]);
    const verdicts = boardVerdicts(shown);
    const key = puzzle && PUZZLES[puzzle].requests[0].request.key;
    if (shown.before?.simulation !== lastDrawn) recordings.clear();
    lastDrawn = shown.simulation;
    return [
      {
        settings: board.settings,
        actions: actionsOn(board),
        labels,
        memory: result.memory,
        requests,
        whole: { run: withLabels(board.run, labels), until: board.simulation.now },
        step: shown.steps.length,
        offers,
        verdicts,
        records: shown.simulation.history,
        diagram: withProof(withSparingCuts(drawn(shown, offers, recordings, key), shown), verdicts),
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
