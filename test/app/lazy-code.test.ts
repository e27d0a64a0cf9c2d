import { expect, test } from 'vitest';
import * as workshop from '../../src/app/lazy-code.ts';
import type { LazyCode } from '../../src/app/lazy-code.ts';
import { ISLAND } from '../engine/runs.ts';
import { openAppHarness, freePlay } from './app-harness.ts';

function delayedFeatures() {
  let here: LazyCode | null = null;
  let bring = (): void => undefined;
  const coming = new Promise<LazyCode>((resolve) => {
    bring = () => {
      here = workshop;
      resolve(workshop);
    };
  });
  return {
    late: { getIfLoaded: () => here, load: () => coming },
    come: async () => {
      bring();
      // The extra `then` waits until the app's own callbacks on the loading promise (`coming`) have run.
      await coming.then(() => undefined);
    },
  };
}

const SAVED_STATE = JSON.stringify({ openingSeen: true, fragment: '', playhead: 5 });

test('a saved run is not overwritten while the app’s lazy-loaded code is still loading', () => {
  const saved = new Map([
    ['cap-local', SAVED_STATE],
    ['cap-local-run', 'the run as text'],
  ]);
  const harness = openAppHarness({ saved, lazyFeatures: delayedFeatures().late });
  harness.frames(300);
  harness.app.stop();
  expect(saved.get('cap-local-run')).toBe('the run as text');
  expect(JSON.parse(saved.get('cap-local') ?? '')).toMatchObject({ fragment: '', playhead: 5 });
});

test('a mode chosen before its code has loaded is applied later, without losing interventions made meanwhile', async () => {
  const slow = delayedFeatures();
  const harness = freePlay({ lazyFeatures: slow.late });
  harness.app.actions.setMode('ap');
  harness.app.actions.cut(ISLAND);
  harness.until((state) => state.summary.groups.length === 2);
  await slow.come();
  harness.until((state) => state.mode === 'ap');
  expect(harness.state().run.interventions.map(({ kind }) => kind)).toEqual(['cut']);
});

test('starting the opening cancels a mode change that is waiting for lazy-loaded code', async () => {
  const slow = delayedFeatures();
  const harness = freePlay({ lazyFeatures: slow.late });
  harness.app.actions.setMode('ap');
  harness.app.actions.startOpening();
  await slow.come();
  harness.frames(60);
  expect(harness.state()).toMatchObject({ guided: { step: { id: 'hello' } }, mode: 'cp' });
});

test('a view that subscribes before the code has loaded gets its readings, even if another run opens meanwhile', async () => {
  const slow = delayedFeatures();
  const harness = freePlay({ lazyFeatures: slow.late });
  const reading = '{"measure":"ok"}';
  harness.app.actions.requestTimeline({
    kind: 'readings',
    readings: [reading],
    isSubscribed: true,
  });
  harness.app.actions.openScenario('mumbai-island-cut');
  await slow.come();
  harness.frames(60);
  expect(harness.state().timelineResults?.readings?.[reading]).toBeTypeOf('number');
});

test('a timeline that opens before the code has loaded gets its counts, even if another run opens meanwhile', async () => {
  const slow = delayedFeatures();
  const harness = freePlay({ lazyFeatures: slow.late });
  const columnEdges = [0, 1_000_000, 2_000_000];
  harness.app.actions.requestTimeline({ kind: 'marks', columnEdges });
  harness.app.actions.openScenario('mumbai-island-cut');
  await slow.come();
  harness.frames(60);
  expect(harness.state().timelineResults?.eventCounts).toMatchObject({ columnEdges });
});

test('a saved run that loads late does not replace what the user started meanwhile', async () => {
  const slow = delayedFeatures();
  const saved = new Map([['cap-local', SAVED_STATE]]);
  const harness = openAppHarness({ saved, lazyFeatures: slow.late });
  harness.frames(5);
  expect(harness.state().seekStatus).toBe('blank');
  harness.app.actions.startOpening();
  harness.frames(20);
  await slow.come();
  harness.frames(20);
  expect(harness.state()).toMatchObject({ guided: { step: { id: 'hello' } }, seekStatus: null });
});

test('an intervention before any run has loaded is ignored safely', () => {
  const saved = new Map([['cap-local', SAVED_STATE]]);
  const harness = openAppHarness({ saved, lazyFeatures: delayedFeatures().late });
  harness.app.actions.intervene({ kind: 'crash', host: 'worli' });
  harness.frames(1_100);
  expect(harness.state().fatalError).toBeNull();
  expect(harness.workersOpened()).toBeLessThanOrEqual(1);
});

test('a new intervention is queued if the worker has not yet confirmed the previous one', () => {
  const harness = freePlay();
  harness.app.actions.cut(['harbour']);
  harness.app.actions.cut(['airoli']);
  harness.until((state) => state.run.interventions.length === 2);
  expect(harness.state().run.interventions).toMatchObject([
    { kind: 'cut', fibres: ['harbour'] },
    { kind: 'cut', fibres: ['airoli'] },
  ]);
});

test('undo and redo wait until the worker has confirmed earlier actions', () => {
  const harness = freePlay();
  harness.app.actions.cut(['harbour']);
  harness.until((state) => state.run.interventions.length === 1);
  harness.app.actions.undo();
  harness.app.actions.redo();
  harness.frames(30);
  expect(harness.state().run.interventions).toMatchObject([{ kind: 'cut', fibres: ['harbour'] }]);
  harness.app.actions.redo();
  harness.app.actions.cut(['airoli']);
  harness.app.actions.undo();
  harness.frames(30);
  expect(harness.state().run.interventions).toMatchObject([{ kind: 'cut', fibres: ['harbour'] }]);
});

test('changing the seed discards an intervention that has not been applied yet, and leaves no undo step for it', () => {
  const harness = freePlay();
  harness.app.actions.cut(ISLAND);
  harness.until((state) => state.summary.groups.length === 2);
  harness.app.actions.intervene({ kind: 'crash', host: 'worli' });
  harness.app.actions.reseed();
  harness.until((state) => state.seekStatus === null && state.canUndo);
  harness.frames(60);
  expect(harness.state().run.interventions.map(({ kind }) => kind)).toEqual(['cut']);
  for (const kind of ['seed', 'cut']) {
    harness.app.actions.undo();
    harness.frames(60);
    expect(harness.state().notice).toMatchObject({ key: 'undone', parameters: { kind } });
  }
});

test('restarting the run clears the notice about the last intervention', () => {
  const harness = freePlay();
  harness.app.actions.intervene({ kind: 'crash', host: 'worli' });
  harness.until((state) => state.notice?.key === 'handDone');
  harness.app.actions.restart();
  expect(harness.state().notice).toBeNull();
});
