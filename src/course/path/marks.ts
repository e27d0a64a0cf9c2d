/**
 * Stores the learner's progress in the course, as small key-value entries ("marks") in browser
 * storage.
 *
 * An item of the course, such as a lesson, has _ended_ once the learner has reached its end, and
 * the course then moves on to the next item. It is _finished_, and shown with a tick, only if the
 * learner also completed its questions and exercises.
 */
import { practiceRecordIn } from '../lesson/practice-record.ts';
import { COURSE_MARK, readMark, writeMark } from '../../app/persistence/marks.ts';
import type { Storage } from '../../app/state/storage.ts';
import { CHAPTERS, PATH, indexOnPath, nameOf } from '../content/chapters.ts';
import type { ChapterItem, CourseItem } from '../content/chapters.ts';

export const finishedMark = (item: ChapterItem): string => `finished-${nameOf(item)}`;
export const endedMark = (item: ChapterItem): string => `ended-${nameOf(item)}`;
/**
 * Returns the storage key that is set once the learner has answered one of a system's prediction
 * questions.
 */
export const predictedMark = (item: ChapterItem): string => `predicted-${nameOf(item)}`;
/** Returns the storage key that is set once the learner has rehearsed an interview question. */
export const rehearsedMark = (questionId: string): string => `rehearsed-${questionId}`;
export const placeMark = (item: ChapterItem): string => `place-${nameOf(item)}`;

/** Returns true if this is the item that the learner opened most recently from the course. */
export const isLatest = (storage: Storage, item: CourseItem): boolean =>
  readMark(storage, COURSE_MARK) === nameOf(item);

export const markFinished = (storage: Storage, item: ChapterItem): void =>
  writeMark(storage, finishedMark(item));

/**
 * Records that the learner has reached the end of an item. With `isEarned`, the item is also marked
 * as finished.
 */
export const markEnded = (storage: Storage, item: ChapterItem, isEarned: boolean): void =>
  writeMark(storage, isEarned ? finishedMark(item) : endedMark(item));

export const hasEnded = (storage: Storage, item: ChapterItem): boolean =>
  readMark(storage, endedMark(item)) === '1' || isFinished(storage, item);

export function isFinished(storage: Storage, item: ChapterItem): boolean {
  if (readMark(storage, finishedMark(item)) === '1') return true;
  if (item.kind !== 'practice' || readMark(storage, placeMark(item))) return false;
  // A chapter's practice also counts as finished if the learner has answered all its kinds of
  // question correctly in the general practice sets.
  const record = practiceRecordIn(storage);
  const { questions } = CHAPTERS.find(({ id }) => id === item.id)!;
  const isKnown = (kind: string): boolean =>
    record[kind] !== undefined && record[kind].solvedAt > record[kind].missedAt;
  // A set made by a teacher has questions of kind `repair` instead of `lost`, so accept either.
  const isEarned = questions.every(
    ([kind]) => isKnown(kind) || (kind === 'lost' && isKnown('repair')),
  );
  // Store the result, so that a later wrong answer does not remove the tick.
  if (isEarned) markFinished(storage, item);
  return isEarned;
}

/**
 * Returns the index of the lesson step or system demo at which to resume an item. Returns 0 if the
 * item has ended.
 */
export function placeIn(storage: Storage, item: CourseItem): number {
  const place = Number(readMark(storage, placeMark(item)));
  return Number.isInteger(place) && place > 0 && !hasEnded(storage, item) ? place : 0;
}

export function markPlace(storage: Storage, item: CourseItem, place: number): void {
  if (place > placeIn(storage, item)) writeMark(storage, placeMark(item), String(place));
}

/**
 * Returns the next item of the course that has not ended. The search starts after `ending` (the
 * item that the learner has just completed), or else at the item opened last, and wraps around to
 * pick up skipped items. If all items have ended, returns undefined when `ending` is given, and
 * otherwise the first item that is not finished.
 */
export function nextItem(storage: Storage, ending?: CourseItem): CourseItem | undefined {
  const ended = ending ? indexOnPath(ending) : -1;
  const from =
    ended >= 0
      ? ended
      : Math.max(
          0,
          PATH.findIndex((item) => isLatest(storage, item)),
        );
  const ahead = [...PATH.slice(from), ...PATH.slice(0, from)];
  const next = ahead.find((item) => item !== PATH[ended] && !hasEnded(storage, item));
  return next ?? (ending ? undefined : ahead.find((item) => !isFinished(storage, item)));
}
