/** What the parts of a step are given. */
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import type { Lesson, LessonStep } from '../../../engine/index.ts';
import type { Progress } from '../../../store/lesson/progress.ts';
import type { Spoken } from '../../panels/learn/kit.ts';

export interface StepProps extends Spoken {
  readonly progress: Progress;
  readonly lesson: Lesson;
  readonly step: LessonStep;
}

/** Takes the focus as it appears: Tab leads to its controls, and Enter stays the one button's. */
export function useEntry<Part extends HTMLElement>(): RefObject<Part | null> {
  const entry = useRef<Part>(null);
  useEffect(() => entry.current?.focus({ preventScroll: true }), []);
  return entry;
}
