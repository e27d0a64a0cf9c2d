import { describe, expect, test } from 'vitest';
import type { Mode, Run, Scenario } from '../../../src/engine/internal.ts';
import type { LinkContent } from '../../../src/formats/link/link.ts';
import { withFocus, focusOptions } from '../../../src/app/run/focus.ts';
import { currentMode } from '../../../src/app/run/main-service.ts';
import { switchRunMode } from '../../../src/app/run/tuning.ts';
import type { Metrics, State } from '../../../src/app/state/state.ts';
import { measureMetrics } from '../../../src/worker/run/run-figures.ts';
import { metricsOf } from '../../../src/engine/summary/metrics.ts';
import { ms, runOf, simulated, ISLAND } from '../../engine/runs.ts';
import { openAppHarness, isShown, fragmentOf } from '../app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../app-harness.ts';
import { lessonPlaceholder } from '../../../src/app/player/lesson-placeholder.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { measuredEngine } from '../../../src/worker/run/measured-engine.ts';

const AT = ms(5000);
const LAPTOP = { hardwareConcurrency: 2 };
const R = { path: 'services.main.read', value: 1 };

const withClients = (size: number, more: Partial<Run> = {}): Run =>
  runOf({
    scenario: 'mumbai',
    mode: 'cp',
    settings: [{ path: 'crowd.size', value: size }],
    ...more,
  });
const RUN = withClients(12, { interventions: [{ kind: 'cut', at: ms(3000), fibres: ISLAND }] });

function open(link: Partial<LinkContent> = {}, options: AppHarnessOptions = {}): AppHarness {
  const harness = openAppHarness({
    fragment: fragmentOf({ run: RUN, playhead: AT, ...link }),
    device: LAPTOP,
    ...options,
  });
  harness.until((state) => isShown(state) && state.playhead === (link.playhead ?? AT));
  return harness;
}

function metricsAlone(run: Run, time: number, shown?: Scenario['shown']): Metrics {
  const simulation = simulated(run, time);
  return measureMetrics(simulation, withFocus(simulation.scenario, shown));
}

function expectOwnRun({ otherMode, run, savedTunableSettings, scenario }: State): void {
  if (!otherMode) return;
  const other = switchRunMode(run, otherMode.mode, savedTunableSettings, scenario.shown).run;
  expect(otherMode.metrics).toEqual(metricsAlone(other, otherMode.metrics.time, scenario.shown));
}

/**
 * Asserts that, over 60 frames, the chart data for `mode` matches a separate simulation and catches up with the
 * playhead.
 */
function expectToFollow(harness: AppHarness, mode: Mode): void {
  let checked: State | undefined;
  for (let i = 0; i < 60; i++) {
    const state = harness.state();
    if (state.otherMode !== checked?.otherMode || state.run !== checked.run) expectOwnRun(state);
    checked = state;
    harness.frame();
  }
  const state = harness.state();
  expect(state.otherMode).toMatchObject({ mode, metrics: { time: state.playhead } });
  expectOwnRun(state);
}

describe('the chart line that shows the same run under another consistency mode', () => {
  test.each<[string, Mode, Mode]>([
    ['mumbai', 'cp', 'ap'],
    ['mumbai', 'ap', 'cp'],
    ['mumbai', 'tunable', 'cp'],
    ['india', 'cp', 'ap'],
  ])(
    'the line matches the metrics that appear when the user selects that mode (scenario %s, from %s to %s)',
    (scenario, mode, other) => {
      const harness = open({
        run: scenario === 'india' ? withClients(12, { scenario }) : { ...RUN, mode },
      });
      expectToFollow(harness, other);
      const own = metricsOf(harness.state().summary);
      const drawn = harness.state().otherMode!.metrics;
      expect(drawn).not.toEqual(own);
      harness.app.actions.setMode(other);
      expect(metricsOf(harness.state().summary)).toEqual(drawn);
      // After a mode switch, the comparison line must immediately show the previous mode.
      if (mode !== 'tunable') expect(harness.state().otherMode).toEqual({ mode, metrics: own });
    },
  );

  test.each<[string, Partial<LinkContent>, AppHarnessOptions]>([
    ['for a share link', {}, {}],
    ['for a read-only share link', { lock: 'play' }, {}],
    ['when the app is embedded', {}, { embedded: true }],
    ['on a single-core device', {}, { device: { hardwareConcurrency: 1 } }],
    ['at ten frames a second', {}, { frameMs: 100 }],
  ])(
    'the line stays less than one second behind the playback position (%s)',
    (_, link, options) => {
      const { app, state, until } = open({ ...link, playhead: ms(1000) }, options);
      // Only Inspect shows the line. While it is closed, a slow device pauses the other mode's run.
      app.actions.openPanel('measures');
      app.actions.setSpeed(1);
      app.actions.play(true);
      until(({ otherMode }) => otherMode !== null, 600);
      until(({ playhead, otherMode }) => {
        expect(playhead - otherMode!.metrics.time).toBeLessThan(ms(1000));
        return playhead > AT;
      });
      expectOwnRun(state());
    },
  );

  test('appears after the opening, but not during it', () => {
    const harness = openAppHarness({ device: LAPTOP });
    harness.frames(40);
    expect(harness.state().otherMode).toBeNull();
    expect(harness.workersOpened()).toBe(1);
    harness.app.actions.skipOpening();
    harness.until(({ otherMode }) => otherMode?.mode === 'ap', 600);
  });

  test.each<[string, (harness: AppHarness) => void, Mode]>([
    ['a seek back', ({ app }) => app.actions.seekAndPause(ms(2000)), 'ap'],
    ['a seek ahead', ({ app }) => app.actions.seekAndPause(ms(9000)), 'ap'],
    ['“Repair”', ({ app }) => app.actions.repairAll(), 'ap'],
    ['undo', ({ app }) => app.actions.undo(), 'ap'],
    ['a seed change', ({ app }) => app.actions.reseed(), 'ap'],
    ['a traffic reduction', ({ app }) => app.actions.setScenarioField('crowd.size', 4), 'ap'],
    ['a switch to Tunable mode', ({ app }) => app.actions.setMode('tunable'), 'cp'],
    ['a read quorum change', ({ app }) => app.actions.changeSettings([R], 'tunable'), 'cp'],
    ['a restart of the run', ({ app }) => app.actions.restart(), 'ap'],
  ])(
    'after %s, the line is recomputed and never shows data from an outdated run',
    (_, change, mode) => {
      const harness = open({}, { besideFrames: 2 });
      harness.frames(40);
      change(harness);
      expectToFollow(harness, mode);
    },
  );

  test('the line stays visible while the user repairs faults or changes the mode or quorum', () => {
    const harness = open();
    harness.frames(40);
    const { actions, store } = harness.app;
    for (const change of [
      actions.repairAll,
      () => actions.setMode('tunable'),
      () => actions.changeSettings([R]),
    ]) {
      change();
      for (let i = 0; i < 30; i++) {
        expect(store.getState().otherMode).not.toBeNull();
        harness.frame();
      }
    }
  });

  test('shows AP while the run is in CP mode and CP while it is in AP mode, even across a mid-run switch', () => {
    const interventions = [{ kind: 'switch', at: ms(3000), service: 'main', mode: 'ap' } as const];
    const harness = open({ run: { ...RUN, interventions } });
    expect(currentMode(harness.state())).toBe('ap');
    expectToFollow(harness, 'cp');
    harness.app.actions.seekAndPause(ms(2000));
    expectToFollow(harness, 'ap');
  });

  test('follows the service and key being viewed', () => {
    const harness = open({ run: runOf({ scenario: 'trains' }) }, { besideFrames: 2 });
    const all = focusOptions(harness.state().scenario);
    expect(all.length).toBeGreaterThan(1);
    for (const { service, key, settings } of all) {
      harness.app.actions.setFocus({ service, key });
      expectToFollow(harness, settings.mode === 'cp' ? 'ap' : 'cp');
    }
  });

  test('if the line’s worker dies, the line is recomputed and the user sees no error message', () => {
    const harness = open();
    harness.frames(40);
    harness.breakLine();
    harness.app.actions.seekAndPause(ms(4000));
    expectToFollow(harness, 'ap');
    expect(harness.state().notice?.key).not.toBe('workerReplaced');
  });

  test('if the code that computes the line fails to download, the download is retried and the line appears', async () => {
    let isOnline = false;
    const loadEngine = {
      measured: async () => measuredEngine,
      full: () => (isOnline ? Promise.resolve(fullEngine) : Promise.reject(new Error('offline'))),
    };
    const fragment = fragmentOf({ run: runOf({ scenario: 'mumbai' }), playhead: AT });
    const harness = openAppHarness({ fragment, device: LAPTOP, loadEngine });
    const pass = async (seconds: number): Promise<void> => {
      for (let i = 0; i < 10 * seconds; i++) await Promise.resolve(harness.frame(100));
    };
    await pass(2);
    expect(harness.state()).toMatchObject({ otherMode: null, notice: null });
    isOnline = true;
    harness.app.actions.play(true);
    await pass(12);
    harness.app.actions.play(false);
    await pass(2);
    const { otherMode, playhead } = harness.state();
    expect(otherMode).toMatchObject({ mode: 'ap', metrics: { time: playhead } });
  });

  test('under heavy traffic, the line is computed only if the device has more than one CPU core', () => {
    const link = { run: withClients(200), playhead: ms(1500) };
    expectToFollow(open(link), 'ap');
    const single = open(link, { device: { hardwareConcurrency: 1 } });
    single.frames(40);
    expect(single.state().otherMode).toBeNull();
  });

  test.each<[string, (harness: AppHarness) => void]>([
    [
      'comparing runs side by side',
      ({ app }) => app.actions.compare([{ run: { ...RUN, mode: 'ap' }, savedTunableSettings: [] }]),
    ],
    [
      'in a lesson',
      ({ app }) => app.player.play(lessonPlaceholder({ source: 'sunny', step: 0, talkMinutes: 0 })),
    ],
    ['in the opening', ({ app }) => app.actions.startOpening()],
    ['in the UPI system', ({ app }) => app.actions.openScenario('upi')],
    ['in the Paytm system', ({ app }) => app.actions.openScenario('paytm')],
  ])('the line is hidden while the user is %s', (_, enter) => {
    const harness = open();
    harness.frames(40);
    enter(harness);
    expect(harness.state().otherMode).toBeNull();
    harness.frames(40);
    expect(harness.state().otherMode).toBeNull();
  });

  test('when the line is switched off, its worker is not started', () => {
    const harness = open();
    harness.frames(40);
    harness.app.actions.setShowOtherMode(false);
    expect(harness.state().otherMode).toBeNull();
    const again = open({}, { saved: harness.saved });
    again.frames(40);
    expect(again.state()).toMatchObject({ showOtherMode: false, otherMode: null });
    expect(again.workersOpened()).toBe(1);
    again.app.actions.setShowOtherMode(true);
    expectToFollow(again, 'ap');
  });

  test('the line is on by default if the preferences were saved by an older version', () => {
    const saved = new Map([['cap-local', '{"language":"hi","openingSeen":true}']]);
    expect(open({}, { saved }).state()).toMatchObject({ language: 'hi', showOtherMode: true });
  });
});

describe('replacing the displayed run with another one', () => {
  /**
   * Harness options that slow a replay to about 2 s. They also turn on data saver, which stops the app from simulating
   * other consistency modes in advance.
   */
  const SLOW = {
    lookMs: 0.2,
    mailsPerFrame: 3,
    device: { ...LAPTOP, connection: { saveData: true } },
  };
  const FAR = ms(15_000);

  function expectToFill(harness: AppHarness): void {
    const seen: Metrics[] = [];
    const screenMs = harness.until((state) => {
      const metrics = state.replayProgress?.metrics;
      if (metrics && metrics !== seen.at(-1)) seen.push(metrics);
      return seen.length > 0 && state.replayProgress === null;
    });
    const times = seen.map(({ time }) => time);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(seen.length).toBeGreaterThanOrEqual(Math.max(3, Math.floor(screenMs / 200)));
    const { run, summary } = harness.state();
    expect(seen[1]).toEqual(metricsAlone(run, times[1]!));
    expect(metricsOf(summary)).toEqual(metricsAlone(run, FAR));
  }

  test('the charts update at least five times a second while the new run is replayed from the start', () => {
    const harness = openAppHarness({ fragment: fragmentOf({ run: RUN, playhead: FAR }), ...SLOW });
    expectToFill(harness);
    harness.app.actions.setMode('tunable');
    expect(harness.state()).toMatchObject({ mode: 'tunable', rewinding: false });
    expectToFill(harness);
    harness.app.actions.changeSettings([R]);
    expect(harness.state().rewinding).toBe(false);
    expectToFill(harness);
  });

  test('a replay in progress is abandoned at once when the user chooses another mode', () => {
    const harness = open({ playhead: FAR }, SLOW);
    harness.app.actions.setMode('ap');
    harness.until(({ replayProgress }) => replayProgress !== null);
    harness.app.actions.setMode('tunable');
    expect(harness.state()).toMatchObject({ mode: 'tunable', replayProgress: null });
    expectToFill(harness);
  });

  test('a mode change shows the rewind animation if there is no background traffic', () => {
    const harness = open({ run: withClients(0) }, SLOW);
    harness.app.actions.setMode('ap');
    expect(harness.state().rewinding).toBe(true);
  });

  test.each<[string, (harness: AppHarness) => void]>([
    ['a prefetched mode', ({ app }) => app.actions.setMode('ap')],
    ['Tunable mode', ({ app }) => app.actions.setMode('tunable')],
    ['another read quorum', ({ app }) => app.actions.changeSettings([R], 'tunable')],
    ['another seed', ({ app }) => app.actions.reseed()],
    ['another traffic level', ({ app }) => app.actions.setScenarioField('crowd.size', 4)],
  ])(
    'the timeline keeps its length when the user seeks back and then reconfigures the run: %s',
    (_, change) => {
      const harness = open();
      harness.app.actions.seekAndPause(ms(2000));
      harness.frames(40);
      for (const step of [
        () => change(harness),
        harness.app.actions.undo,
        harness.app.actions.redo,
      ]) {
        const { run } = harness.state();
        step();
        harness.frames(40);
        expect(harness.state().run).not.toEqual(run);
        expect(harness.state()).toMatchObject({ playhead: ms(2000), playedUntil: AT });
      }
    },
  );

  test('undoing a restart of the run restores the playhead and the timeline’s length', () => {
    const harness = open();
    harness.app.actions.seekAndPause(ms(2000));
    harness.frames(40);
    harness.app.actions.restart();
    harness.frames(40);
    expect(harness.state().playedUntil).toBeLessThan(ms(2000));
    harness.app.actions.undo();
    harness.frames(40);
    expect(harness.state()).toMatchObject({ playhead: ms(2000), playedUntil: AT });
  });
});
