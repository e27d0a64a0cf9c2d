/** `pending-4`: a fragment for a step of a built-in lesson that can be typed from paper. Steps count from 1. */
import { LESSONS, scenesOf } from '../../engine/index.ts';
import type { Lesson } from '../../engine/index.ts';
import { UNSAID } from '../../share/link.ts';
import type { Link } from '../../share/link.ts';

/** Null for a lesson that is not built in. */
export const shortFragmentOf = (lesson: Lesson, step: number): string | null =>
  LESSONS.includes(lesson) ? `${lesson.id}-${step + 1}` : null;

/** Null unless it names a step that exists. */
export function readShortFragment(fragment: string): Link | null {
  const [, id, number] = /^([a-z]+)-(\d+)$/.exec(fragment.toLowerCase()) ?? [];
  const lesson = LESSONS.find((one) => one.id === id);
  const step = Number(number) - 1;
  const scene = lesson && scenesOf(lesson)[step];
  if (!scene) return null;
  return {
    ...UNSAID,
    run: scene.run,
    playhead: scene.from,
    lesson: { of: lesson.id, step, talk: 0 },
  };
}
