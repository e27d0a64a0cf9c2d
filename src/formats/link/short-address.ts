/** Short, typeable URL fragments for built-in lesson steps, such as `pending-4`. Steps count from 1. */
import { scenesOf } from '../lesson/scenes.ts';
import type { Lesson } from '../lesson/types.ts';
import { LESSONS_WITH_SHORT_URLS } from '../../entries/lessons.ts';
import { fragmentIn } from './address.ts';
import { LINK_DEFAULTS } from './link.ts';
import type { LinkContent } from './link.ts';

/**
 * Returns a fragment such as `pending-4` for the 0-based `step`, or null if the lesson has no short
 * URLs.
 */
export const shortFragmentOf = (lesson: Lesson, step: number): string | null =>
  LESSONS_WITH_SHORT_URLS.includes(lesson) ? `${lesson.id}-${step + 1}` : null;

export function readShortFragment(address: string): LinkContent | null {
  const [, id, number] = /^([a-z][a-z\d-]*)-(\d+)$/.exec(fragmentIn(address).toLowerCase()) ?? [];
  const lesson = LESSONS_WITH_SHORT_URLS.find((candidate) => candidate.id === id);
  const step = Number(number) - 1;
  const scene = lesson && scenesOf(lesson)[step];
  if (!scene) return null;
  return {
    ...LINK_DEFAULTS,
    run: scene.run,
    playhead: scene.from,
    lesson: { source: lesson.id, step, talkMinutes: 0 },
  };
}
