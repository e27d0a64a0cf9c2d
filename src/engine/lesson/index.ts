/** This folder's part of ../internal.ts. */
export { judgeAttempt, judgedMoments } from './attempt.ts';
export type { ProofReplies } from './cap-proof.ts';
export { type ProofWorld, isSound } from './proof-world.ts';
export {
  MAX_DRAFT_STEPS,
  isPlayableDemo,
  lessonOfDemo,
  parseRecordedDemo,
  scenesOfDemo,
  type DemoQuestion,
  type RecordedDemo,
  type RecordedStep,
} from './demo.ts';
export {
  canonicalJson,
  conductIn,
  isAlike,
  permissionFor,
  settingCombinations,
  type ExerciseConduct,
} from './exercise-rules.ts';
export type { BoxRow, FigureBox, FigureData, QuorumRow } from './figures.ts';
export type { RunEvents } from './figures/events.ts';
export { isReached, readingsFor } from './goals.ts';
export { LESSON_READINGS, readingOf } from './reading-names.ts';
export { scenesOf, solutionScene, withSeed, type RunMoment, type Scene } from './scenes.ts';
export { parseLesson } from './schema.ts';
export { LESSON_LIMITS } from './types.ts';
export type * from './types.ts';
export {
  LessonEvaluator,
  markStep,
  trySpace,
  walkLesson,
  type SettingsOutcome,
  type StepResult,
} from './walk.ts';
