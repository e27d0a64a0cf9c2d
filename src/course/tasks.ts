import '../entries/systems.ts';
import { simulateAllDialPositions } from './content/dials/runs.ts';
import type { DialId } from './content/dials/dials.ts';
import { runExerciseTrial, planDemo } from '../engine/internal.ts';
import { LessonEvaluator, evaluateLessonSteps } from './model.ts';
import type { DemoInput, TaskTable, ExerciseTrialInput } from '../engine/internal.ts';
import { gradeAnswer, gradeBatch } from './homework/formats/grade.ts';
import type { GradeInput } from './homework/formats/grade.ts';
import { tryAllSettings, tryOtherSeeds } from './lesson/tasks.ts';
import type { LessonReadingsInput } from './lesson/tasks.ts';
import { createMultiRunMeasurer } from './systems/live-rows-task.ts';
import type { LiveRowsInput } from './systems/live-rows-task.ts';

/**
 * Creates the course's background tasks for one worker. `lessonReadings` and `liveRows` keep state,
 * so that they can continue the worker's last simulation.
 */
export function createCourseTasks() {
  const evaluator = new LessonEvaluator();
  const measureRows = createMultiRunMeasurer();
  return {
    demoPlan: (input: DemoInput) => [planDemo(input)],
    dial: (id: DialId) => [simulateAllDialPositions(id)],
    grade: (input: GradeInput) => [gradeAnswer(input)],
    gradeBatch,
    lessonReadings: ({ readingNames, moment, previousMoment }: LessonReadingsInput) => [
      evaluator.read(readingNames, moment, previousMoment),
    ],
    lessonSeeds: tryOtherSeeds,
    lessonSettings: tryAllSettings,
    lessonSteps: evaluateLessonSteps,
    liveRows: (input: LiveRowsInput) => [measureRows(input)],
    trial: (input: ExerciseTrialInput) => [runExerciseTrial(input)],
  } satisfies TaskTable;
}
