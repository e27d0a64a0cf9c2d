/**
 * The public interface of the whiteboard's logic, for its own views, the CLI and the course.
 * Nothing here depends on React.
 *
 * A board is a simulated run in which nothing happens by itself: the user sends each request,
 * delivers each message and fires each timer. See model/README.md.
 */
export type { ActionOf, BoardAction } from './model/actions.ts';
export {
  type Board,
  type BoardResult,
  actionsOn,
  applyAction,
  boardAt,
  deliverAll,
  emptyBoard,
  openingBoard,
} from './model/board.ts';
export { BOARD_GOALS, meetsGoal } from './model/goals.ts';
export {
  type HistorySearch,
  type Relaxations,
  type SystemAnswer,
  type SystemProgress,
  searchHistory,
} from './model/history/search.ts';
export { HISTORY_SYSTEMS, type HistorySystem, usesClocks } from './model/history/systems.ts';
export { type Target, clientsWithAwaitedWrite } from './model/history/target.ts';
export { type BoardLabels, LABEL_LENGTHS, withLabels } from './model/labels.ts';
export {
  type BoardMemory,
  NO_MEMORY,
  changeRemembering,
  rememberedRequests,
  requestsOn,
} from './model/memory.ts';
export type { MessagePurpose, WaitingMessage } from './model/messages.ts';
export { boardOffers } from './model/offers.ts';
export { puzzleFoul, solvedAfter } from './model/puzzle.ts';
export { boardOf, changeBoardSettings, replayActions, withCurrentRules } from './model/replay.ts';
export { SERVICE, STEP, SUBSTEP, emptyRun, endOfBoard, stepsUntil } from './model/scenario.ts';
export type { Allowances } from './model/search/parts.ts';
export { ALLOWANCES, allowancesFor, requestsUnder, untriedFaults } from './model/search/scope.ts';
export {
  type BoardSearch,
  type BoardSearchProgress,
  type BoardSearchResult,
  SEARCH_LIMITS,
  searchBoard,
} from './model/search/search.ts';
export {
  BOARD_LIMITS,
  type BoardMode,
  type BoardSettings,
  DEFAULT_BOARD_SETTINGS,
  PLAIN_BOARD_KEYS,
  boardLanes,
  boardSettingsInUse,
  completeSettings,
} from './model/settings.ts';
export { type BoardRequest, type BoardViolation, boardVerdicts } from './model/verdicts.ts';
export { PUZZLES, PUZZLE_IDS, type PuzzleId, puzzleIdIn } from './puzzles/index.ts';
export { ADD, read, write } from './puzzles/requests.ts';
export type { PuzzleMessages } from './puzzles/text/en.ts';
export { loadPuzzleText } from './puzzles/text/load.ts';
export { assumptionsOf, detailsOf } from './systems/details.ts';
export { fitHistory } from './systems/fit.ts';
export { loadSystemRowsText } from './systems/text/load.ts';
