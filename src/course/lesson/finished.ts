import type { Lesson, LessonStep } from '../../formats/lesson/types.ts';
import type { Storage } from '../../app/state/storage.ts';
import { answerPlayedBy, builtInLesson } from './talks.ts';
import type { LessonStepRef } from './talks.ts';
import {
  hasEnded,
  isFinished,
  markEnded,
  markFinished,
  advanceResumeIndex,
  readResumeIndex,
} from '../path/marks.ts';
import { OPENING_MARK, readProgressMark, writeProgressMark } from '../../app/persistence/marks.ts';
import { alwaysAnswerLesson } from '../content/lessons/modes.ts';
import { itemOfLesson } from '../content/classics/guided.ts';

/** Returns the storage key which records that the learner has completed a step of a lesson. */
export const solvedStepKey = ({ lesson, stepIndex }: LessonStepRef): string =>
  `solved-${lesson.id}-${stepIndex}`;

/**
 * Returns whether progress in the lesson is saved. It is not saved during a classroom talk, for the
 * answer to a common question, or for a user's own lesson.
 */
const isRecorded = (lesson: Lesson, talkMinutes: number): boolean =>
  builtInLesson(lesson.id) === lesson && !answerPlayedBy(lesson) && talkMinutes === 0;

const asksSomething = ({ bet, exercise }: LessonStep): boolean => (bet ?? exercise) !== undefined;

/**
 * Saves how far the learner has got in each lesson, and marks lessons as finished.
 *
 * A lesson is finished when the learner has reached its end, answered every prediction question,
 * and solved every exercise without being shown the solution. A lesson with no questions or
 * exercises is finished when every step has been played.
 */
export class LessonCompletionTracker {
  private readonly storage: Storage;

  constructor(storage: Storage) {
    this.storage = storage;
  }

  /**
   * Records that a step has finished playing. If the step has an exercise, the learner has not
   * solved it yet, so the lesson resumes at this step rather than the next.
   */
  recordStep(stop: LessonStepRef, talkMinutes: number): void {
    const { lesson, stepIndex } = stop;
    if (!isRecorded(lesson, talkMinutes)) return;
    const item = itemOfLesson(lesson);
    if (!lesson.steps.some(asksSomething)) this.recordSolved(stop, talkMinutes);
    if (!lesson.steps[stepIndex + 1]) markEnded(this.storage, item, this.isSolved(lesson));
    else
      advanceResumeIndex(
        this.storage,
        item,
        stepIndex + (lesson.steps[stepIndex]!.exercise ? 0 : 1),
      );
  }

  /**
   * Records that the learner has answered the step's question, or solved its exercise without being
   * shown the solution.
   */
  recordSolved(stop: LessonStepRef, talkMinutes: number): void {
    if (!isRecorded(stop.lesson, talkMinutes)) return;
    const item = itemOfLesson(stop.lesson);
    writeProgressMark(this.storage, solvedStepKey(stop));
    advanceResumeIndex(this.storage, item, stop.stepIndex + 1);
    if (hasEnded(this.storage, item) && this.isSolved(stop.lesson))
      markFinished(this.storage, item);
  }

  /**
   * Returns whether the lesson is marked as finished. Earlier releases set that mark on reaching
   * the last step, so a finished lesson may still have unsolved steps.
   */
  has(lesson: Lesson): boolean {
    return isFinished(this.storage, itemOfLesson(lesson));
  }

  isSolved(lesson: Lesson): boolean {
    return this.firstUnsolvedStep(lesson) < 0;
  }

  /**
   * Returns the index of the step at which to reopen a lesson. This is the step after the last
   * completed one or, if the learner has already reached the end, the first unsolved step.
   */
  stepToResume(lesson: Lesson): number {
    const item = itemOfLesson(lesson);
    if (hasEnded(this.storage, item)) return Math.max(0, this.firstUnsolvedStep(lesson));
    const place = Math.max(readResumeIndex(this.storage, item), this.firstNewStep(lesson));
    return Math.min(place, lesson.steps.length - 1);
  }

  /**
   * Returns the index of the first step that is new to the learner. This is 0, except in the AP
   * lesson for somebody who has seen the app's opening sequence, which that lesson repeats up to
   * its first exercise.
   */
  private firstNewStep(lesson: Lesson): number {
    const isRepeat =
      lesson === alwaysAnswerLesson && readProgressMark(this.storage, OPENING_MARK) !== null;
    return isRepeat ? lesson.steps.findIndex(({ exercise }) => exercise) : 0;
  }

  /**
   * Returns the index of the first step that the learner must still complete, or -1 if there is
   * none.
   */
  private firstUnsolvedStep(lesson: Lesson): number {
    const from = this.firstNewStep(lesson);
    const needsEveryStep = !lesson.steps.some(asksSomething);
    return lesson.steps.findIndex(
      (step, stepIndex) =>
        stepIndex >= from &&
        (needsEveryStep || asksSomething(step)) &&
        readProgressMark(this.storage, solvedStepKey({ lesson, stepIndex })) !== '1',
    );
  }
}
