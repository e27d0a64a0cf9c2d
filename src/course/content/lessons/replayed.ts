import { scheduleInterventions } from '../../../formats/lesson/scenes.ts';
import type { LessonStep } from '../../../formats/lesson/types.ts';
import { LESSON_START_TIME } from '../../../formats/lesson/builders.ts';

/**
 * Returns the fields for a lesson's concluding step, which shows the final state of a run with the
 * given interventions. The step restarts the run, because the learner may have changed it in the
 * preceding exercise. The step's caption would not match such a changed run.
 */
export const finishedRunStep = (
  { interventions, duration = 0 }: Pick<LessonStep, 'interventions' | 'duration'>,
  run: LessonStep['run'] = {},
): LessonStep => ({
  restart: true,
  startsAt: LESSON_START_TIME + duration,
  run: { ...run, interventions: scheduleInterventions(LESSON_START_TIME, interventions) },
});
