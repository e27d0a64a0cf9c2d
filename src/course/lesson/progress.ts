import { settingCombinations } from '../../formats/lesson/exercise-rules.ts';
import type { Micros, Problem, Run } from '../../engine/internal.ts';
import type { SettingsOutcome, StepResult, ProofExecution } from '../model.ts';
import type { ExerciseRulesResult } from '../../formats/lesson/exercise-rules.ts';
import type { Lesson, LessonStep, LessonReadings } from '../../formats/lesson/types.ts';
import type { Scene } from '../../formats/lesson/scenes.ts';
import type { GuidedState } from '../../app/player/script.ts';

/**
 * The reason why a lesson cannot be played: it is invalid (`unfit`), a prediction question does not
 * have exactly one right option (`bet`), or its simulation failed.
 */
export type UnplayableReason =
  | { readonly kind: 'unfit'; readonly problem: Problem }
  /** Error: this lesson step's prediction question does not have exactly one correct option. */
  | { readonly kind: 'bet'; readonly stepIndex: number; readonly result: StepResult }
  | { readonly kind: 'failed' };

/** The learner's progress on the current lesson step. It is reset whenever a step is entered. */
export interface StepAttempt {
  /**
   * The result of rechecking the step's prediction question with other seeds. `runs` counts the
   * seeds tried so far, and `same` counts those that gave the same answer.
   */
  readonly otherSeedResults: { readonly same: number; readonly runs: number } | null;
  /**
   * The latest readings (named measurements) of the learner's run, and whether the run follows the
   * exercise's rules (`conduct`).
   */
  readonly latestJudgement: {
    readonly readings: LessonReadings;
    readonly conduct: ExerciseRulesResult;
    /**
     * True once the learner has acted in this run, or has changed a mode or a setting. It stays
     * true if the learner changes the mode or setting back.
     */
    readonly isTried: boolean;
  } | null;
  /** The run and time at which the exercise's goal was met. Cleared when that run leaves the screen. */
  readonly solution: { readonly run: Run; readonly playhead: Micros } | null;
  /** Results of running the exercise with every possible setting; null until the user asks for them. */
  readonly settingsOutcomes: readonly SettingsOutcome[] | null;
  /** Indexes of the answers to the CAP proof exercise that were tried so far. The last one is on screen. */
  readonly triedAnswerIndexes: readonly number[];
  /**
   * The CAP proof exercise compares two executions, one with a payment and one without. This is the
   * execution that is on screen.
   */
  readonly shownProofRun: ProofExecution | null;
  /** The lesson's own solution, while it is on screen in place of the learner's run. */
  readonly shownSolution: Scene | null;
  /**
   * True once the learner has asked to see the exercise's solution. The step then no longer counts
   * as solved by the learner.
   */
  readonly wasAnswerShown: boolean;
}

/**
 * The grading state of the open lesson: the simulated results of its steps, and the learner's
 * progress on the current step.
 */
export interface LessonGradingState extends StepAttempt {
  /** The open lesson, or null if no lesson is open or the opened lesson is invalid. */
  readonly lesson: Lesson | null;
  readonly scenes: readonly Scene[];
  readonly stepIndex: number;
  /** The length in minutes of the classroom talk in progress, or 0 if there is none. */
  readonly talkMinutes: number;
  /** Grading results of the steps simulated so far, in order. */
  readonly stepResults: readonly StepResult[];
  readonly refusalReason: UnplayableReason | null;
}

export type LessonProgress = LessonGradingState &
  Pick<GuidedState, 'phase' | 'chosenOption' | 'stepGeneration'>;

export function combineLessonProgress(
  grading: LessonGradingState,
  guided: GuidedState | null,
): LessonProgress {
  const { phase = 'waiting', chosenOption = null, stepGeneration = 0 } = guided ?? {};
  return { ...grading, phase, chosenOption, stepGeneration };
}

export const EMPTY_STEP_ATTEMPT: StepAttempt = {
  otherSeedResults: null,
  latestJudgement: null,
  solution: null,
  settingsOutcomes: null,
  triedAnswerIndexes: [],
  shownProofRun: null,
  shownSolution: null,
  wasAnswerShown: false,
};

export const NO_LESSON_OPEN: LessonGradingState = {
  ...EMPTY_STEP_ATTEMPT,
  lesson: null,
  scenes: [],
  stepIndex: 0,
  talkMinutes: 0,
  stepResults: [],
  refusalReason: null,
};

export const currentLessonStep = ({
  lesson,
  stepIndex,
}: LessonGradingState): LessonStep | undefined => lesson?.steps[stepIndex];

export const hasTriedAllSettings = (progress: LessonGradingState): boolean =>
  progress.settingsOutcomes?.length ===
  settingCombinations(currentLessonStep(progress)?.exercise?.settings ?? []).length;

/** True if the exercise is solved, or every option has been tried without a solution. */
export function isExerciseDone(progress: LessonGradingState): boolean {
  const { solution, settingsOutcomes, triedAnswerIndexes, stepResults, stepIndex } = progress;
  const isHopeless =
    hasTriedAllSettings(progress) && !settingsOutcomes?.some(({ solves }) => solves);
  return (
    solution !== null ||
    isHopeless ||
    triedAnswerIndexes.length === stepResults[stepIndex]?.desk?.judged.length
  );
}

/**
 * Returns true if the lesson consists of a single exercise, which is the form of a homework task
 * set by a teacher.
 */
export const isHomework = ({ steps }: Lesson): boolean =>
  steps.length === 1 && steps[0]!.exercise !== undefined && !steps[0]!.exercise.capProof;

/**
 * Returns true if the step's exercise is unsolved and its solution should be shown before the
 * lesson continues. Always false for homework, where continuing does not reveal the solution.
 */
export function hasUnshownSolution(progress: LessonGradingState): boolean {
  const { lesson, shownSolution, settingsOutcomes } = progress;
  const exercise = currentLessonStep(progress)?.exercise;
  if (!exercise || shownSolution || isExerciseDone(progress) || isHomework(lesson!)) return false;
  return !!(exercise.solution || exercise.capProof || (exercise.settings && !settingsOutcomes));
}

/**
 * Returns the learner's own solution, or null if there is none or the lesson's model solution is on
 * screen.
 */
export const learnerSolution = ({
  solution,
  shownSolution,
}: StepAttempt): StepAttempt['solution'] => (shownSolution ? null : solution);
