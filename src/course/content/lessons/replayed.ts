import { scheduled } from '../../../formats/lesson/scenes.ts';
import type { LessonStep } from '../../../formats/lesson/types.ts';
import { STARTS } from '../../../formats/lesson/builders.ts';

/**
 * Returns the fields of a lesson step that restarts with the given interventions and shows the run
 * at its end. A lesson's conclusion uses this, so that the run supports the caption whatever the
 * learner did in the exercise before.
 */
export const replayed = (
  { interventions, duration = 0 }: Pick<LessonStep, 'interventions' | 'duration'>,
  run: LessonStep['run'] = {},
): LessonStep => ({
  restart: true,
  startsAt: STARTS + duration,
  run: { ...run, interventions: scheduled(STARTS, interventions) },
});
