import { useMemo } from 'react';
import { useStore } from 'zustand';
import { lessonsOf } from '../../app/lesson/lessons.ts';
import type { LessonProgress } from '../../app/lesson/progress.ts';
import { loadLearn } from './text/load.ts';
import { useShell, useApp } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import type { LessonTextContext } from './lesson-text.ts';
import { progressOf } from '../../app/lesson/progress.ts';

export interface LessonTextProps {
  readonly textContext: LessonTextContext;
}

/** Returns what is needed to render lesson text in the current language, or null until its messages have loaded. */
export function useLessonTextContext(): LessonTextContext | null {
  const { words, language } = useShell();
  const text = usePanelChunk(loadLearn);
  return useMemo(() => text && { words, text, language }, [words, text, language]);
}

export const useLessons = () => lessonsOf(useShell().app);

export function useProgress(): LessonProgress {
  const grading = useStore(useLessons().grader.store);
  const guided = useApp((state) => state.guided);
  return useMemo(() => progressOf(grading, guided), [grading, guided]);
}
