import { expect, onTestFinished, test, vi } from 'vitest';
import { inOpening, isScriptOver, currentPrompt } from '../../../src/app/player/guided.ts';
import type { State } from '../../../src/app/state/state.ts';
import { persistOpeningPosition } from '../../../src/playground/opening/place.ts';
import {
  OPENING_POSITION_KEY,
  watchOpeningPosition,
} from '../../../src/playground/opening/watch-place.ts';
import { isShown, openAppHarness } from '../../app/app-harness.ts';
import type { AppHarness } from '../../app/app-harness.ts';
import { stepIdOf } from '../../app/guided.ts';

const isPrompted = (state: State): boolean => currentPrompt(state) !== null && isShown(state);

function settle(harness: AppHarness): AppHarness {
  harness.until(isPrompted);
  harness.frames(10);
  return harness;
}

function open(before?: Pick<AppHarness, 'saved' | 'tab'>): AppHarness {
  const harness = openAppHarness({
    saved: new Map(before?.saved),
    tab: new Map(before?.tab),
    frameMs: 100,
  });
  onTestFinished(() => harness.app.stop());
  persistOpeningPosition(harness.app, inOpening(harness.state()));
  return harness;
}

function proceed(harness: AppHarness): AppHarness {
  harness.app.actions.proceed();
  return settle(harness);
}

function onScreen({ state }: AppHarness) {
  const { guided, run, summary, canUndo } = state();
  const { index, prompt, caption, chosenOption, readings } = guided!;
  return { index, prompt, caption, chosenOption, readings, run, canUndo, hash: summary.traceHash };
}

test('an opening that is reloaded at every prompt shows what an unbroken one does, with its bets', () => {
  const unbroken = settle(open());
  let reloaded = settle(open());
  while (!isScriptOver(unbroken.state())) {
    for (const { app } of [unbroken, reloaded]) app.player.choose(1);
    reloaded = settle(open(reloaded));
    expect(onScreen(reloaded)).toEqual(onScreen(unbroken));
    for (const one of [unbroken, reloaded]) proceed(one);
  }
  expect(onScreen(reloaded)).toEqual(onScreen(unbroken));
  expect(reloaded.tab.get(OPENING_POSITION_KEY)).toBe('');
});

test('after a reload, Undo returns to the prompt before', () => {
  const harness = settle(open(proceed(settle(open()))));
  harness.app.actions.undo();
  expect(stepIdOf(settle(harness).state())).toBe('cut');
});

test('an opening that was started again resumes on a reload, and not on another way to the page', () => {
  const before = open();
  before.app.actions.skipOpening();
  before.frames(5);
  before.app.actions.startOpening();
  proceed(settle(before));
  expect(inOpening(open(before).state())).toBe(false);
  const entries = vi
    .spyOn(performance, 'getEntriesByType')
    .mockReturnValue([{ type: 'reload' } as never]);
  onTestFinished(() => entries.mockRestore());
  expect(onScreen(settle(open(before)))).toEqual(onScreen(before));
});

test('Skip wins over a place whose code arrives after it', async () => {
  const { app, state, tab } = openAppHarness({ tab: settle(open()).tab });
  watchOpeningPosition(app);
  app.actions.skipOpening();
  await vi.dynamicImportSettled();
  expect([inOpening(state()), tab.get(OPENING_POSITION_KEY)]).toEqual([false, '']);
});

test.each([
  ['cut short', /.$/, ''],
  ['of another step', '"stepId":"cut"', '"stepId":"other"'],
  ['of another engine', /"engineRevision":\d+/, '"engineRevision":1'],
])('a place that is %s starts the opening afresh', (_, part, replacement) => {
  const { saved, tab } = settle(open());
  tab.set(OPENING_POSITION_KEY, tab.get(OPENING_POSITION_KEY)!.replace(part, replacement));
  expect(stepIdOf(open({ saved, tab }).state())).toBe('hello');
});
