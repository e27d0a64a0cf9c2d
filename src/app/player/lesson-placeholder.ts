import type { LessonPlace } from '../../formats/link/link.ts';
import type { Script } from './script.ts';

/** Holds the place of a lesson that is not loaded yet, or cannot be played. */
export const lessonPlaceholder = (lessonPlace: LessonPlace): Script => ({
  kind: 'lesson',
  id: 'placeholder',
  inputMode: 'locked',
  steps: [{ id: 'placeholder', prompt: 'answer', lessonPlace }],
});
