import { answerPlayedBy } from '../lesson/talks.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { loadLessonText, loadLessonTextWithAnswers } from '../lesson/views/text/load.ts';

/**
 * Returns the loader of the captions for a lesson. The captions of answers to common questions are
 * included only if the lesson is such an answer, to keep the download small.
 */
export const lessonTextLoaderFor = (lesson: Lesson) =>
  answerPlayedBy(lesson) ? loadLessonTextWithAnswers : loadLessonText;
