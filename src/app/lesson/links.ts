import { parseLesson, scenesOf } from '../../engine/index.ts';
import type { Lesson, Parsed } from '../../engine/index.ts';
import { LESSON_ALIASES } from '../../formats/scenario/alias-tables.ts';
import { readWithAliases } from '../../formats/scenario/aliases.ts';
import { encodeLink } from '../../formats/link/link.ts';
import { lessonPlaceOf } from './lesson-steps.ts';
import type { Attempt } from './progress.ts';
import type { Stop } from './talks.ts';

/** The URL fragment that opens a lesson step or an attempt at its exercise; '' if it would be too long. */
export function fragmentOf({ lesson, step }: Stop, tried: Attempt['solution'] = null): string {
  const { run, from } = scenesOf(lesson)[step]!;
  const link = encodeLink({
    ...(tried ?? { run, playhead: from }),
    lesson: lessonPlaceOf(lesson, step),
  });
  return link.ok ? link.value : '';
}

/** Parses a lesson file. Comments and trailing commas are allowed, as in scenario files. */
export function readLessonText(text: string): Parsed<Lesson> {
  return readWithAliases(text, LESSON_ALIASES, parseLesson);
}
