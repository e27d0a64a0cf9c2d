/** This folder's part of ../internal.ts. */
export type { ActionOf, BoardAction, BoardStep } from './actions.ts';
export {
  applyAction,
  boardAt,
  clearBoard,
  deliverAll,
  emptyBoard,
  openingBoard,
  undoBoard,
  type Board,
  type BoardResult,
} from './board.ts';
export { BOARD_GOALS, meetsGoal, type BoardGoal } from './goals.ts';
export type { Allowances } from './search/parts.ts';
export {
  SEARCH_LIMITS,
  requestsOn,
  searchBoard,
  type BoardSearch,
  type BoardSearchProgress,
  type BoardSearchResult,
} from './search/search.ts';
export type { MessagePurpose, WaitingMessage } from './messages.ts';
export { boardOffers, type BoardOffers } from './offers.ts';
export { puzzleAllows, puzzleFoul, solvedAfter, type Puzzle } from './puzzle.ts';
export { boardOf, changeBoardSettings, replayActions, type ReplayedBoard } from './replay.ts';
export { BOARD_START, isBoardRun, stepsUntil } from './scenario.ts';
export {
  BOARD_KEYS,
  BOARD_LIMITS,
  DEFAULT_BOARD_SETTINGS,
  PLAIN_BOARD_KEYS,
  boardLanes,
  boardSettingsInUse,
  clientIdsOf,
  replicaIdsOf,
  type BoardMode,
  type BoardSettings,
} from './settings.ts';
export {
  boardVerdicts,
  type BoardRequest,
  type BoardVerdicts,
  type BoardViolation,
  type RequestWait,
} from './verdicts.ts';
