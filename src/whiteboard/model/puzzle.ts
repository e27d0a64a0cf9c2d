/**
 * Defines a whiteboard puzzle. The player must produce an anomaly on a board whose settings and
 * requests are fixed. The player may make only moves that the automatic search also tries, so no
 * solution can be shorter than the one that the search finds.
 */
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import type { ActionOf, BoardAction } from './actions.ts';
import type { Board } from './board.ts';
import { firstBoardMeetingGoal } from './goals.ts';
import type { BoardGoal } from './goals.ts';
import { completeSettings } from './settings.ts';
import type { BoardSettings } from './settings.ts';

export interface Puzzle {
  readonly settings: Partial<BoardSettings>;
  /** The requests that the player can send. Each client must send its requests in this order. */
  readonly requests: readonly ActionOf<'request'>[];
  /**
   * If set, the player may crash one replica, and afterwards restart it and promote one replica.
   */
  readonly allows?: { readonly crash: true };
  readonly goal: BoardGoal;
  /**
   * The number of steps in the shortest solution, as found by the search, or null if the puzzle has
   * no solution.
   */
  readonly par: number | null;
}

export function isAllowedInPuzzle(
  { requests, allows }: Puzzle,
  earlier: readonly BoardAction[],
  action: BoardAction,
): boolean {
  const used = (kind: BoardAction['kind']): boolean => earlier.some((other) => other.kind === kind);
  if (action.kind === 'request') {
    const isOwn = (other: BoardAction) =>
      other.kind === 'request' && other.client === action.client;
    return isEqualIgnoringKeyOrder(action, requests.filter(isOwn)[earlier.filter(isOwn).length]);
  }
  if (action.kind === 'crash') return allows !== undefined && !used('crash');
  if (action.kind === 'promote') return used('crash') && !used('promote');
  // Dropping a message is not allowed. It gains nothing over leaving the message undelivered, and
  // can leave a request unable to finish.
  return action.kind === 'deliver' || action.kind === 'restart';
}

/**
 * Returns which of the puzzle's rules the board breaks: it has different `settings`, or a forbidden
 * `action`. Returns null if the board is a valid attempt.
 */
export function brokenPuzzleRule(puzzle: Puzzle, { settings, steps }: Board) {
  if (!isEqualIgnoringKeyOrder(settings, completeSettings(puzzle.settings))) return 'settings';
  const actions = steps.map(({ action }) => action);
  const isFair = actions.every((action, at) =>
    isAllowedInPuzzle(puzzle, actions.slice(0, at), action),
  );
  return isFair ? null : 'action';
}

/** Returns the number of steps after which the goal was first met, or null if it was never met. */
export function stepsToSolve({ goal }: Puzzle, board: Board): number | null {
  return firstBoardMeetingGoal(board, goal)?.steps.length ?? null;
}
