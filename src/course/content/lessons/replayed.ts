import { scheduleInterventions } from '../../../formats/lesson/scenes.ts';
import type { LessonStep } from '../../../formats/lesson/types.ts';
import { LESSON_START_TIME } from '../../../formats/lesson/builders.ts';

/**
 * Returns the fields of a lesson step that restarts with the given interventions and shows the run
 * at its end. A lesson's conclusion uses this, so that the run supports the caption whatever the
 * learner did in the exercise before.
 */
export const finishedRunStep = (
  { interventions, duration = 0 }: Pick<LessonStep, 'interventions' | 'duration'>,
  run: LessonStep['run'] = {},
): LessonStep => ({
  restart: true,
  startsAt: LESSON_START_TIME + duration,
  run: { ...run, interventions: scheduleInterventions(LESSON_START_TIME, interventions) },
});
