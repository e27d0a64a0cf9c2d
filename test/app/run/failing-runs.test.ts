import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/library.ts';
import type { Intervention, Run, Simulation } from '../../../src/library.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { measuredEngine } from '../../../src/worker/run/measured-engine.ts';
import { ISLAND, ms, runOf } from '../../ui/shell/runs.ts';
import { fragmentOf, openAppHarness, freePlay } from '../app-harness.ts';
import type { AppHarness } from '../app-harness.ts';

/** Wraps a simulation so that it throws at time `end`, or 500 ms after any payment of ₹13. */
function failing(simulation: Simulation, end: number, poisonedAt = Infinity): Simulation {
  let poison = poisonedAt;
  const own: Partial<Simulation> = {
    runUntil: (time) => {
      if (time >= end || time > poison + ms(500)) throw new Error('out of order');
      return simulation.runUntil(time);
    },
    intervene: (intervention: Intervention) => {
      const isPoison =
        intervention.kind === 'invoke' && JSON.stringify(intervention.request).includes('13');
      if (isPoison) poison = intervention.at;
      return simulation.intervene(intervention);
    },
    clone: () => failing(simulation.clone(), end, poison),
  };
  return new Proxy(simulation, {
    get: (_, name) => {
      const value: unknown = Reflect.get(name in own ? own : simulation, name);
      return typeof value === 'function' && !(name in own) ? value.bind(simulation) : value;
    },
  });
}

const BROKEN_SEED = 1313;

/** An engine whose runs with BROKEN_SEED throw at `end`, or on creation if `end` is 0. */
function engineThatBreaks(end: number): typeof createSimulation {
  return (run) => {
    const broken = run.seed === BROKEN_SEED;
    if (broken && end === 0) throw new Error('cannot be made');
    return failing(createSimulation(run), broken ? end : Infinity);
  };
}

function cutOff(create: typeof createSimulation): AppHarness {
  const harness = freePlay({ createSimulation: create });
  harness.app.actions.cut(ISLAND);
  harness.until((state) => state.summary.groups.length === 2);
  return harness;
}

function settled(harness: AppHarness): void {
  harness.frames(600);
}

const broken: Run = runOf({ seed: BROKEN_SEED });

describe('a run whose simulation throws', () => {
  test.each([0, ms(3000), ms(7000)])(
    'the app returns to the previous run and shows a notice (error at %i µs of simulated time)',
    (end) => {
      const harness = cutOff(engineThatBreaks(end));
      const { run } = harness.state();
      harness.app.actions.openFile(JSON.stringify(broken));
      harness.app.actions.play(true);
      settled(harness);
      expect(harness.state()).toMatchObject({ fatalError: null, notice: { key: 'runFailed' } });
      expect(harness.state().run).toEqual(run);
      expect(harness.state().summary.groups.length).toBe(2);
      expect(harness.workersOpened()).toBe(1);
      const { playhead } = harness.state();
      harness.app.actions.play(true);
      harness.until((state) => state.playhead > playhead + ms(200));
    },
  );

  test('is rolled back to its state before the intervention that caused the error', () => {
    const harness = cutOff(engineThatBreaks(Infinity));
    const { run } = harness.state();
    harness.app.actions.pay('ravi', 13);
    settled(harness);
    expect(harness.state()).toMatchObject({ fatalError: null, notice: { key: 'runFailed' } });
    expect(harness.state().run).toEqual(run);
  });

  test('if the run was opened from a URL, it is replaced by a fresh run', () => {
    const sender = openAppHarness();
    sender.app.actions.openFile(JSON.stringify(broken));
    sender.until((state) => state.run.seed === BROKEN_SEED);
    const fragment = sender.app.actions.link({}).fragment;
    const harness = openAppHarness({ fragment, createSimulation: engineThatBreaks(ms(2000)) });
    settled(harness);
    expect(harness.state()).toMatchObject({ fatalError: null, notice: { key: 'runFailedFresh' } });
    expect(harness.state().run.seed).not.toBe(BROKEN_SEED);
  });

  test('if every run throws, even a fresh one, the app reports a crash and stops retrying', () => {
    const harness = openAppHarness({
      createSimulation: () => {
        throw new Error('cannot be made');
      },
    });
    settled(harness);
    expect(harness.state().fatalError?.key).toBe('crashed');
    expect(harness.workersOpened()).toBe(1);
  });
});

describe('a run that needs the lazy-loaded part of the simulation engine', () => {
  const down = (): Promise<never> => Promise.reject(new Error('the line is down'));
  const strange: Run = runOf({ settings: [{ path: 'crowd.size', value: 3 }] });

  /** Lets the pending engine import resolve or reject, then waits for the app to settle. */
  const fetched = async (harness: AppHarness): Promise<void> => {
    harness.frame();
    await new Promise((done) => setTimeout(done));
    settled(harness);
  };

  test('if the download fails, the app reports it and restores the previous run, and a retry succeeds', async () => {
    let fetch: () => Promise<typeof fullEngine> = down;
    // A run without settings needs only the measured engine.
    const fragment = fragmentOf({ run: runOf(), playhead: ms(1100) });
    const loadEngine = { measured: async () => measuredEngine, full: () => fetch() };
    const harness = openAppHarness({ fragment, loadEngine });
    await fetched(harness);
    const { run } = harness.state();
    harness.app.actions.openFile(JSON.stringify(strange));
    await fetched(harness);
    expect(harness.state()).toMatchObject({ fatalError: null, notice: { key: 'notFetched' } });
    expect(harness.state().run).toEqual(run);
    expect(harness.workersOpened()).toBe(1);

    fetch = () => Promise.resolve(fullEngine);
    harness.app.actions.openFile(JSON.stringify(strange));
    await fetched(harness);
    expect(harness.state()).toMatchObject({ fatalError: null, run: strange });
    expect(harness.state().notice?.key).not.toBe('notFetched');
  });

  test('the opening gets its measures while it waits at its first prompt', async () => {
    const loadEngine = { measured: async () => measuredEngine, full: down };
    const harness = openAppHarness({ loadEngine });
    harness.until(({ guided }) => guided?.step.prompt === 'cut');
    settled(harness);
    expect(harness.state().summary.isUnmeasured).toBe(true);
    await fetched(harness);
    expect(harness.state().summary.isUnmeasured).toBeUndefined();
    expect(harness.state().summary.meters.operations.ok).toBe(2);
  });

  test('if no engine that measures can be fetched, the error names the download', async () => {
    const harness = openAppHarness({ loadEngine: { measured: down, full: down } });
    harness.until(({ guided }) => guided?.step.prompt === 'cut');
    harness.app.actions.proceed();
    for (let i = 0; i < 10; i++) await fetched(harness);
    expect(harness.state().fatalError?.key).toBe('notFetched');
  });
});
