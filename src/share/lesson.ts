/** A place in a lesson as a link keeps it. The lesson itself is judged by whoever plays it. */
import { refused } from './problem.ts';
import type { Read } from './problem.ts';

export interface LessonPlace {
  /** The id of a built-in lesson, or somebody's own as it was written. */
  readonly of: string | object;
  readonly step: number;
  /** Minutes of the talk that it is part of; 0: none. */
  readonly talk: number;
}

const MOST = 1000;
const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MOST;

export const packLesson = (place: LessonPlace | null): unknown =>
  place === null ? 0 : [place.of, place.step, place.talk];

export function readLesson(packed: unknown): Read<LessonPlace | null> {
  if (packed === 0) return { ok: true, value: null };
  const [of, step, talk]: readonly unknown[] = Array.isArray(packed) ? packed : [];
  const isLesson = typeof of === 'string' || (typeof of === 'object' && of !== null);
  if (!isLesson || !isCount(step) || !isCount(talk)) return refused('damaged', 'lesson');
  return { ok: true, value: { of, step, talk } };
}
