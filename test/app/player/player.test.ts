// @everyday
import { expect, onTestFinished, test } from 'vitest';
import type { Script, ScriptStep } from '../../../src/app/player/script.ts';
import { blankRun } from '../../../src/app/run/initial.ts';
import { lessonPayment } from '../../../src/formats/lesson/builders.ts';
import { openingReadings } from '../../../src/playground/opening/readings.ts';
import { freePlay } from '../app-harness.ts';
import { isScriptOver } from '../../../src/app/player/guided.ts';

const run = blankRun('mumbai', 7);
const START = 1_000_000;
const LOAD: ScriptStep = { id: 'load', start: { run, at: START }, until: { after: 1000 } };
const END: ScriptStep = { id: 'end', prompt: 'exit' };

function playing(steps: readonly ScriptStep[], more: Partial<Script> = {}, frameMs = 100) {
  const harness = freePlay({ frameMs });
  onTestFinished(harness.app.stop);
  const { player } = harness.app;
  player.play({
    kind: 'demo',
    id: 'test',
    inputMode: 'free',
    read: openingReadings,
    steps,
    ...more,
  });
  return { ...harness, player };
}

test('a step ends when its condition holds, at the same time at any frame rate and when skipped', () => {
  const pay: ScriptStep = {
    id: 'pay',
    actions: [lessonPayment('asha', 100)],
    until: { conditions: [['asha.outcome', 'is', 'ok']], checkInterval: 20_000 },
  };
  const ends = [30, 200, 100].map((frameMs) => {
    const { until, state, player } = playing([LOAD, pay, END], {}, frameMs);
    until((now) => {
      if (frameMs === 100) player.next();
      return isScriptOver(now);
    });
    const { stopAt, readings } = state().guided!;
    expect(readings['asha.outcome']).toBe('ok');
    return stopAt;
  });
  expect(new Set(ends).size).toBe(1);
  expect(ends[0]).toBeLessThan(START + 300_000);
});

test('a condition that never holds is given up after its timeout', () => {
  const never: ScriptStep = {
    id: 'never',
    until: { conditions: [['waiting', 'is', 9]], timeout: 200_000 },
  };
  const { until, state } = playing([LOAD, never, END]);
  until(isScriptOver);
  expect(state().guided?.stopAt).toBe(START + 1000 + 200_000);
});

const scene = (second: number): ScriptStep => ({
  id: String(second),
  start: { run, at: second * 1e6 },
  until: { at: (second + 1) * 1e6 },
  pauseMs: Infinity,
  caption: `caption ${second}`,
});

test('pressing twice to skip a wait does not skip its result', () => {
  const { frames, state, player } = playing([scene(1), scene(2)]);
  frames(3);
  player.next();
  player.next();
  frames(20);
  expect(state()).toMatchObject({
    playhead: 2e6,
    playing: false,
    guided: { index: 0, phase: 'done' },
  });
});

test('a press kept from the step before does not skip a result that waits for one', () => {
  const result: ScriptStep = { id: 'result', pauseMs: Infinity };
  const { until, frames, state, player } = playing([LOAD, result, END], { inputMode: 'prompted' });
  until(({ guided }) => {
    if (guided?.index === 0) player.next();
    return guided?.index !== 0;
  });
  frames(5);
  expect(state().guided?.step.id).toBe('result');
});

test('a step with a start can be reached in either direction', () => {
  const { state, player } = playing([scene(1), scene(2), scene(3)]);
  for (const second of [3, 1, 2]) {
    player.goTo(second - 1);
    expect(state()).toMatchObject({
      playhead: second * 1e6,
      guided: { caption: `caption ${second}` },
    });
  }
});

test('opening another run leaves the step and then the script, once each', () => {
  const calls: string[] = [];
  const step = { ...scene(1), onEnter: () => () => calls.push('step') };
  const { app, state } = playing([step], { onExit: () => calls.push('script') });
  app.actions.openScenario('mumbai');
  app.player.stop();
  expect(calls).toEqual(['step', 'script']);
  expect(state().guided).toBeNull();
});
