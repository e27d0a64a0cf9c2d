import { CLASSIC_SCENES } from '../course/content/classics/index.ts';
import { LESSONS } from '../course/content/lessons/index.ts';
import { WHITEBOARD_STORIES } from '../course/content/stories/index.ts';
import type { Lesson } from '../formats/lesson/types.ts';

/** The lessons whose steps have short URLs, such as `#pending-4`. */
export const LESSONS_WITH_SHORT_URLS: readonly Lesson[] = [
  // The ids must be unique across these lists.
  ...LESSONS,
  ...CLASSIC_SCENES,
  ...WHITEBOARD_STORIES,
];
