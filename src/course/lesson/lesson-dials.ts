/**
 * Lists the steps of built-in lessons that show a dial (a figure with a slider) in place of the
 * map. The list is kept here because the lesson file format has no field for dials.
 */
import type { DialId } from '../content/dials/dials.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { builtInLesson } from './talks.ts';

/** The dial for each such step, keyed by `lessonId/captionKey`. */
const STEPS: Readonly<Record<string, DialId>> = {
  'boards/window': 'stale-read',
  'lock/seesNewest': 'overlap',
  'sunny/price': 'distance',
  'sunny/otherPrice': 'stale-read',
  'sunny/afterwards': 'distance',
};

/** Returns the id of the interactive figure (dial) that a lesson step shows, if any. */
export const dialForStep = (lesson: Lesson, stepIndex: number): DialId | undefined =>
  builtInLesson(lesson.id) === lesson
    ? STEPS[`${lesson.id}/${lesson.steps[stepIndex]?.caption}`]
    : undefined;
