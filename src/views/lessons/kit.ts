import { useMemo } from 'react';
import { useStore } from 'zustand';
import { playerOf } from '../../app/lesson/player.ts';
import type { Player } from '../../app/lesson/player.ts';
import type { LessonProgress } from '../../app/lesson/progress.ts';
import { loadLearn } from './text/load.ts';
import { useShell } from '../../kit/context.ts';
import { usePanelChunk } from '../../kit/lazy.ts';
import type { LessonTextContext } from './lesson-text.ts';

export interface LessonTextProps {
  readonly textContext: LessonTextContext;
}

/** Returns what is needed to render lesson text in the current language, or null until its messages have loaded. */
export function useLessonTextContext(): LessonTextContext | null {
  const { words, language } = useShell();
  const text = usePanelChunk(loadLearn);
  return useMemo(() => text && { words, text, language }, [words, text, language]);
}

export const usePlayer = (): Player => playerOf(useShell().app);
export const useProgress = (): LessonProgress => useStore(usePlayer().store);
