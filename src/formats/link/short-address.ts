/** Short, typeable URL fragments for built-in lesson steps, such as `pending-4`. Steps count from 1. */
import { CLASSIC_SCENES } from '../../content/classics/index.ts';
import { LESSONS } from '../../content/lessons/index.ts';
import { STORIES } from '../../content/stories/index.ts';
import { scenesOf } from '../../engine/internal.ts';
import type { Lesson } from '../../engine/internal.ts';
import { fragmentIn } from './address.ts';
import { LINK_DEFAULTS } from './link.ts';
import type { LinkContent } from './link.ts';

const BUILT_IN = [...LESSONS, ...CLASSIC_SCENES, ...STORIES];

export const shortFragmentOf = (lesson: Lesson, step: number): string | null =>
  BUILT_IN.includes(lesson) ? `${lesson.id}-${step + 1}` : null;

export function readShortFragment(address: string): LinkContent | null {
  const [, id, number] = /^([a-z][a-z\d-]*)-(\d+)$/.exec(fragmentIn(address).toLowerCase()) ?? [];
  const lesson = BUILT_IN.find((one) => one.id === id);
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
