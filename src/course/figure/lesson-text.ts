import { scriptedAnswerOf } from '../lesson/talks.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { loadLessonText, loadLessonTextWithAnswers } from '../lesson/views/text/load.ts';

/**
 * Returns the function that loads a lesson's captions. The lessons that answer common questions
 * keep their captions in an extra download. To save bandwidth, the function fetches that download
 * only if `lesson` is one of them.
 */
export const lessonTextLoaderFor = (lesson: Lesson) =>
  scriptedAnswerOf(lesson) ? loadLessonTextWithAnswers : loadLessonText;
