import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LIMITS, resolveScenario } from '../../../src/engine/internal.ts';
import type { Run } from '../../../src/engine/internal.ts';
import { IDLE_PAUSE_MS } from '../../../src/app/idle-pause.ts';
import { decodeFragment } from '../../../src/app/lazy-code.ts';
import { STANDARD_PLAYGROUND_SETTINGS, blankRun } from '../../../src/app/run/initial.ts';
import { trafficChanges } from '../../../src/app/run/traffic-levels.ts';
import { applySettingChanges } from '../../../src/app/run/tuning.ts';
import { fragmentOf, openAppHarness } from '../app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../app-harness.ts';
import { QUIET_SETTINGS } from '../chosen-settings.ts';
import { simulated } from '../../engine/runs.ts';
import { stepIdOf } from '../guided.ts';

const RELATIVES = [...STANDARD_PLAYGROUND_SETTINGS, { path: 'traffic', value: 'relatives' }];
const LIGHT = [...STANDARD_PLAYGROUND_SETTINGS, { path: 'traffic', value: 'round' }];

function playground(
  scenarioName = 'mumbai',
  options: AppHarnessOptions = { traffic: true },
): AppHarness {
  // On a clock that stands still, the worker would simulate five seconds ahead after every action.
  const harness = openAppHarness({ lookMs: 0.25, ...options });
  harness.app.actions.skipOpening();
  if (scenarioName !== 'mumbai') harness.app.actions.openScenario(scenarioName);
  harness.until(({ scenario, playhead }) => scenario.name === scenarioName && playhead > 2_200_000);
  return harness;
}

function watch({ frame }: AppHarness, screenMs: number, frameMs = 50): void {
  for (let shown = 0; shown < screenMs; shown += frameMs) frame(frameMs);
}

describe('the default background traffic of a newly opened scenario', () => {
  it.each(['mumbai', 'india'])(
    'the scenario %s starts with the relatives and ₹1,000',
    (scenarioName) => {
      const { state } = playground(scenarioName);
      expect(state().run).toMatchObject({ scenario: scenarioName, settings: RELATIVES });
      expect(state().scenario.services['main']!.initial).toEqual({ wallet: 1000 });
      expect(state().scenario.crowd?.size).toBe(15);
    },
  );

  it('no traffic is added to the opening or to a scenario with scripted clients', () => {
    const { app, state, until } = openAppHarness({ traffic: true });
    until((state) => stepIdOf(state) === 'agree');
    expect(state().run.settings).toEqual([]);
    app.actions.openScenario('mumbai-island-cut');
    until(({ scenario }) => scenario.name === 'mumbai-island-cut');
    expect(state().run.settings).toEqual([]);
  });

  it('the traffic level is kept when the user presses “Start again”', () => {
    const harness = playground();
    const { app, state, until } = harness;
    app.actions.setTraffic('heavy');
    until(({ scenario }) => scenario.crowd?.size === 200);
    app.actions.undo();
    until(({ scenario }) => scenario.crowd?.size === 15);
    expect(state().notice?.parameters).toEqual({ kind: 'run' });
    app.actions.setTraffic('heavy');
    until(({ scenario }) => scenario.crowd?.size === 200);
    app.actions.restart();
    watch(harness, 300);
    expect(state().playhead).toBeLessThan(2_000_000);
    expect(state().scenario.crowd?.size).toBe(200);
  });

  it('a run with the older light traffic keeps it, and the next map gets the present one', () => {
    const settings = [{ path: 'traffic', value: 'light' }];
    const fragment = fragmentOf({ run: { ...blankRun('mumbai', 7), settings }, playhead: 0 });
    const { app, state, until } = openAppHarness({ traffic: true, fragment });
    until(({ scenario }) => scenario.crowd?.size === 15);
    expect(state().run.settings).toEqual(settings);
    app.actions.openPlayground('india');
    until(({ scenario }) => scenario.name === 'india');
    expect(state().run.settings).toEqual(LIGHT);
  });

  it('when the user turns traffic off, it stays off in other scenarios, but only in the same tab', () => {
    const { app, state, until, saved } = playground();
    app.actions.setTraffic('off');
    app.actions.openScenario('india');
    until(({ scenario }) => scenario.name === 'india');
    expect(state().run.settings).toEqual(QUIET_SETTINGS);
    expect(playground('india', { traffic: true, saved }).state().run.settings).toEqual(RELATIVES);
  });
});

describe('a change of traffic after a payment', () => {
  function afterPayment(): AppHarness {
    const harness = playground();
    harness.app.actions.setSpeed(1);
    harness.app.actions.setMode('ap');
    harness.until(({ mode, isSeeking }) => mode === 'ap' && !isSeeking);
    harness.app.actions.pay('asha', 500);
    harness.until(({ summary }) => summary.phones[0]!.balance === 500);
    return harness;
  }

  it('replays the payment from the same wallet if nobody else pays', () => {
    const { app, state, until } = afterPayment();
    app.actions.setTraffic('off');
    until(({ scenario, isSeeking }) => scenario.crowd?.size === 0 && !isSeeking);
    expect([state().summary.phones[0]!.balance, state().notice]).toEqual([500, null]);
    app.actions.undo();
    expect(state().notice?.parameters).toEqual({ kind: 'traffic' });
  });

  it.each([
    ['light', 10_000],
    ['heavy', 90_000],
  ] as const)(
    'starts a new run in the same mode at the level %s, and keeps the old one',
    (level, balance) => {
      const { app, state, until } = afterPayment();
      const before = state().run;
      app.actions.setTraffic(level);
      until(({ scenario }) => scenario.crowd?.balance === balance);
      expect(state()).toMatchObject({
        run: { mode: 'ap', interventions: [] },
        notice: { key: 'newWallet', parameters: { balance }, action: 'bring-back' },
      });
      app.actions.bringBackRun();
      until(({ run }) => run.interventions.length > 0);
      expect(state().run).toEqual(before);
    },
  );

  it('starts a new run on the way back, where the payment would be declined', () => {
    const { app, state, until } = playground();
    app.actions.setTraffic('light');
    until(({ scenario, isSeeking }) => scenario.crowd?.balance === 10_000 && !isSeeking);
    app.actions.pay('asha', 6000);
    until(({ run }) => run.interventions.length > 0);
    app.actions.setTraffic('relatives');
    until(({ scenario }) => scenario.crowd?.balance === 1000);
    expect(state()).toMatchObject({ run: { interventions: [] }, notice: { key: 'newWallet' } });
  });
});

describe('a run created without background client traffic', () => {
  const folder = new URL('../../formats/link/saved/', import.meta.url);
  const links = readdirSync(folder).filter((name) => name.endsWith('.link'));

  it.each(links)(
    'when opened from the old share link %s, the run keeps its own settings and gets no traffic beyond them',
    (name) => {
      const fragment = readFileSync(new URL(name, folder), 'utf8').trim().replace(/^.*#/, '');
      const opened = decodeFragment(fragment);
      if (!opened.ok) throw new Error('the link does not open');
      const { state, until } = openAppHarness({ traffic: true, fragment });
      until(({ summary }) => summary.traceHash !== '');
      expect(state().run.settings).toEqual(opened.link.run.settings);
      const namesTraffic = opened.link.run.settings.some(({ path }) => path === 'traffic');
      expect((state().scenario.crowd?.size ?? 0) > 0).toBe(namesTraffic);
    },
  );

  it('is restored from storage without traffic', () => {
    const before = playground('mumbai', {});
    before.app.stop();
    const { state, until } = openAppHarness({ traffic: true, saved: before.saved });
    until(({ summary }) => summary.traceHash !== '');
    expect(state().run.settings).toEqual(QUIET_SETTINGS);
    expect(state().summary.operations).toEqual([]);
  });
});

describe('the background clients’ wallets', () => {
  const levels = ['mumbai', 'india'].flatMap((scenarioName) =>
    (['light', 'heavy'] as const).map((level) => [scenarioName, level] as const),
  );
  const runAt = (scenarioName: string, level: 'light' | 'heavy'): Run => {
    const run = blankRun(scenarioName, 7, 'ap');
    return applySettingChanges({ run, savedTunableSettings: [] }, trafficChanges(run, level)).run;
  };

  it.each(levels)(
    'no wallet runs empty during a maximum-length run of %s with %s traffic',
    (scenarioName, level) => {
      const run = runAt(scenarioName, level);
      const resolved = resolveScenario(run);
      if (!resolved.ok) throw new Error('the run does not resolve');
      // Traffic is steady, so simulate only its beginning and extrapolate to the full run.
      const sampled = level === 'light' ? 130_000_000 : 8_000_000;
      const simulation = simulated(run, resolved.value.crowd!.start + sampled);
      const spent = new Map<string, number>();
      for (const { op } of simulation.history) {
        if (op.f !== 'update' || op.change.kind !== 'pay') continue;
        spent.set(op.key, (spent.get(op.key) ?? 0) + op.change.amount);
      }
      const busiest = (Math.max(...spent.values()) * LIMITS.played) / sampled;
      expect(busiest).toBeGreaterThan(0);
      expect(busiest).toBeLessThan(0.9 * resolved.value.crowd!.balance);
    },
  );
});

describe('playback speed with background traffic', () => {
  it.each(['mumbai', 'india'])(
    'stays at 1× after the network is partitioned (scenario: %s)',
    (scenarioName) => {
      const harness = playground(scenarioName);
      const { app, state } = harness;
      const cut = state().scenario.cuts[0]!;
      app.actions.cut(cut.fibres);
      const factors = new Set<number>();
      app.store.subscribe(({ speed }) => factors.add(speed.multiplier));
      watch(harness, 5000);
      const { summary, scenario, run } = state();
      const closed = summary.operations.filter(
        ({ invokedAt, outcome }) => invokedAt >= run.interventions[0]!.at && outcome,
      );
      for (const { hosts } of cut.groups) {
        const ofSide = closed.filter(({ client }) =>
          hosts.includes(scenario.clients[client]!.host),
        );
        // The smallest side has four clients that read about once a second.
        expect(ofSide.length).toBeGreaterThanOrEqual(16);
      }
      app.actions.setMode('ap');
      watch(harness, 2000);
      expect(state().mode).toBe('ap');
      expect([...factors]).toEqual([1]);
    },
  );

  it.each(['mumbai', 'india'])(
    'slows down for each stage of an election on %s, and no longer',
    (scenarioName) => {
      const { app, state, frame } = playground(scenarioName);
      app.actions.intervene({ kind: 'crash', host: state().summary.leader! });
      const frames = new Map<string | undefined, number>();
      for (let shown = 0; shown < 400 && (frames.get('elected') ?? 0) < 20; shown++) {
        frame(50);
        const phase = state().summary.election?.phase.replace('rivals', 'vote');
        frames.set(phase, (frames.get(phase) ?? 0) + 1);
      }
      for (const phase of ['waiting', 'pre-vote', 'vote', 'elected'])
        expect(frames.get(phase), phase).toBeGreaterThanOrEqual(15);
      expect(state().speed.multiplier).toBe(1);
    },
  );

  it('still slows down for a payment made by the user', () => {
    const { app, state, until } = playground();
    app.actions.pay('asha', 100);
    until(({ speed }) => speed.reason === 'hand', 2000);
    expect(state().speed.multiplier).toBeLessThan(0.1);
  });
});

describe.each(['mumbai', 'india'])(
  'two phones that overspend the wallet at once on %s',
  (scenarioName) => {
    it.each([
      ['tunable', ['ok', 'ok'], 1],
      ['cp', ['declined', 'ok'], 0],
    ] as const)('under %s are told %j, and one Undo takes back both', (mode, told, lost) => {
      const harness = playground(scenarioName);
      const { app, state, until } = harness;
      app.actions.setSpeed(1);
      app.actions.setMode(mode);
      until((now) => now.mode === mode && now.playhead > 2_400_000);
      const phones = state().summary.phones.slice(0, 2);
      app.actions.payTogether(phones.map(({ client }) => ({ client, amount: 600 })));
      watch(harness, 1500);
      const { operations, outcomes } = state().summary;
      const own = operations.filter(({ byHand }) => byHand).map(({ outcome }) => outcome!);
      expect(own.toSorted()).toEqual(told);
      expect(outcomes.lostWrite).toBe(lost);
      app.actions.undo();
      until(({ run }) => run.interventions.length === 0);
    });
  },
);

it('an own anomaly after a repair shows the whole run, until the next fault', () => {
  const harness = playground('mumbai');
  const { actions } = harness.app;
  actions.setSpeed(1);
  actions.setMode('tunable');
  harness.until((now) => now.mode === 'tunable' && now.playhead > 2_000_000);
  const cut = () => actions.cut(['harbour']);
  const heal = () => actions.intervene({ kind: 'heal', fibres: ['harbour'] });
  const shown = [
    cut,
    heal,
    () =>
      actions.payTogether([
        { client: 'asha', amount: 400 },
        { client: 'ravi', amount: 300 },
      ]),
    cut,
  ].map((act) => {
    act();
    watch(harness, 2000);
    return harness.state().showWholeRun;
  });
  expect(shown).toEqual([false, false, true, false]);
});

describe('a page that the user leaves idle', () => {
  const STEP_MS = 400;
  const idle = (): AppHarness => {
    const harness = playground('mumbai', {});
    harness.app.actions.setSpeed(1 / 25);
    return harness;
  };

  it('pauses with a notice three minutes after the last action', () => {
    const harness = idle();
    watch(harness, IDLE_PAUSE_MS / 2, STEP_MS);
    harness.app.actions.read('asha');
    watch(harness, IDLE_PAUSE_MS - STEP_MS, STEP_MS);
    expect(harness.state().playing).toBe(true);
    watch(harness, STEP_MS, STEP_MS);
    expect(harness.state()).toMatchObject({ playing: false, notice: { key: 'idle' } });
  });

  it('after the automatic pause, playback resumes on Play or a new fault, but not on a seek', () => {
    const harness = idle();
    const { app, state, frame } = harness;
    watch(harness, IDLE_PAUSE_MS, STEP_MS);
    app.actions.play(true);
    frame();
    expect(state()).toMatchObject({ playing: true, notice: null });
    watch(harness, IDLE_PAUSE_MS, STEP_MS);
    app.actions.seekAndPause(2_000_000);
    watch(harness, 500);
    expect(state().playing).toBe(false);
    app.actions.cut(['harbour']);
    expect(state().playing).toBe(true);
  });

  it('after the automatic pause, choosing a speed resumes playback', () => {
    const harness = idle();
    watch(harness, IDLE_PAUSE_MS, STEP_MS);
    expect(harness.state().playing).toBe(false);
    harness.app.actions.setSpeed(2);
    expect(harness.state().playing).toBe(true);
  });

  it('if the user paused playback, an intervention does not resume it', () => {
    const { app, state } = idle();
    app.actions.play(false);
    app.actions.cut(['harbour']);
    expect(state().playing).toBe(false);
  });

  it('keeps playing in presenter view', () => {
    const harness = idle();
    harness.app.store.setState({ isPresenterPaced: true });
    watch(harness, IDLE_PAUSE_MS + 2000, STEP_MS);
    expect(harness.state().playing).toBe(true);
  });
});
