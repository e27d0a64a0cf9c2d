import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { lessonsOf } from '../lessons.ts';
import type { LessonProgress } from '../progress.ts';
import { inAnswer } from '../../../app/player/guided.ts';
import { loadLearn, loadLearnWithAnswers } from './text/load.ts';
import { useShell, useApp } from '../../../ui/kit/context.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import type { LessonTextContext } from './lesson-text.ts';
import { CLOSED, progressOf } from '../progress.ts';
import { useOnScreen } from '../../../ui/story/use-on-screen.ts';

export interface LessonTextProps {
  readonly textContext: LessonTextContext;
}

/** Returns what is needed to render lesson text in the current language, or null until its messages have loaded. */
export function useLessonTextContext(): LessonTextContext | null {
  const { words, language } = useShell();
  const isAnswer = useApp(inAnswer);
  // Once the texts of the answers to common questions were needed, keep using them. An answer's
  // scene stays on screen until the next lesson has rendered, and still needs its captions.
  const [hasAnswers, setHasAnswers] = useState(isAnswer);
  if (isAnswer && !hasAnswers) setHasAnswers(true);
  const loaded = usePanelChunk(hasAnswers ? loadLearnWithAnswers : loadLearn);
  const text = hasAnswers && !(loaded && 'hasAnswers' in loaded) ? null : loaded;
  return useMemo(() => text && { words, text, language }, [words, text, language]);
}

export const useLessons = () => lessonsOf(useShell().app);

const NOT_SHOWN = progressOf(CLOSED, null);

/**
 * Returns the learner's progress for the lesson step that is on screen. This can lag behind the
 * store while the next step's run is loading.
 */
export function useProgress(): LessonProgress {
  const grading = useStore(useLessons().grader.store);
  const guided = useApp((state) => state.guided);
  const latest = useMemo(() => progressOf(grading, guided), [grading, guided]);
  const shown = useOnScreen(latest) ?? NOT_SHOWN;
  // Within the same step, return the latest state, so that the learner's answers appear at once.
  return shown.stepGeneration === latest.stepGeneration ? latest : shown;
}
