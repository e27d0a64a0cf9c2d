/** The page with a lesson player whose worker runs in this thread. */
import { act, fireEvent } from '@testing-library/react';
import { vi } from 'vitest';
import type { Lesson } from '../../src/engine/index.ts';
import { playerOf } from '../../src/store/lesson/player.ts';
import type { Language } from '../../src/store/state/state.ts';
import { loadLearn } from '../../src/words/load-learn.ts';
import { examinerHere } from '../lesson/examiner.ts';
import { openHouse } from './house.tsx';

export const oneButton = () => document.querySelector<HTMLElement>('.lesson-on')!;

export async function openClass(
  options: { language?: Language; fragment?: string; seeds?: boolean } = {},
) {
  const { seeds, ...rest } = options;
  const { open, work } = examinerHere(seeds);
  const house = await openHouse({
    ...rest,
    free: options.fragment === undefined,
    prepare: ({ app }) => void playerOf(app, open),
  });
  const { app } = house.theatre;
  const player = playerOf(app);
  const now = () => player.store.getState();
  /** Lets the page, its worker and the examiner finish what they have begun. */
  const settle = async () => {
    await act(() => vi.dynamicImportSettled());
    house.settle();
    act(work);
    await act(() => vi.dynamicImportSettled());
  };
  /** To the end of the step that is playing, as the one button skips there. */
  const skip = () => {
    if (now().phase !== 'playing') return;
    fireEvent.click(oneButton());
    const { visit } = now();
    house.until(() => now().phase !== 'playing' || now().visit !== visit);
    act(work);
  };
  const start = async (lesson: Lesson, step = 0, talk = 0) => {
    act(() => player.start({ lesson, step }, talk));
    await settle();
  };
  await settle();
  await settle();
  return { house, app, player, now, settle, skip, start, says: await loadLearn(house.language) };
}
