/**
 * Implements "Find a violation", a small model checker for the whiteboard.
 *
 * It keeps a board's settings, requests and clocks, and searches breadth-first through the orders
 * in which the requests, their messages and the allowed faults can happen. The first run that meets
 * the goal is therefore a shortest such run. space.ts defines the states and merges equivalent
 * states. Goals are judged by the real consistency checkers, on a replay of the path.
 *
 * The result `none` is a claim that no order meets the goal. So it is reported only if every state
 * was visited and the board has no fault that the search cannot try.
 */
import { ProtocolError } from '../../../engine/protocol/custom/problem.ts';
import type { ProtocolProblem } from '../../../engine/protocol/custom/problem.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import type { ActionOf, BoardAction, BoardSimulation } from '../actions.ts';
import { boardActions, boardAt } from '../board.ts';
import type { Board } from '../board.ts';
import { firstBoardMeetingGoal, isDecidedByHistoryAlone, meetsGoal } from '../goals.ts';
import type { BoardGoal } from '../goals.ts';
import { boardRequests } from '../memory.ts';
import { boardFromRun, replayActions } from '../replay.ts';
import { BOARD_LIMITS, MODE_TRAITS } from '../settings.ts';
import { breadthFirstSearch } from './breadth-first.ts';
import type { SearchCoverage, NotFoundResult, SearchOptions } from './breadth-first.ts';
import type { AllowedFaults } from './parts.ts';
import { pathToActions, pathEvents, playSearchEvent } from './paths.ts';
import { allowedFaultsFor, adaptRequestsToSettings, untriedFaults } from './scope.ts';
import type { UntriedFault } from './scope.ts';
import { StateSpace } from './space.ts';

export interface BoardSearchInput {
  /**
   * The run of the board to search. The search keeps the board's settings, requests, clocks and
   * kinds of fault.
   */
  readonly run: Run;
  /**
   * The requests to use instead of the board's own. Each client makes its requests in this order.
   */
  readonly requests?: readonly ActionOf<'request'>[];
  /** The anomaly to look for. The default is a violation of linearizability or a lost write. */
  readonly goal?: BoardGoal;
  /** The kinds of fault to allow in addition to those that the board contains. */
  readonly allows?: AllowedFaults;
  readonly maxStates?: number;
  readonly maxSteps?: number;
}

interface Scope extends SearchCoverage {
  /**
   * True if the result holds for any message delays. It is false if the result may depend on exact
   * clock values, in which case it holds only for the board's own timing.
   */
  readonly anyDelay: boolean;
  readonly requests: readonly ActionOf<'request'>[];
  readonly allows: AllowedFaults;
  /**
   * The board's faults that the search cannot try. If there are any, the result is never `none`.
   */
  readonly untried: readonly UntriedFault[];
}

export type BoardSearchResult = Scope &
  /**
   * In a `found` result, `actions` meet the goal and `run` plays them. `isShortest` is normally
   * true. It is false if the board itself meets the goal and the result just repeats the board's
   * own actions, with no proof that they are the shortest.
   */
  (
    | {
        readonly kind: 'found';
        readonly actions: readonly BoardAction[];
        readonly run: Run;
        readonly isShortest: boolean;
      }
    /**
     * The user's protocol threw an error in the last of `actions`. `run` plays the actions before
     * that.
     */
    | {
        readonly kind: 'error';
        readonly actions: readonly BoardAction[];
        readonly run: Run;
        readonly problem: ProtocolProblem;
      }
    | NotFoundResult
    | { readonly kind: 'unfinished'; readonly limit: 'faults' }
  );

export type BoardSearchProgress = BoardSearchResult | (Scope & { readonly kind: 'searching' });

/**
 * The default and the maximum number of states to explore. Within these limits the search needs
 * less than 300 MB.
 */
export const SEARCH_LIMITS = { states: 1_000_000, mostStates: 2_000_000 } as const;

/**
 * The state limit when the board itself already meets the goal. The search then only looks for a
 * shorter run, so it gives up sooner.
 */
const MAX_STATES_TO_SHORTEN = 50_000;

const stageOf = ({ settings, simulation }: Board): BoardSimulation => ({
  settings,
  simulation: simulation.clone(),
});

/**
 * Returns a function that tests whether a state meets the goal. The test replays the state's path
 * and runs the real checkers. To save time, each distinct client history is tested only once. If
 * the goal also depends on the replicas' data, each combination of history and data is tested once.
 */
function goalTest(start: Board, goal: BoardGoal): SearchOptions['isGoal'] {
  const tried = new Set<number | string>();
  return ({ path, history, replicas }) => {
    if (history.clients.every(({ ended }) => ended === 0)) return false;
    const key = isDecidedByHistoryAlone(goal)
      ? history.id
      : [history.id, replicas.map(({ holdings }) => holdings)].join();
    if (tried.has(key)) return false;
    tried.add(key);
    const stage = stageOf(start);
    for (const event of pathEvents(path)) playSearchEvent(stage, event);
    return meetsGoal(stage, goal);
  };
}

/**
 * Returns the board from which the search starts. Its only steps set each skewed clock to the last
 * non-zero offset that it had on `board`. Clocks are ignored for log-based protocols, which do not
 * use timestamps.
 */
function startOf(board: Board): Board {
  const wrong = board.steps.flatMap(({ action }) =>
    action.kind === 'clock' && action.offset !== 0 ? [[action.host, action] as const] : [],
  );
  const hasTimestamps = board.simulation.replicas[0]!.protocol.agreesBy !== 'log';
  return replayActions(boardAt(board, 0), hasTimestamps ? [...new Map(wrong).values()] : []).board;
}

/**
 * Returns false if no order of events can lose a write. The search can then skip the check for lost
 * writes, which is costly: it needs a replay for every state of the replicas' data.
 *
 * Raft keeps every confirmed entry unless a follower is promoted. Dynamo syncs to disk before it
 * acknowledges, so it loses a write only when another write overwrites the same key.
 */
function mayLoseWrite({ settings, simulation }: Board, { requests, allows }: Scope): boolean {
  const keys = requests.flatMap(({ request }) => (request.kind === 'change' ? request.key : []));
  if (keys.length === 0) return false;
  if (MODE_TRAITS[settings.mode].promotes) return allows.crash === true;
  if (settings.mode === 'custom') return true;
  return simulation.replicas[0]!.protocol.agreesBy !== 'log' && new Set(keys).size < keys.length;
}

const foundOn = (board: Board, isShortest: boolean) =>
  ({ kind: 'found', actions: boardActions(board), run: board.run, isShortest }) as const;

/**
 * Searches a board for a shortest run that meets the goal. The generator yields its progress, and
 * then its result. To cancel the search, stop iterating; the latest progress says how much has been
 * tried. If the board itself meets the goal, the result is always `found`. Throws if the run is not
 * a whiteboard run.
 */
export function* searchBoard(search: BoardSearchInput): Generator<BoardSearchProgress> {
  const { run, goal: wanted = 'anomaly', maxStates = SEARCH_LIMITS.states } = search;
  const board = boardFromRun(run)?.board;
  if (!board) throw new Error('only a whiteboard can be searched');
  const own = firstBoardMeetingGoal(board, wanted);
  const start = startOf(board);
  const requests = adaptRequestsToSettings(board.settings, search.requests ?? boardRequests(board));
  const allows = allowedFaultsFor(boardActions(board), search.allows);
  const untried = untriedFaults(boardActions(board));
  const space = new StateSpace(start, requests, allows);
  const before = boardActions(start);
  const scopeOf = ({ states, depth }: SearchCoverage): Scope => ({
    anyDelay: !space.isExact,
    requests,
    allows,
    untried,
    states,
    depth: depth + before.length,
  });
  let scope = scopeOf({ states: 1, depth: 0 });
  const goal = wanted === 'anomaly' && !mayLoseWrite(board, scope) ? 'violation' : wanted;
  const maxSteps = Math.min(search.maxSteps ?? Infinity, own?.steps.length ?? BOARD_LIMITS.steps);
  const explorer = breadthFirstSearch(space, {
    isGoal: goalTest(start, goal),
    isFinal: (state) => isDecidedByHistoryAlone(goal) && space.haveAllEnded(state),
    maxStates: Math.min(maxStates, own ? MAX_STATES_TO_SHORTEN : SEARCH_LIMITS.mostStates),
    maxSteps: maxSteps - before.length,
  });
  try {
    for (;;) {
      const { done, value } = explorer.next();
      scope = scopeOf(value);
      if (!done) yield { kind: 'searching', ...scope };
      else if (value.kind === 'found') {
        const found = replayActions(start, pathToActions(stageOf(start), value.path)).board;
        return yield { ...scope, ...foundOn(found, true) };
      } else if (own) return yield { ...scope, ...foundOn(own, false) };
      else if (value.kind === 'none' && untried.length > 0)
        return yield { kind: 'unfinished', limit: 'faults', ...scope };
      else return yield { ...value, ...scope };
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const actions = pathToActions(stageOf(start), space.transitions.latest);
    const { run: untilThen } = replayActions(start, actions.slice(0, -1)).board;
    yield {
      kind: 'error',
      ...scope,
      actions: [...before, ...actions],
      run: untilThen,
      problem: error.problem,
    };
  }
}
