import { answerPlayedBy } from '../lesson/talks.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { loadLessonText, loadLessonTextWithAnswers } from '../lesson/views/text/load.ts';

/**
 * Returns the function that loads a lesson's captions. Some lessons answer a common question, and
 * their captions are a separate download. To save bandwidth, that download is included only for
 * such a lesson.
 */
export const lessonTextLoaderFor = (lesson: Lesson) =>
  answerPlayedBy(lesson) ? loadLessonTextWithAnswers : loadLessonText;
