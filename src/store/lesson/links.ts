/** Lessons as links and files. */
import { parseLesson, scenesOf } from '../../engine/index.ts';
import type { Lesson, Parsed } from '../../engine/index.ts';
import { readJson } from '../../files/json.ts';
import { encodeLink } from '../../share/link.ts';
import { placeOf } from './player.ts';
import type { Attempt } from './progress.ts';
import type { Stop } from './talks.ts';

/** The bare fragment of a step, or of a try at its exercise; '' when it is too large for a link. */
export function fragmentOf({ lesson, step }: Stop, tried: Attempt['solution'] = null): string {
  const { run, from } = scenesOf(lesson)[step]!;
  const link = encodeLink({ ...(tried ?? { run, playhead: from }), lesson: placeOf(lesson, step) });
  return link.ok ? link.value : '';
}

/** The text of a lesson's file; comments and trailing commas are allowed, as in scenario files. */
export function readLessonText(text: string): Parsed<Lesson> {
  const json = readJson(text);
  return json.ok ? parseLesson(json.value.value) : json;
}
