/** "Find a violation": a breadth-first search of the orders in which a board's requests and messages can happen. */
import { ProtocolError } from '../../protocol/custom/problem.ts';
import type { ProtocolProblem } from '../../protocol/custom/problem.ts';
import type { Run } from '../../scenario/types.ts';
import type { ActionOf, BoardAction, Stage } from '../actions.ts';
import { boardAt } from '../board.ts';
import type { Board } from '../board.ts';
import { followsFromHistory, meetsGoal } from '../goals.ts';
import type { BoardGoal } from '../goals.ts';
import { boardOf, replayActions } from '../replay.ts';
import { BOARD_LIMITS } from '../settings.ts';
import { breadthFirst } from './breadth-first.ts';
import type { Coverage, Exhaustion, Question } from './breadth-first.ts';
import type { Allowances } from './parts.ts';
import { actionsOf, eventsOf, playEvent } from './paths.ts';
import { StateSpace } from './space.ts';

export interface BoardSearch {
  /** A board's run. The search keeps its settings, its requests and its clocks, and nothing else. */
  readonly run: Run;
  /** In place of the board's. Each client makes its own in this order. */
  readonly requests?: readonly ActionOf<'request'>[];
  /** Default: any violation of linearizability. */
  readonly goal?: BoardGoal;
  readonly allows?: Allowances;
  readonly maxStates?: number;
  readonly maxSteps?: number;
}

interface Scope extends Coverage {
  /** False if the result may depend on the clocks' readings. It then holds only at the board's own pace. */
  readonly anyDelay: boolean;
}

export type BoardSearchResult = Scope &
  /** `actions` are a shortest story that meets the goal, and `run` plays them. */
  (
    | { readonly kind: 'found'; readonly actions: readonly BoardAction[]; readonly run: Run }
    /** A user's code threw in the last of `actions`. `run` plays those before it. */
    | {
        readonly kind: 'error';
        readonly actions: readonly BoardAction[];
        readonly run: Run;
        readonly problem: ProtocolProblem;
      }
    | Exhaustion
  );

export type BoardSearchProgress = BoardSearchResult | (Scope & { readonly kind: 'searching' });

/** With these limits the search needs less than 300 MB. */
export const SEARCH_LIMITS = { states: 1_000_000, mostStates: 2_000_000 } as const;

const stageOf = ({ settings, simulation }: Board): Stage => ({
  settings,
  simulation: simulation.clone(),
});

/** Asks the board's own checkers, once for each history and, if the goal needs them, holdings of the replicas. */
function goalTest(start: Board, goal: BoardGoal): Question['isGoal'] {
  const tried = new Set<number | string>();
  return ({ path, history, replicas }) => {
    if (history.clients.every(({ ended }) => ended === 0)) return false;
    const key = followsFromHistory(goal)
      ? history.id
      : [history.id, replicas.map(({ holdings }) => holdings)].join();
    if (tried.has(key)) return false;
    tried.add(key);
    const stage = stageOf(start);
    for (const event of eventsOf(path)) playEvent(stage, event);
    return meetsGoal(stage, goal);
  };
}

/** The board without its steps, but with each clock as it was last set wrong. Clocks matter only to timestamps. */
function startOf(board: Board): Board {
  const wrong = board.steps.flatMap(({ action }) =>
    action.kind === 'clock' && action.offset !== 0 ? [[action.host, action] as const] : [],
  );
  const hasTimestamps = board.simulation.replicas[0]!.protocol.agreesBy !== 'log';
  return replayActions(boardAt(board, 0), hasTimestamps ? [...new Map(wrong).values()] : []).board;
}

export const requestsOn = ({ steps }: Board): ActionOf<'request'>[] =>
  steps.flatMap(({ action }) => (action.kind === 'request' ? [action] : []));

/**
 * Yields its progress, and at last its result. To stop it, stop iterating: the latest progress says what has been tried.
 * Throws if the run is not a board's.
 */
export function* searchBoard(search: BoardSearch): Generator<BoardSearchProgress> {
  const { run, goal = 'violation', allows = {}, maxStates = SEARCH_LIMITS.states } = search;
  const board = boardOf(run)?.board;
  if (!board) throw new Error('only a whiteboard can be searched');
  const start = startOf(board);
  const space = new StateSpace(start, search.requests ?? requestsOn(board), allows);
  const before = start.steps.map(({ action }) => action);
  const withStart = ({ states, depth }: Coverage): Scope => ({
    anyDelay: !space.isExact,
    states,
    depth: depth + before.length,
  });
  const explorer = breadthFirst(space, {
    isGoal: goalTest(start, goal),
    isFinal: (state) => followsFromHistory(goal) && space.haveAllEnded(state),
    maxStates: Math.min(maxStates, SEARCH_LIMITS.mostStates),
    maxSteps: Math.min(search.maxSteps ?? Infinity, BOARD_LIMITS.steps) - before.length,
  });
  let coverage = withStart({ states: 1, depth: 0 });
  try {
    for (;;) {
      const { done, value } = explorer.next();
      coverage = withStart(value);
      if (!done) yield { kind: 'searching', ...coverage };
      else if (value.kind !== 'found') return yield { ...value, ...coverage };
      else {
        const found = replayActions(start, actionsOf(stageOf(start), value.path)).board;
        const actions = found.steps.map(({ action }) => action);
        return yield { kind: 'found', ...coverage, actions, run: found.run };
      }
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const actions = actionsOf(stageOf(start), space.transitions.latest);
    const { run: untilThen } = replayActions(start, actions.slice(0, -1)).board;
    yield {
      kind: 'error',
      ...coverage,
      actions: [...before, ...actions],
      run: untilThen,
      problem: error.problem,
    };
  }
}
