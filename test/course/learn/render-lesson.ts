import { act, fireEvent } from '@testing-library/react';
import { vi } from 'vitest';
import type { Language } from '../../../src/engine/internal.ts';
import type { Lesson } from '../../../src/formats/lesson/types.ts';
import { lessonControllerOf } from '../../../src/course/lesson/lessons.ts';
import { loadLessonText } from '../../../src/course/lesson/views/text/load.ts';
import type { AppHarness } from '../../app/app-harness.ts';
import { renderApp } from '../../ui/shell/render-app.tsx';
import { fakeLessonWorkers } from '../../ports/task-workers.ts';
import { combineLessonProgress } from '../../../src/course/lesson/progress.ts';

export const lessonMainButton = () => document.querySelector<HTMLElement>('.story-next')!;

/** As `prepare`, it lets a lesson or an answer open. */
export const withLessonWorkers = ({ app }: AppHarness): void =>
  void lessonControllerOf(app, fakeLessonWorkers().open);

export async function renderLessonApp(
  options: { language?: Language; fragment?: string; seeds?: boolean } = {},
) {
  const { seeds, ...rest } = options;
  const { open, work } = fakeLessonWorkers(seeds);
  const ui = await renderApp({
    ...rest,
    free: options.fragment === undefined,
    prepare: ({ app }) => void lessonControllerOf(app, open),
  });
  const { app } = ui.harness;
  const lessons = lessonControllerOf(app);
  const now = () =>
    combineLessonProgress(lessons.grader.store.getState(), app.store.getState().guided);
  /** The main button rests while a verdict is new. */
  const read = () => ui.until(({ guided }) => guided?.phase !== 'done' || !guided.isVerdictUnread);
  const settle = async () => {
    await act(() => vi.dynamicImportSettled());
    ui.settle();
    read();
    act(work);
    await act(() => vi.dynamicImportSettled());
  };
  const skip = () => {
    ui.until(({ isSeeking }) => !isSeeking);
    if (now().phase !== 'playing') return read();
    fireEvent.click(lessonMainButton());
    const { stepGeneration } = now();
    ui.until(() => now().phase !== 'playing' || now().stepGeneration !== stepGeneration);
    read();
    act(work);
  };
  const start = async (lesson: Lesson, stepIndex = 0, talk = 0) => {
    act(() => lessons.start({ lesson, stepIndex }, talk));
    await settle();
  };
  await settle();
  await settle();
  return { ui, app, lessons, now, settle, skip, start, text: await loadLessonText(ui.language) };
}
