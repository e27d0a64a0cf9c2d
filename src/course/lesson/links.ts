import { migrateLesson } from '../../engine/internal.ts';
import { parseLesson } from '../model.ts';
import { scenesOf } from '../../formats/lesson/scenes.ts';
import type { Parsed } from '../../engine/internal.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { parseMigratedJson } from '../../formats/scenario/migrated-json.ts';
import { encodeLink } from '../../formats/link/link.ts';
import { lessonPositionOf } from './lesson-steps.ts';
import type { StepAttempt } from './progress.ts';
import type { LessonStepRef } from './talks.ts';

/**
 * Returns the URL fragment that opens a lesson step, or the given attempt at its exercise. Returns
 * '' if the link would be too long.
 */
export function lessonStepFragment(
  { lesson, stepIndex }: LessonStepRef,
  tried: StepAttempt['solution'] = null,
): string {
  const { run, from } = scenesOf(lesson)[stepIndex]!;
  const link = encodeLink({
    ...(tried ?? { run, playhead: from }),
    lesson: lessonPositionOf(lesson, stepIndex),
  });
  return link.ok ? link.value : '';
}

/** Parses a lesson file. Comments and trailing commas are allowed, as in scenario files. */
export function parseLessonFile(text: string): Parsed<Lesson> {
  return parseMigratedJson(text, migrateLesson, parseLesson);
}
