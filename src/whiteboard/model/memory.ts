/**
 * Extra state that a whiteboard keeps alongside its steps, so that a search or a change of settings
 * loses none of the user's work. Two things are remembered.
 *
 * The first is the user's requests, because they can disappear from the board. A replay under other
 * settings may skip some, and a search drops those that its result does not need. The next search
 * must still try all of them, or it could wrongly report that a broken configuration is safe.
 *
 * The second is the order in which messages were delivered in each mode. The user may have arranged
 * that order by hand, and changing the mode replaces it. So the old order is saved, and restored
 * when the user returns to the old mode.
 *
 * Both are forgotten when the user changes the requests.
 */
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import type { Run } from '../../engine/scenario/types.ts';
import type { ActionOf, BoardAction } from './actions.ts';
import { boardActions } from './board.ts';
import type { Board } from './board.ts';
import { boardFromRun, changeBoardSettings, replayActions } from './replay.ts';
import type { ReplayedBoard } from './replay.ts';
import { BOARD_CLIENT_IDS, boardSettingsInUse } from './settings.ts';
import type { BoardSettings } from './settings.ts';

/**
 * The board's run, and with it the order of its messages, at the time when the user switched away
 * from a mode.
 */
interface ModeOrder extends Pick<BoardSettings, 'mode' | 'source'> {
  readonly run: Run;
  /** The faults that the user has added in other modes since the snapshot was taken. */
  readonly faults: readonly BoardAction[];
}

/** What a whiteboard remembers of its steps from before a search or a change of settings. */
export interface BoardMemory {
  /**
   * The requests as they were before the latest search or change of settings. Some of them may no
   * longer be on the board.
   */
  readonly requests: readonly ActionOf<'request'>[];
  readonly orders: readonly ModeOrder[];
}

export const EMPTY_BOARD_MEMORY: BoardMemory = { requests: [], orders: [] };

export const boardRequests = (board: Board): ActionOf<'request'>[] =>
  boardActions(board).filter((action) => action.kind === 'request');

/**
 * Returns the board's requests, including those that a search or a change of settings has removed.
 * They are grouped by client.
 */
export function rememberedRequests(board: Board, memory: BoardMemory): ActionOf<'request'>[] {
  const onBoard = boardRequests(board);
  return BOARD_CLIENT_IDS.flatMap((client) => {
    const shown = onBoard.filter((request) => request.client === client);
    const remembered = memory.requests.filter((request) => request.client === client);
    return remembered.length > shown.length ? remembered : shown;
  });
}

/**
 * Returns whether the action is a fault or repair of the network or a replica. Such actions mean
 * the same in every mode.
 */
const isFault = (action: BoardAction): boolean =>
  !('message' in action || 'client' in action) && action.kind !== 'timeout';

/**
 * Returns the memory after the user has added `action` to the board. `before` and `after` are the
 * board without and with the action. The action may have been added at the end or at an earlier
 * step.
 */
export function updateBoardMemory(
  memory: BoardMemory,
  change: { readonly before: Board; readonly after: Board; readonly action: BoardAction | null },
): BoardMemory {
  const { before, after, action } = change;
  if (!isEqualIgnoringKeyOrder(boardRequests(before), boardRequests(after)))
    return EMPTY_BOARD_MEMORY;
  if (!action || !isFault(action)) return memory;
  // Add the fault to the runs that are saved for the other modes. Append it at the end, even if the
  // user inserted it at an earlier step. Those runs have different steps, so that position has no
  // equivalent in them.
  return {
    ...memory,
    orders: memory.orders.map((order) => ({ ...order, faults: [...order.faults, action] })),
  };
}

const inUse = (settings: BoardSettings): Partial<BoardSettings> =>
  Object.fromEntries(boardSettingsInUse(settings).map((name) => [name, settings[name]]));

/**
 * Replays the run that was saved (`order`) for the mode to which the user is returning. `left`
 * holds the settings of the mode that the user has just left. For a setting that both modes use,
 * the value in `left` overrides the saved one.
 */
function resumeMode(order: ModeOrder, left: BoardSettings, changes: Partial<BoardSettings>) {
  const { board } = boardFromRun(order.run)!;
  const settings = { ...left, ...inUse(board.settings), ...inUse(left), ...changes };
  const start = changeBoardSettings(board, settings);
  const end = replayActions(start.board, order.faults);
  return {
    board: end.board,
    skipped: start.skipped + end.skipped,
    overflow: start.overflow + end.overflow,
  };
}

/**
 * Changes the board's settings like `changeBoardSettings`, and updates the memory. If the user
 * returns to a mode that was shown before, its saved message order is restored and `isResumed` is
 * true.
 */
export function changeSettingsWithMemory(
  old: Board,
  memory: BoardMemory,
  changes: Partial<BoardSettings>,
): ReplayedBoard & { readonly memory: BoardMemory; readonly isResumed: boolean } {
  const requests = rememberedRequests(old, memory);
  const { mode, source } = { ...old.settings, ...changes };
  const isSwitch = mode !== old.settings.mode;
  const own = memory.orders.find(
    (order) => isSwitch && order.mode === mode && (mode !== 'custom' || order.source === source),
  );
  const others = memory.orders.filter((order) => order !== own);
  const orders = isSwitch
    ? [
        ...others,
        { mode: old.settings.mode, source: old.settings.source, run: old.run, faults: [] },
      ]
    : others;
  const replayed = own ? resumeMode(own, old.settings, changes) : changeBoardSettings(old, changes);
  return { ...replayed, memory: { requests, orders }, isResumed: own !== undefined };
}
