/**
 * Stores the teacher's selections on the Teach page. They are kept outside the component, because
 * presenting and making slides both close the page.
 */
import { createStore } from 'zustand/vanilla';
import { perApp } from '../../app/state/per-app.ts';
import type { LessonTextContext } from '../lesson/views/lesson-text.ts';

export type PresentationSubject = keyof LessonTextContext['text']['hall']['subjects'];

interface Choices {
  readonly subject?: PresentationSubject;
  readonly minutes?: number;
  readonly lessonId?: string;
  readonly systemId?: string;
}

export const teachChoicesStore = perApp(() => createStore<Choices>(() => ({})));
