/** Reads and drives a system's page. Queries go by selector, because those by role are too slow to poll. */
import { act, fireEvent, waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import type { Micros, DemoPlan } from '../../../src/engine/internal.ts';
import { seekDemoStep } from '../../../src/course/systems/story/demo-script.ts';
import { storyControllerOf } from '../../../src/course/systems/story/story.ts';
import { isShown } from '../../app/app-harness.ts';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';

export const textAt = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());

export const tableRows = (): string[] =>
  [...document.querySelectorAll('.strategy-table tbody tr')].map((row) =>
    [...row.children]
      .map(({ textContent }) => textContent.trim().replaceAll('\u00a0', ' '))
      .join(' | '),
  );

export const currentPlan = ({ shell }: RenderedApp): DemoPlan | undefined =>
  storyControllerOf(shell).store.getState().current?.plan;

/** Needs task workers that answer. */
export async function startDemo(ui: RenderedApp, id: string): Promise<DemoPlan> {
  const story = storyControllerOf(ui.shell);
  const { system } = story.store.getState().source!;
  await act(async () => story.play(system.demos!.find((demo) => demo.id === id)!));
  await waitFor(() => expect(ui.state().guided?.script.id).toBe(id));
  act(() => ui.actions.play(false));
  ui.until(isShown);
  return currentPlan(ui)!;
}

const arriveAt = (ui: RenderedApp, time: Micros): void =>
  ui.settleAfter((state) => isShown(state) && state.playhead === time);

export function clickStep(ui: RenderedApp, index: number): void {
  const button = document.querySelectorAll('.story-track button')[index];
  // A demo of one step has no track.
  if (button) fireEvent.click(button);
  else act(() => seekDemoStep(ui.shell.app, currentPlan(ui)!, index));
  arriveAt(ui, currentPlan(ui)!.steps[index]!.at);
}

/** Lets the frames pass for which the main button rests at a verdict. */
export const readVerdict = (ui: RenderedApp): void =>
  ui.settleAfter(({ guided }) => !guided!.isVerdictUnread);

export function skipToEnd(ui: RenderedApp): void {
  const { steps, end } = currentPlan(ui)!;
  act(() => seekDemoStep(ui.shell.app, currentPlan(ui)!, steps.length));
  arriveAt(ui, end.at);
  ui.settle();
}
