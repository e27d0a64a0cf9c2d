/** Stores the open lesson and its step in a share link. The lesson player, not this file, validates the content. */
import { linkFailure } from './problem.ts';
import type { LinkResult } from './problem.ts';

export interface LessonPlace {
  /** The id of a built-in lesson, or a custom lesson's JSON. */
  readonly of: string | object;
  readonly step: number;
  /** If the lesson is part of a planned presentation, that presentation's length in minutes; otherwise 0. */
  readonly talk: number;
}

const MOST = 1000;
const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MOST;

export const packLesson = (place: LessonPlace | null): unknown =>
  place === null ? 0 : [place.of, place.step, place.talk];

export function readLesson(packed: unknown): LinkResult<LessonPlace | null> {
  if (packed === 0) return { ok: true, value: null };
  const [of, step, talk]: readonly unknown[] = Array.isArray(packed) ? packed : [];
  const isLesson = typeof of === 'string' || (typeof of === 'object' && of !== null);
  if (!isLesson || !isCount(step) || !isCount(talk)) return linkFailure('damaged', 'lesson');
  return { ok: true, value: { of, step, talk } };
}
