/** Stores the open lesson and its step in a share link. The lesson player, not this file, validates the content. */
import { linkFailure } from './problem.ts';
import type { LinkResult } from './problem.ts';

/** The lesson and step that a share link opens. */
export interface LessonPosition {
  /** The id of a built-in lesson, or a custom lesson's JSON. */
  readonly source: string | object;
  readonly step: number;
  /** If the lesson is part of a planned presentation, that presentation's length in minutes; otherwise 0. */
  readonly talkMinutes: number;
}

const MOST = 1000;
const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MOST;

export const packLessonPosition = (place: LessonPosition | null): unknown =>
  place === null ? 0 : [place.source, place.step, place.talkMinutes];

export function unpackLessonPosition(packed: unknown): LinkResult<LessonPosition | null> {
  if (packed === 0) return { ok: true, value: null };
  const [source, step, talkMinutes]: readonly unknown[] = Array.isArray(packed) ? packed : [];
  const isLesson = typeof source === 'string' || (typeof source === 'object' && source !== null);
  if (!isLesson || !isCount(step) || !isCount(talkMinutes)) return linkFailure('damaged', 'lesson');
  return { ok: true, value: { source, step, talkMinutes } };
}
