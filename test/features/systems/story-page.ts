/** Reads and drives a system's page. Queries go by selector, because those by role are too slow to poll. */
import { act, fireEvent, waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import type { Micros } from '../../../src/engine/index.ts';
import type { DemoPlan } from '../../../src/engine/internal.ts';
import { storyOf } from '../../../src/views/systems/story.ts';
import { isShown } from '../../app/app-harness.ts';
import type { RenderedApp } from '../../shell/render-app.tsx';

export const textAt = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());

export const tableRows = (): string[] =>
  [...document.querySelectorAll('.strategy-table tbody tr')].map((row) =>
    [...row.children]
      .map(({ textContent }) => textContent.trim().replaceAll('\u00a0', ' '))
      .join(' | '),
  );

export const currentPlan = ({ shell }: RenderedApp): DemoPlan | undefined =>
  storyOf(shell).store.getState().current?.plan;

/** Needs task workers that answer. */
export async function startDemo(house: RenderedApp, id: string): Promise<DemoPlan> {
  const story = storyOf(house.shell);
  const { system } = story.store.getState().source!;
  await act(async () => story.play(system.tries!.find((demo) => demo.id === id)!));
  await waitFor(() => expect(house.state().guided?.script.id).toBe(id));
  act(() => house.actions.play(false));
  house.until(isShown);
  return currentPlan(house)!;
}

const arriveAt = (house: RenderedApp, time: Micros): void =>
  house.settleAfter((state) => isShown(state) && state.playhead === time);

export function clickStep(house: RenderedApp, index: number): void {
  fireEvent.click(document.querySelectorAll('.story-steps button')[index]!);
  arriveAt(house, currentPlan(house)!.steps[index]!.at);
}

export function skipToEnd(house: RenderedApp): void {
  const { steps, end } = currentPlan(house)!;
  if (steps.length > 0) clickStep(house, steps.length - 1);
  if (steps.at(-1)?.at !== end.at) fireEvent.click(document.querySelector('.story-next')!);
  arriveAt(house, end.at);
}
