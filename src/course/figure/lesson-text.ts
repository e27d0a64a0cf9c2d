import { answerIn } from '../lesson/talks.ts';
import type { Lesson } from '../../formats/lesson/types.ts';
import { loadLearn, loadLearnWithAnswers } from '../lesson/views/text/load.ts';

/**
 * Returns the loader of the captions for a lesson. The captions of answers to common questions are
 * included only if the lesson is such an answer, to keep the download small.
 */
export const textLoaderOf = (lesson: Lesson) =>
  answerIn(lesson) ? loadLearnWithAnswers : loadLearn;
