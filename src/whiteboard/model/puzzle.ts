/** A puzzle: a goal to reach on a board whose settings and requests are fixed. Its moves are those that the search tries. */
import { isAlike } from '../../formats/lesson/exercise-rules.ts';
import type { ActionOf, BoardAction } from './actions.ts';
import type { Board } from './board.ts';
import { firstToMeet } from './goals.ts';
import type { BoardGoal } from './goals.ts';
import { completeSettings } from './settings.ts';
import type { BoardSettings } from './settings.ts';

export interface Puzzle {
  readonly settings: Partial<BoardSettings>;
  /** Each client makes its own in this order. */
  readonly requests: readonly ActionOf<'request'>[];
  /** One crash, and after it a restart and one promotion. */
  readonly allows?: { readonly crash: true };
  readonly goal: BoardGoal;
  /** The steps of the search's shortest solution. Null if the search finds that there is none. */
  readonly par: number | null;
}

export function puzzleAllows(
  { requests, allows }: Puzzle,
  earlier: readonly BoardAction[],
  action: BoardAction,
): boolean {
  const used = (kind: BoardAction['kind']): boolean => earlier.some((one) => one.kind === kind);
  if (action.kind === 'request') {
    const isOwn = (one: BoardAction) => one.kind === 'request' && one.client === action.client;
    return isAlike(action, requests.filter(isOwn)[earlier.filter(isOwn).length]);
  }
  if (action.kind === 'crash') return allows !== undefined && !used('crash');
  if (action.kind === 'promote') return used('crash') && !used('promote');
  // Dropping a message gains nothing over leaving it to wait, and can leave a request without a way on.
  return action.kind === 'deliver' || action.kind === 'restart';
}

/** Why the board is no attempt at the puzzle. Null if it is one. */
export function puzzleFoul(puzzle: Puzzle, { settings, steps }: Board) {
  if (!isAlike(settings, completeSettings(puzzle.settings))) return 'settings';
  const actions = steps.map(({ action }) => action);
  const isFair = actions.every((action, at) => puzzleAllows(puzzle, actions.slice(0, at), action));
  return isFair ? null : 'action';
}

/** The number of steps after which the goal was first met, or null. */
export function solvedAfter({ goal }: Puzzle, board: Board): number | null {
  return firstToMeet(board, goal)?.steps.length ?? null;
}
