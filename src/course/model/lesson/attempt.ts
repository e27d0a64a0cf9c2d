/**
 * Checks whether a finished attempt solves an exercise, by the same rules that the page applies
 * during playback.
 */
import type { Micros } from '../../../engine/model.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import { isGoalReached, readingNamesForExercise } from './goals.ts';
import { goalCheckTimes } from './judged-moments.ts';
import type { Scene } from '../../../formats/lesson/scenes.ts';
import type { Exercise, LessonReadings } from '../../../formats/lesson/types.ts';
import { LessonEvaluator } from './walk.ts';

export interface AttemptResult {
  readonly isSolved: boolean;
  /**
   * The time of the first check at which the goal held. If the goal never held, the time of the
   * last check.
   */
  readonly at: Micros;
  readonly readings: LessonReadings;
}

export function judgeExerciseAttempt(
  exercise: Exercise,
  scene: Scene,
  run: Run,
  playhead: Micros,
): AttemptResult {
  const evaluator = new LessonEvaluator();
  const names = readingNamesForExercise(exercise);
  let result!: AttemptResult;
  for (const at of goalCheckTimes(scene.until, run, playhead)) {
    const readings = evaluator.read(
      names,
      { run, until: at + 1, shown: scene.shown },
      scene.before,
    );
    result = { isSolved: isGoalReached(exercise.goal, readings), at, readings };
    if (result.isSolved) break;
  }
  return result;
}
