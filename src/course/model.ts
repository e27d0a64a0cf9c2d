/**
 * The public interface of the course's model, for the course's views, the command line and the
 * other parts of the app. Nothing here depends on React.
 */
export type { DialRequest, DialResult } from './model/dial/measure.ts';
export { judgeExerciseAttempt } from './model/lesson/attempt.ts';
export type { ProofReplies } from './model/lesson/cap-proof.ts';
export {
  type DemoQuestion,
  MAX_DRAFT_STEPS,
  type RecordedDemo,
  type RecordedStep,
  isPlayableDemo,
  lessonOfDemo,
  parseRecordedDemo,
  scenesOfDemo,
} from './model/lesson/demo.ts';
export type {
  FigureBoxRow,
  FigureBox,
  FigureData,
  QuorumFigureRow,
} from './model/lesson/figures.ts';
export type { EventsFigureData } from './model/lesson/figures/events.ts';
export { isGoalReached, readingNamesForExercise } from './model/lesson/goals.ts';
export { goalCheckTimes } from './model/lesson/judged-moments.ts';
export { type LessonDraft, parseLessonDraft } from './model/lesson/migrate-draft.ts';
export { type ProofExecution, isConsistentAndAvailable } from './model/lesson/proof-world.ts';
export { LESSON_READINGS, parseReadingName } from './model/lesson/reading-names.ts';
export { parseLesson } from './model/lesson/schema.ts';
export {
  LessonEvaluator,
  type SettingsOutcome,
  type StepResult,
  evaluateLessonStep,
  trySettingCombinations,
  evaluateLessonSteps,
} from './model/lesson/walk.ts';
export { type ClaimCheck, checkClaim } from './model/systems/borne-out.ts';
export { distinctSetups, measureClaims } from './model/systems/measure-claims.ts';
