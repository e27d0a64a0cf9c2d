import { answerIn } from '../../app/lesson/talks.ts';
import type { Lesson } from '../../engine/internal.ts';
import { loadLearn, loadLearnWithAnswers } from '../../views/lessons/text/load.ts';

/** A figure fetches the answers' captions only if it plays one. */
export const textLoaderOf = (lesson: Lesson) =>
  answerIn(lesson) ? loadLearnWithAnswers : loadLearn;
