import { LESSONS } from './index.ts';
import type { Lesson } from '../../../formats/lesson/types.ts';

const { run, startsAt } = LESSONS.find(({ id }) => id === 'story')!;

/**
 * The part of a lecture that covers real databases. Its steps show recorded histories of real
 * servers, so the lesson's simulated run is never visible.
 */
export const RECORDINGS_LESSON: Lesson = {
  version: 1,
  id: 'recordings',
  run,
  startsAt,
  steps: [{ caption: 'defaults' }, { caption: 'settings' }],
};
