import { scheduleInterventions } from '../../../formats/lesson/scenes.ts';
import type { LessonStep } from '../../../formats/lesson/types.ts';
import { LESSON_START_TIME } from '../../../formats/lesson/builders.ts';

/**
 * Returns the fields for a lesson's concluding step. The step restarts the run with the given
 * interventions, and shows the run's final state. The restart is needed because the learner may
 * have changed the run in the preceding exercise, and the caption would then no longer match it.
 */
export const finishedRunStep = (
  { interventions, duration = 0 }: Pick<LessonStep, 'interventions' | 'duration'>,
  run: LessonStep['run'] = {},
): LessonStep => ({
  restart: true,
  startsAt: LESSON_START_TIME + duration,
  run: { ...run, interventions: scheduleInterventions(LESSON_START_TIME, interventions) },
});
