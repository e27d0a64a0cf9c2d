import type { TaskWorkerFactory } from '../../engine/internal.ts';
import type { Lesson, LessonReadings } from '../../formats/lesson/types.ts';
import type { StepResult } from '../model.ts';
import type { RunMoment } from '../../formats/lesson/scenes.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';

export async function evaluateLessonsInWorker(
  openWorker: TaskWorkerFactory,
  lessons: readonly Lesson[],
): Promise<ReadonlyMap<Lesson, readonly StepResult[]>> {
  const runner = createTaskRunner({ openWorker, maxWorkers: 1 });
  const results = await runner.collect('lessonSteps', lessons);
  return new Map(lessons.map((lesson, at) => [lesson, results[at]!]));
}

/**
 * Measures the given readings (named numbers from a run) at each of `moments`. A moment is a run
 * and a time in that run. One worker measures all moments, so that it can continue a simulation
 * from one to the next.
 */
export async function measureLessonReadings(
  openWorker: TaskWorkerFactory,
  readingNames: readonly string[],
  moments: readonly RunMoment[],
): Promise<readonly LessonReadings[]> {
  const runner = createTaskRunner({ openWorker, maxWorkers: 1 });
  const inputs = moments.map((moment) => ({ readingNames, moment, previousMoment: null }));
  return (await runner.collect('lessonReadings', inputs)).flat();
}
