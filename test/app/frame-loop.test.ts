import { expect, test } from 'vitest';
import { FRAME_LOOP_IDLE_MS } from '../../src/app/frame-loop.ts';
import { ISLAND, SECOND } from '../engine/runs.ts';
import { freePlay } from './app-harness.ts';
import type { AppHarness, AppHarnessOptions } from './app-harness.ts';

const untilAtRest = (harness: AppHarness) => harness.until(() => !harness.wantsFrames(), 5000);

function paused(options: AppHarnessOptions = {}): AppHarness {
  const harness = freePlay({ traffic: true, device: { hardwareConcurrency: 4 }, ...options });
  harness.until(({ playhead }) => playhead > 3 * SECOND);
  harness.app.actions.play(false);
  untilAtRest(harness);
  return harness;
}

test('a paused app stops its frames and its messages, after it has prefetched and saved', () => {
  let posts = 0;
  const harness = paused({
    onPost: () => {
      posts++;
    },
  });
  expect(harness.state().otherMode?.metrics.time).toBe(harness.state().playhead);
  expect(harness.address.fragment).toBe(harness.app.actions.link({}).fragment);
  posts = 0;
  harness.frames(100);
  expect([posts, harness.wantsFrames()]).toEqual([0, false]);
});

test('a run that plays keeps its frames, except behind a page', () => {
  const harness = freePlay();
  harness.frames(200);
  expect(harness.wantsFrames()).toBe(true);
  harness.app.actions.openPanel('learn');
  untilAtRest(harness);
  const { playhead } = harness.state();
  harness.app.actions.openPanel(null);
  harness.until((state) => state.playhead > playhead);
});

test.each<[string, (harness: AppHarness) => void, (harness: AppHarness) => boolean]>([
  ['play', ({ app }) => app.actions.play(true), ({ state }) => state().playhead > 4 * SECOND],
  [
    'a seek',
    ({ app }) => app.actions.seekAndPause(2 * SECOND),
    ({ state }) => state().summary.time === 2 * SECOND,
  ],
  [
    'a cut',
    ({ app }) => app.actions.cut(ISLAND),
    ({ state }) => state().summary.groups.length === 2,
  ],
  [
    'an open panel',
    ({ app }) => app.actions.openPanel('feed'),
    ({ state }) => state().eventLog !== null,
  ],
  [
    'a comparison',
    ({ app, state }) =>
      app.actions.compare([{ run: { ...state().run, mode: 'ap' }, savedTunableSettings: [] }]),
    ({ app, state }) => app.comparedApps()[0]!.store.getState().summary.time === state().playhead,
  ],
])('%s wakes the app at once, and takes effect', (_, act, hasTakenEffect) => {
  const harness = paused();
  act(harness);
  expect(harness.wantsFrames()).toBe(true);
  harness.until(() => hasTakenEffect(harness));
  harness.app.actions.play(false);
  untilAtRest(harness);
});

test('a paused app keeps its frames while a worker owes a reply, and so notices its silence', () => {
  const harness = paused();
  harness.silence();
  harness.app.actions.seekAndPause(2 * SECOND);
  const waited = harness.until(({ notice }) => notice?.key === 'workerReplaced');
  expect(waited).toBeGreaterThan(FRAME_LOOP_IDLE_MS);
});
