import { scheduleInterventions } from '../../../formats/lesson/scenes.ts';
import type { LessonStep } from '../../../formats/lesson/types.ts';
import { LESSON_START_TIME } from '../../../formats/lesson/builders.ts';

/**
 * Returns the fields of a lesson step that restarts the run with the given interventions and shows
 * its final state. This is meant for a lesson's conclusion. The restart ensures that the run
 * matches the caption, whatever the learner did in the preceding exercise.
 */
export const finishedRunStep = (
  { interventions, duration = 0 }: Pick<LessonStep, 'interventions' | 'duration'>,
  run: LessonStep['run'] = {},
): LessonStep => ({
  restart: true,
  startsAt: LESSON_START_TIME + duration,
  run: { ...run, interventions: scheduleInterventions(LESSON_START_TIME, interventions) },
});
