/** Tests that the app restores its state after a worker dies or hangs, and gives up if that repeats. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createSimulation, withProtocol } from '../../../src/engine/internal.ts';
import type { Simulation } from '../../../src/engine/internal.ts';
import { loadSandbox } from '../../../src/engine/protocol/custom/load.ts';
import type { UntimedIntervention } from '../../../src/worker/shared/messages.ts';
import { example } from '../../engine/protocol/custom/protocols.ts';
import { ms, runOf, simulated } from '../../engine/runs.ts';
import { openAppHarness, freePlay } from '../app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../app-harness.ts';
import { sized } from '../../tiers.ts';

const RUNS = sized(8, 200);
const HOST = 'bkc';

function rest(harness: AppHarness): void {
  harness.app.actions.play(false);
  for (let quiet = 0; quiet < 10; quiet++) {
    harness.until((state) => state.seekStatus === null && harness.app.frame() !== null);
    harness.frames(20);
  }
}

/** Interventions to apply in a loop, ordered so that none is a no-op. */
const INTERVENTIONS: readonly UntimedIntervention[] = [
  { kind: 'pause', host: HOST },
  { kind: 'cut', fibres: ['harbour'] },
  { kind: 'resume', host: HOST },
  { kind: 'heal', fibres: ['harbour'] },
];

const death = fc.record({
  /** The number of frames to play between the optional intervention and the worker's death or hang. */
  after: fc.integer({ min: 0, max: 12 }),
  next: fc.integer({ min: 0, max: 40 }),
  silent: fc.boolean(),
  acts: fc.boolean(),
});

test('the run’s state survives workers dying or hanging at random times', async () => {
  const property = fc.property(fc.array(death, { minLength: 1, maxLength: 6 }), (deaths) => {
    const harness = freePlay();
    const { app, state } = harness;
    app.actions.intervene({ kind: 'crash', host: 'worli' });
    rest(harness);
    app.actions.seekAndPause(ms(1050));
    rest(harness);
    app.actions.intervene({ kind: 'skew', host: HOST, offset: ms(40) });
    rest(harness);
    const { branches } = state();
    expect(branches).toHaveLength(1);

    const done = ['skew'];
    for (const { after, next, silent, acts } of deaths) {
      app.actions.play(true);
      harness.frames(next);
      const intervention = INTERVENTIONS[(done.length - 1) % INTERVENTIONS.length]!;
      if (acts) {
        app.actions.intervene(intervention);
        done.push(intervention.kind);
      }
      harness.frames(after);
      const before = state().playhead;
      if (silent) harness.silence();
      else harness.breakLine();
      harness.frame();
      expect(state().playhead).toBeGreaterThanOrEqual(before);
    }
    rest(harness);
    const { run, playhead, summary, fatalError } = state();
    expect(fatalError).toBeNull();
    expect(state().branches).toEqual(branches);
    expect(run.interventions.map(({ kind }) => kind)).toEqual(done);
    expect(summary.traceHash).toBe(simulated(run, playhead).traceHash());
  });
  await fc.assert(property, { numRuns: RUNS, seed: 6 });
});

test('while a long run is replayed after a worker crash, the app shows progress and keeps its playback position', () => {
  // Slow the worker (each clock read takes 1 ms), so that the replay takes many frames.
  const harness = freePlay({ lookMs: 1, mailsPerFrame: 4 });
  harness.app.actions.seekAndPause(ms(30_000));
  harness.until((state) => state.summary.time === ms(30_000));
  const shown = harness.app.frame();
  const before = harness.state();
  harness.breakLine();
  expect(harness.state().notice?.key).toBe('workerReplaced');
  harness.until((state) => state.seekStatus === 'slow' && state.simulatedUntil > 0);
  const { simulatedUntil, playhead, summary } = harness.state();
  expect({ playhead, shown: summary.time }).toEqual({ playhead: ms(30_000), shown: ms(30_000) });
  harness.until((state) => state.simulatedUntil > simulatedUntil);
  harness.until((state) => state.seekStatus === null);
  expect(harness.state()).toMatchObject({ run: before.run, playhead, branches: before.branches });
  expect(harness.state().summary.traceHash).toBe(before.summary.traceHash);
  expect(harness.app.frame()).not.toBe(shown);
  expect(harness.app.frame()?.prefixHash).toBe(shown?.prefixHash);
});

test.each([
  ['a built-in protocol', runOf({}), 3],
  ['a user’s protocol, whose handler may be slow,', withProtocol(runOf({}), example('abd')), 16],
])('a silent worker that runs %s is replaced after its own timeout', async (_, run, seconds) => {
  await loadSandbox();
  const harness = freePlay();
  harness.app.actions.showRun(run, 0);
  harness.app.actions.play(true);
  harness.until(({ playhead, seekStatus }) => playhead > 0 && seekStatus === null);
  const opened = harness.workersOpened();
  harness.silence();
  const waitedMs = harness.until(() => harness.workersOpened() > opened);
  expect(Math.ceil(waitedMs / 1000)).toBe(seconds);
});

/** Wraps a simulation so that running to `end` or beyond calls `kill`. */
function deadly(simulation: Simulation, end: number, kill: () => void): Simulation {
  return new Proxy(simulation, {
    get: (_, name) => {
      if (name === 'clone') return () => deadly(simulation.clone(), end, kill);
      if (name === 'runUntil') {
        return (time: number) => {
          if (time >= end) kill();
          simulation.runUntil(time);
        };
      }
      const value: unknown = Reflect.get(simulation, name);
      return typeof value === 'function' ? value.bind(simulation) : value;
    },
  });
}

describe('a simulation worker that dies', () => {
  /** Kills every worker that reaches 12 s of simulated time, and asserts that the app stops retrying. */
  const expectGivenUp = (
    options: AppHarnessOptions,
    begin: (harness: AppHarness) => void,
  ): void => {
    let dead = false;
    const kill = (): void => {
      dead = true;
    };
    const harness = openAppHarness({
      ...options,
      createSimulation: (run) => deadly(createSimulation(run), ms(12_000), kill),
    });
    harness.app.actions.skipOpening();
    begin(harness);
    let deaths = 0;
    for (let i = 0; i < 10_000 && harness.state().fatalError === null; i++) {
      harness.frame();
      if (!dead) continue;
      dead = false;
      deaths++;
      harness.breakLine();
    }
    expect(harness.state().fatalError?.key).toBe('crashed');
    expect(deaths).toBe(4);
  };

  test('is no longer restarted if it keeps dying at the same simulated time', () => {
    expectGivenUp({}, () => undefined);
  });

  test('is no longer restarted if it keeps dying, even if each attempt first survives a long replay', () => {
    const slow = { lookMs: 1, mailsPerFrame: 1 };
    expectGivenUp(slow, ({ app }) => app.actions.seekAndPause(ms(11_900)));
  });

  test('is always replaced if it made progress before dying', () => {
    const harness = freePlay();
    for (let i = 0; i < 20; i++) {
      harness.frames(30);
      harness.breakLine();
    }
    expect(harness.state().fatalError).toBeNull();
    expect(harness.workersOpened()).toBe(21);
  });

  test('is always replaced during playback if it got further than the one before it', () => {
    // Slow the worker, so that playback has resumed before it finishes simulating ahead.
    const harness = freePlay({ lookMs: 0.05, mailsPerFrame: 4 });
    harness.app.actions.setSpeed(1);
    harness.app.actions.play(true);
    for (let i = 0; i < 5; i++) {
      harness.frames(60);
      harness.breakLine();
    }
    expect(harness.state().fatalError).toBeNull();
    expect(harness.workersOpened()).toBe(6);
  });
});
