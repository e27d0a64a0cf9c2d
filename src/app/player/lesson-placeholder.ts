import type { LessonPosition } from '../../formats/link/link.ts';
import type { Script } from './script.ts';

/**
 * Returns a one-step script that is shown in place of a lesson that has not loaded yet, or cannot
 * be played.
 */
export const lessonPlaceholder = (lessonPlace: LessonPosition): Script => ({
  kind: 'lesson',
  id: 'placeholder',
  inputMode: 'locked',
  steps: [{ id: 'placeholder', prompt: 'answer', lessonPlace }],
});
