import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { Lesson, LessonStep } from '../../../engine/index.ts';
import type { LessonProgress } from '../../../app/lesson/progress.ts';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';

export interface StepProps extends LessonTextProps {
  readonly progress: LessonProgress;
  readonly lesson: Lesson;
  readonly step: LessonStep;
}

/**
 * Returns a ref that focuses a container on mount. Focus does not go to a control inside, so that Enter still triggers
 * the lesson's main button.
 */
export function useEntry<Part extends HTMLElement>(): RefObject<Part | null> {
  const entry = useRef<Part>(null);
  useEffect(() => entry.current?.focus({ preventScroll: true }), []);
  return entry;
}
