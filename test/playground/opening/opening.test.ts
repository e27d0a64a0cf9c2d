import { describe, expect, test } from 'vitest';
import { OPENING_LEADER, OPENING_SEED } from '../../../src/app/run/first-run.ts';
import type { State } from '../../../src/app/state/state.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../../app/app-harness.ts';
import { simulated } from '../../engine/runs.ts';
import type { Prompt } from '../../../src/app/player/script.ts';
import { LessonEvaluator } from '../../../src/course/model/lesson/walk.ts';
import { parseReadingName } from '../../../src/course/model/lesson/reading-names.ts';
import { stepIdOf } from '../../app/guided.ts';
import { currentPrompt, isScriptOver } from '../../../src/app/player/guided.ts';
import { sized } from '../../tiers.ts';

const SOUTH = ['nariman-point', 'worli'];
const STEP_IDS: string[] = [
  'hello',
  'agree',
  'cut',
  'parted',
  'ask',
  'refused',
  'rule',
  'replay',
  'verdict',
  'repair',
  'settled',
  'end',
];

function signs(harness: AppHarness): (number | null)[] {
  return harness.app.frame()?.replicas.map(({ value }) => value) ?? [];
}

function balances(state: State): Record<string, number | null> {
  return Object.fromEntries(state.summary.phones.map(({ client, balance }) => [client, balance]));
}

const readingsOf = ({ guided }: State) => guided!.readings;

const paymentsOf = ({ summary }: State) => summary.operations.filter(({ op }) => op.f === 'update');

const leaderSideOf = (state: State) =>
  state.summary.groups.find(({ hosts }) =>
    hosts.includes(String(readingsOf(state)['leaderBeforeCut'])),
  )?.name;

const asks =
  (what: Prompt) =>
  (state: State): boolean =>
    currentPrompt(state) === what;
const atStep =
  (name: string) =>
  (state: State): boolean =>
    stepIdOf(state) === name;

/** Plays the opening until `stop`, confirming every prompt. Returns the steps seen. */
function playThrough(
  harness: AppHarness,
  stop: (state: State) => boolean = asks('exit'),
): string[] {
  const seen: string[] = [];
  const see = (state: State): void => {
    if (stepIdOf(state) && seen.at(-1) !== stepIdOf(state)) seen.push(stepIdOf(state)!);
  };
  see(harness.state());
  const unsubscribe = harness.app.store.subscribe(see);
  harness.until((state) => {
    if (stop(state)) return true;
    if (currentPrompt(state) && currentPrompt(state) !== 'exit') harness.app.actions.proceed();
    return false;
  }, 120_000);
  unsubscribe();
  return seen;
}

test('with reduced motion, every press of Next advances the opening, even if the worker is still catching up', () => {
  const harness = openAppHarness({ reducedMotion: true });
  const { proceed } = harness.app.actions;
  harness.until(({ summary }) => summary.time > 0);
  let presses = 0;
  while (currentPrompt(harness.state()) !== 'cut') {
    const { playhead } = harness.state();
    const before = stepIdOf(harness.state());
    proceed();
    presses++;
    // Presses again as soon as the last press has any effect, while the worker is still catching up.
    harness.until((state) => state.playhead > playhead || stepIdOf(state) !== before, 5000);
  }
  expect(presses).toBeGreaterThan(5);
});

describe('the opening, played with its fixed random seed', () => {
  test('the run does what each step’s caption says', () => {
    const harness = openAppHarness();
    const { actions } = harness.app;
    let screen = 0;
    /** A key sentence stays, however long the user takes, until Next is pressed. */
    const readOn = (id: string): void => {
      screen += harness.until(asks('next'));
      harness.frames(500);
      expect(harness.state()).toMatchObject({ guided: { step: { id }, prompt: 'next' } });
      actions.proceed();
      screen += harness.until((state) => currentPrompt(state) !== 'next');
    };

    expect(harness.state()).toMatchObject({
      guided: { step: { id: 'hello' }, prompt: null },
      mode: 'cp',
    });
    screen += harness.until(atStep('agree'));
    expect(signs(harness)).toEqual([600, 600, 600, 600, 600]);
    expect(balances(harness.state())).toEqual({ asha: 600, ravi: 600 });
    expect(harness.state().summary.leader).toBe(OPENING_LEADER);

    const agreeing = harness.until(asks('cut'));
    // The `agree` step should take about 6.5 s: two operations in slow motion, plus time to read the caption.
    expect(agreeing).toBeGreaterThan(5500);
    expect(agreeing).toBeLessThan(7500);
    screen += agreeing;
    expect(signs(harness)).toEqual([500, 500, 500, 500, 500]);
    expect(balances(harness.state())).toEqual({ asha: 500, ravi: 500 });
    expect(readingsOf(harness.state())).toMatchObject({
      leaderBeforeCut: 'bkc',
      'asha.outcome': 'ok',
      'ravi.lastRead': 500,
    });

    const gate = harness.state().playhead;
    harness.frames(100);
    expect(harness.state().playhead).toBe(gate);
    actions.proceed();
    screen += harness.until(asks('pay'));
    expect(Object.keys(harness.state().summary.cutPositions).sort()).toEqual([
      'dadar-sion-rail',
      'harbour',
      'mahim-causeway',
    ]);
    expect(harness.state().summary.groups).toMatchObject([
      { name: 'south', replicaCount: 2, totalReplicas: 5 },
      { name: 'north', replicaCount: 3, totalReplicas: 5 },
    ]);

    actions.pay('asha', 400);
    let gathered = 0;
    screen += harness.until((state) => {
      gathered = Math.max(gathered, state.summary.snapshot.replicas[0]?.waiting?.have ?? 0);
      return readingsOf(state)['asha.outcome'] === 'failed';
    });
    expect(gathered).toBe(2);
    expect(paymentsOf(harness.state())[1]).toMatchObject({
      op: { change: { amount: 400 } },
      outcome: 'failed',
      why: 'no-leader',
      reply: { gathered: { have: 2, of: 5, need: 3 } },
    });
    expect(readingsOf(harness.state())).toMatchObject({
      'missedQuorum.host': 'nariman-point',
      'missedQuorum.reached': 2,
    });
    expect(balances(harness.state())).toEqual({ asha: 500, ravi: 500 });

    readOn('refused');
    expect(readingsOf(harness.state())['ravi.outcome']).toBeNull();
    readOn('refused');
    screen += harness.until(asks('mode'));
    expect(paymentsOf(harness.state())[2]).toMatchObject({ outcome: 'ok', data: 200 });
    expect(harness.state().summary.verdict).toBe('ok');
    expect(balances(harness.state())).toEqual({ asha: 500, ravi: 200 });
    const interventions = harness.state().run.interventions;
    const sameMoment = harness.state().playhead;

    actions.setMode('ap');
    harness.frame();
    expect(harness.state()).toMatchObject({ guided: { step: { id: 'replay' } }, rewinding: true });
    screen += harness.until(atStep('verdict'));
    expect(harness.state()).toMatchObject({ mode: 'ap', playhead: sameMoment });
    expect(harness.state().run.interventions).toEqual(interventions);
    expect(paymentsOf(harness.state())).toMatchObject(
      [500, 100, 200].map((data) => ({ outcome: 'ok', data })),
    );
    expect(balances(harness.state())).toEqual({ asha: 100, ravi: 200 });
    const values = signs(harness);
    const south = harness.state().scenario.hosts.map(({ id }) => SOUTH.includes(id));
    expect(values).toEqual(south.map((isSouth) => (isSouth ? 100 : 200)));

    expect(harness.state().summary.verdict).toBe('violated');
    expect(harness.state().summary.violations.length).toBe(1);
    expect(harness.state().summary.violations[0]).toMatchObject({
      kind: 'fork',
      key: 'wallet',
      cause: { kind: 'cut' },
    });

    readOn('verdict');
    screen += harness.until(asks('repair'));
    actions.proceed();
    screen += harness.until(atStep('settled'));
    expect(harness.state().summary.groups.length).toBe(1);
    expect(signs(harness)).toEqual([200, 200, 200, 200, 200]);
    expect(readingsOf(harness.state())).toMatchObject({
      agreedBalance: 200,
      'lostWrite.client': 'asha',
      'lostWrite.amount': 400,
    });
    expect(harness.state().summary.lostWrites).toMatchObject([{ cause: 'concurrent-lww' }]);
    // Each client still displays the balance that it last saw, because it has not read since the replicas converged.
    expect(balances(harness.state())).toEqual({ asha: 100, ravi: 200 });

    screen += harness.until(asks('next'));
    actions.proceed();
    screen += harness.until(asks('exit'));
    // The whole opening must take under a minute, allowing the user 1.5 s for each of three actions.
    expect(screen).toBeLessThan(60_000 - 3 * 1500);
    actions.proceed();
    harness.frame();
    expect(harness.state()).toMatchObject({
      guided: null,
      mode: 'cp',
    });
    expect(harness.state().run.interventions).toEqual([]);
  });

  test('plays all twelve steps in order and yields the same run at any frame rate', () => {
    const ends = [
      ...sized([], [{ frameMs: 7 }]),
      { frameMs: 16, lookMs: 0.2 },
      { frameMs: 33 },
      { reducedMotion: true },
    ].map((options: AppHarnessOptions) => {
      const harness = openAppHarness(options);
      expect(playThrough(harness)).toEqual(STEP_IDS);
      const { run, playhead } = harness.state();
      const simulation = simulated(run, playhead);
      expect(harness.app.frame()?.prefixHash).toBe(simulation.prefixHash());
      return { run, playhead, hash: simulation.traceHash() };
    });
    for (const end of ends) expect(end).toEqual(ends[0]);
  });

  test('has no violation or failed request before the partition, in any mode', () => {
    const harness = openAppHarness();
    harness.until(asks('cut'));
    const { run, playhead } = harness.state();
    for (const mode of ['cp', 'ap', 'tunable'] as const) {
      const simulation = simulated({ ...run, mode }, playhead);
      expect(simulation.measures().verdict).toBe('ok');
      expect(simulation.history.map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
      expect(simulation.history.at(-1)?.seen?.data).toBe(500);
      expect(simulation.replicas.map(({ slot }) => simulation.held(slot, 'wallet')?.data)).toEqual([
        500, 500, 500, 500, 500,
      ]);
    }
  });
});

describe('user input during the opening', () => {
  test('a cut that does not separate the two clients is refused with a notice', () => {
    const harness = openAppHarness();
    harness.until(asks('cut'));
    for (const fibres of [['harbour'], ['western-line', 'airoli']]) {
      harness.app.actions.dismissNotice();
      harness.app.actions.cut(fibres);
      harness.frames(30);
      expect(harness.state()).toMatchObject({
        guided: { prompt: 'cut' },
        notice: { key: 'otherStroke' },
      });
      expect(harness.state().summary.cutPositions).toEqual({});
    }
  });

  test('the opening accepts a cut other than the suggested one if it still leaves the client Asha on the minority side', () => {
    const harness = openAppHarness();
    harness.until(asks('cut'));
    // The cut separates the Nariman Point and Vashi sites from the other three, which puts client Asha in the minority.
    harness.app.actions.cut(['coast-road', 'dadar-sion-rail', 'sion-panvel-bridge', 'airoli']);
    harness.until(atStep('parted'));
    playThrough(harness, asks('mode'));
    const [, asha, ravi] = paymentsOf(harness.state());
    expect(leaderSideOf(harness.state())).toBe('worli+bkc+andheri');
    expect(asha?.outcome).not.toBe('ok');
    expect(ravi).toMatchObject({ outcome: 'ok', data: 200 });
    expect(harness.state().summary.verdict).toBe('ok');
  });

  test('without input, a prompt stays instead of advancing', () => {
    const harness = openAppHarness();
    harness.until(asks('cut'));
    harness.frames(3000);
    expect(harness.state()).toMatchObject({ guided: { step: { id: 'cut' } } });
    harness.app.actions.proceed();
    harness.frame();
    const leaveAlone = (): void => harness.frames(3000);
    playThrough(harness, asks('repair'));
    leaveAlone();
    expect(harness.state()).toMatchObject({ guided: { prompt: 'repair' } });
    expect(harness.state().summary.groups.length).toBe(2);
    harness.app.actions.proceed();
    harness.until(asks('next'));
    leaveAlone();
    expect(harness.state()).toMatchObject({ guided: { step: { id: 'settled' }, prompt: 'next' } });
    harness.app.actions.proceed();
    harness.until(asks('exit'));
  });

  test('in presenter view nothing advances automatically', () => {
    const harness = openAppHarness();
    const { app, state, until } = harness;
    const leaveAlone = (): void => harness.frames(1000);
    app.store.setState({ isPresenterPaced: true });
    until(asks('next'));
    leaveAlone();
    expect(state()).toMatchObject({ guided: { step: { id: 'hello' }, prompt: 'next' } });
    playThrough(harness, asks('repair'));
    leaveAlone();
    expect(state()).toMatchObject({ guided: { step: { id: 'repair' }, prompt: 'repair' } });
    app.actions.proceed();
    until(asks('next'));
    leaveAlone();
    expect(stepIdOf(state())).toBe('settled');
    app.actions.proceed();
    until(asks('exit'));
    app.actions.undo();
    until(asks('next'));
    expect(stepIdOf(state())).toBe('settled');
  });

  test('in presenter view, each press of Next advances one caption, and undo goes back one', () => {
    const harness = openAppHarness();
    const { app, state, until } = harness;
    app.store.setState({ isPresenterPaced: true });
    const shown = () => {
      until((state) => currentPrompt(state) !== null);
      // Let the worker's pending updates arrive. The opening stays on its step, as it is waiting for a button press.
      harness.frames(40);
      const { guided, mode, playhead, summary } = state();
      const cuts = Object.keys(summary.cutPositions).length;
      return {
        id: guided?.step.id,
        prompt: guided?.prompt,
        mode,
        playhead,
        cuts,
        signs: signs(harness),
      };
    };
    const texts = [shown()];
    while (currentPrompt(state()) !== 'exit') {
      app.actions.proceed();
      harness.frame();
      texts.push(shown());
    }
    expect(texts.map((text) => text.id).join(' ')).toBe(
      'hello agree cut parted ask refused refused rule replay verdict repair settled end',
    );
    for (const text of texts.slice(0, -1).toReversed()) {
      app.actions.undo();
      harness.frame();
      expect(shown()).toEqual(text);
    }
    expect(state().canUndo).toBe(false);
  });

  test('undo returns to the previous prompt', () => {
    const harness = openAppHarness();
    playThrough(harness, asks('mode'));
    const { undo, proceed } = harness.app.actions;
    const settle = (): void => harness.frames(30);
    proceed();
    harness.until(atStep('verdict'));
    undo();
    harness.until((state) => currentPrompt(state) === 'mode' && state.mode === 'cp');
    settle();
    undo();
    harness.until(
      (state) => currentPrompt(state) === 'pay' && state.summary.operations.length === 2,
    );
    settle();
    undo();
    harness.until((state) => currentPrompt(state) === 'cut' && state.summary.groups.length === 1);
    expect(harness.state().canUndo).toBe(false);
    expect(playThrough(harness)).toEqual(STEP_IDS.slice(STEP_IDS.indexOf('cut')));
  });

  test('the user can restart, pause and skip the opening', () => {
    const harness = openAppHarness();
    playThrough(harness, asks('mode'));
    harness.app.actions.restart();
    harness.until(asks('cut'));
    expect(harness.state().summary.operations.length).toBe(2);
    harness.app.actions.proceed();
    harness.app.actions.play(false);
    harness.frames(600);
    expect(stepIdOf(harness.state())).toBe('parted');
    harness.app.actions.skipOpening();
    harness.until((state) => stepIdOf(state) === null && state.summary.operations.length === 0);
    expect(harness.state()).toMatchObject({ mode: 'cp', playing: true });
  });
});

test('wherever the opening waits, the readings that lessons also name have the engine’s values', () => {
  const harness = openAppHarness({ frameMs: 90 });
  const evaluator = new LessonEvaluator();
  let compared = 0;
  playThrough(harness, (state) => {
    if (currentPrompt(state) === null) return false;
    const names = Object.keys(readingsOf(state)).filter((name) => parseReadingName(name));
    const moment = { run: state.run, until: state.guided!.stopAt!, shown: null };
    expect(readingsOf(state)).toMatchObject(evaluator.read(names, moment, null));
    compared += names.length;
    return isScriptOver(state);
  });
  expect(compared).toBe(9 * 5);
});

const SEEDS = sized(6, 50);

test(`the opening shows a CP run without violations and an AP run with a double spend, for ${SEEDS} seeds`, () => {
  let exact = 0;
  const harness = openAppHarness({ frameMs: 90 });
  const seeds = new Set<number>();
  for (let count = 0; count < SEEDS; count++) {
    harness.app.actions.reseed();
    harness.frame();
    seeds.add(harness.state().run.seed);
    const stepsInCp = playThrough(harness, asks('mode'));
    const inCp = harness.state();
    expect(readingsOf(inCp)['asha.outcome']).not.toBe('ok');
    expect(inCp.summary.verdict).toBe('ok');
    if (leaderSideOf(inCp) === 'north' && readingsOf(inCp)['ravi.outcome'] === 'ok') exact++;
    expect([...stepsInCp, ...playThrough(harness).slice(1)]).toEqual(STEP_IDS);
    const readings = readingsOf(harness.state());
    const { summary } = harness.state();
    expect(summary.verdict).toBe('violated');
    expect(summary.violations[0]).toMatchObject({ kind: 'fork', cause: { kind: 'cut' } });
    expect(readings).toMatchObject({
      'asha.outcome': 'ok',
      'ravi.outcome': 'ok',
      agreedBalance: signs(harness)[0],
    });
    expect(readings['lostWrite.client'] !== null).toBe(summary.lostWrites.length > 0);
  }
  expect(seeds.size).toBe(SEEDS);
  // `exact` counts the seeds in which client Ravi is on the leader's side of the partition and his CP payment succeeds.
  // About 60% are expected; require 30%.
  expect(exact).toBeGreaterThan(0.3 * SEEDS);
});

test('on a first visit, the app starts with the opening’s fixed random seed', () => {
  expect(openAppHarness().state().run.seed).toBe(OPENING_SEED);
});
