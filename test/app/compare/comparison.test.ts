import { describe, expect, test } from 'vitest';
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Mode, Run } from '../../../src/engine/internal.ts';
import type { UntimedIntervention } from '../../../src/app/state/state.ts';
import { ISLAND, simulated, SECOND } from '../../engine/runs.ts';
import { openAppHarness } from '../app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../app-harness.ts';
import { chosenSettings } from '../chosen-settings.ts';

interface SystemSnapshot {
  readonly run: Run;
  readonly time: number;
  readonly hash: number;
}

function shown({ app }: AppHarness): readonly SystemSnapshot[] {
  return [app, ...app.comparedApps()].map((one) => {
    const frame = one.frame();
    if (!frame) throw new Error('nothing is shown yet');
    return { run: one.store.getState().run, time: frame.time, hash: frame.prefixHash };
  });
}

function rest(harness: AppHarness): void {
  harness.app.actions.play(false);
  harness.frames(30);
}

function playUntil(harness: AppHarness, moment: number): void {
  harness.app.actions.play(true);
  harness.until(({ playhead }) => playhead >= moment);
}

const of = (run: Run, mode: Mode): Run => ({ ...run, mode });

/** Wraps each run in the form that `compare` takes. */
const beside = (...runs: readonly Run[]) => runs.map((run) => ({ run, savedTunableSettings: [] }));

function compared(modes: readonly Mode[] = ['ap', 'tunable'], options: AppHarnessOptions = {}) {
  const harness = openAppHarness(options);
  harness.app.actions.skipOpening();
  harness.frame();
  harness.app.actions.compare(beside(...modes.map((mode) => of(harness.state().run, mode))));
  harness.app.actions.setSpeed(1);
  harness.until(() =>
    harness.app.comparedApps().every((comparedRun) => comparedRun.frame() !== null),
  );
  return harness;
}

function expectMatchesStandalone(harness: AppHarness): void {
  const systems = shown(harness);
  const { playhead } = harness.state();
  for (const { run, time, hash } of systems) {
    expect(time).toBe(playhead);
    expect(hash, run.mode).toBe(simulated(run, playhead).prefixHash());
  }
  expect(new Set(systems.map(({ hash }) => hash)).size).toBeGreaterThan(1);
  expect(harness.state().comparedRuns).toEqual(systems.slice(1).map(({ run }) => run));
}

const interventionsOf = (harness: AppHarness): readonly Run['interventions'][] =>
  shown(harness).map(({ run }) => run.interventions);

function expectSameInterventions(
  harness: AppHarness,
  kinds: readonly UntimedIntervention['kind'][],
): void {
  const [first, ...others] = interventionsOf(harness);
  expect(first?.map(({ kind }) => kind)).toEqual(kinds);
  for (const other of others) expect(other).toEqual(first);
}

function expectInterventions(
  harness: AppHarness,
  kinds: readonly (readonly UntimedIntervention['kind'][])[],
): void {
  expect(
    interventionsOf(harness).map((interventions) => interventions.map(({ kind }) => kind)),
  ).toEqual(kinds);
}

/**
 * Makes a payment during a partition. The main run (AP) replies at once; the run compared with it (CP) waits for a
 * majority.
 */
function payWhileCutOff(harness: AppHarness): void {
  const { actions } = harness.app;
  actions.setMode('ap');
  rest(harness);
  actions.cut(ISLAND);
  playUntil(harness, 2 * SECOND);
  actions.setSpeed(1 / 25);
  actions.pay('asha', 100);
  const waits = () =>
    harness.app.comparedApps()[0]?.store.getState().summary.phones[0]?.lastOperation?.outcome ===
    null;
  harness.until(({ summary }) => summary.phones[0]?.lastOperation?.outcome === 'ok' && waits());
}

describe('comparing runs side by side', () => {
  test('applies every intervention to all three runs, with the same results as when each runs alone', () => {
    const harness = compared();
    const { actions } = harness.app;
    playUntil(harness, 3 * SECOND);
    actions.cut(ISLAND);
    playUntil(harness, 3.5 * SECOND);
    actions.pay('asha', 400);
    playUntil(harness, 3.8 * SECOND);
    actions.pay('ravi', 300);
    playUntil(harness, 5 * SECOND);
    actions.intervene({ kind: 'pause', host: 'vashi' });
    playUntil(harness, 5.5 * SECOND);
    actions.repairAll();
    playUntil(harness, 8 * SECOND);
    rest(harness);
    expectSameInterventions(harness, ['cut', 'invoke', 'invoke', 'pause', 'heal', 'resume']);
    expectMatchesStandalone(harness);
    const verdicts = [harness.app, ...harness.app.comparedApps()].map(
      ({ store }) => store.getState().summary.verdict,
    );
    expect(verdicts).toEqual(['ok', 'violated', 'ok']);
  });

  test('compared runs get the same random number for the same random decision', () => {
    const harness = compared();
    harness.app.actions.cut(ISLAND);
    playUntil(harness, 3 * SECOND);
    harness.app.actions.pay('asha', 400);
    playUntil(harness, 5 * SECOND);
    rest(harness);
    const draws = shown(harness).map(({ run }) => {
      const drawn = new Map<string, number>();
      const simulation = createSimulation(run, {
        recorder: ({ purpose, key, value }) => drawn.set(`${purpose} ${key.join()}`, value),
      });
      simulation.runUntil(harness.state().playhead);
      return drawn;
    });
    const [first, ...others] = draws;
    for (const other of others) {
      const both = [...first!].filter(([key]) => other.has(key));
      expect(both.length).toBeGreaterThan(10);
      expect(both.filter(([key, value]) => other.get(key) !== value)).toEqual([]);
    }
  });

  test('applies undo, redo, a new seed and a restart to every run', () => {
    const harness = compared();
    const { actions } = harness.app;
    playUntil(harness, 3 * SECOND);
    actions.cut(ISLAND);
    playUntil(harness, 4 * SECOND);
    actions.undo();
    rest(harness);
    expectSameInterventions(harness, []);
    expectMatchesStandalone(harness);
    actions.redo();
    rest(harness);
    expectSameInterventions(harness, ['cut']);
    expectMatchesStandalone(harness);
    actions.reseed();
    rest(harness);
    expect(shown(harness).map(({ run }) => run.seed)).toEqual([8, 8, 8]);
    expectMatchesStandalone(harness);
    actions.restart();
    rest(harness);
    expectSameInterventions(harness, []);
    expectMatchesStandalone(harness);
  });

  test('all compared runs share the background traffic level, but each keeps its own mode and quorum settings', () => {
    const harness = compared(['ap']);
    const [comparedRun] = harness.app.comparedApps();
    harness.app.actions.setScenarioField('crowd.size', 12);
    comparedRun?.actions.changeSettings([{ path: 'services.main.write', value: 2 }], 'tunable');
    rest(harness);
    playUntil(harness, 4 * SECOND);
    rest(harness);
    const [own, beside] = shown(harness).map(({ run }) => run);
    expect(chosenSettings(own!)).toEqual([{ path: 'crowd.size', value: 12 }]);
    expect(own?.mode).not.toBe('tunable');
    expect(beside?.mode).toBe('tunable');
    expect(
      chosenSettings(beside!)
        .map(({ path }) => path)
        .sort(),
    ).toEqual(['crowd.size', 'services.main.write']);
    expectMatchesStandalone(harness);
  });
});

test('in a comparison, the “As shipped” setting (the real systems’ defaults) applies only to the run for which it was set', () => {
  const harness = compared(['cp']);
  harness.app.actions.changeSettings([{ path: 'asShipped', value: true }]);
  rest(harness);
  playUntil(harness, 4 * SECOND);
  rest(harness);
  expect(shown(harness).map(({ run }) => chosenSettings(run).length)).toEqual([1, 0]);
  expectMatchesStandalone(harness);
});

describe('an intervention that one run of a side-by-side comparison would refuse', () => {
  test('is applied to all the runs, provided that it has an effect in at least one', () => {
    const harness = compared(['ap']);
    const { actions } = harness.app;
    playUntil(harness, 3 * SECOND);
    rest(harness);
    // Only the compared run has a cut link.
    const { run, playhead } = harness.state();
    const cut = { kind: 'cut' as const, at: playhead - 1000, fibres: ['harbour'] };
    actions.compare(beside({ ...run, interventions: [cut] }));
    rest(harness);
    actions.repairAll();
    rest(harness);
    expectInterventions(harness, [['heal'], ['cut', 'heal']]);
    expectMatchesStandalone(harness);
    actions.repairAll();
    rest(harness);
    expect(harness.state().notice?.key).toBe('nothingBroken');
    expect(interventionsOf(harness)[0]).toHaveLength(1);
  });

  test('after a rewind, cutting a link starts a new timeline branch even if only a compared run is affected', () => {
    const harness = compared(['ap']);
    const { actions } = harness.app;
    playUntil(harness, 2 * SECOND);
    actions.cut(ISLAND);
    playUntil(harness, 4 * SECOND);
    actions.intervene({ kind: 'pause', host: 'vashi' });
    playUntil(harness, 5 * SECOND);
    rest(harness);
    const { run, playedUntil } = harness.state();
    // Add a second run that lacks the cut. The main run already has the cut, so repeating it affects only the second
    // run.
    actions.compare(beside({ ...of(run, 'ap'), interventions: run.interventions.slice(1) }));
    actions.seekAndPause(3 * SECOND);
    rest(harness);
    actions.cut(ISLAND);
    rest(harness);
    expectInterventions(harness, [['cut', 'cut'], ['cut']]);
    expect(harness.state().branches).toEqual([
      { id: 1, name: null, run, leftAt: 3 * SECOND, shownUntil: playedUntil },
    ]);
    expectMatchesStandalone(harness);
    actions.undo();
    rest(harness);
    expect(harness.state().run).toEqual(run);
    expectInterventions(harness, [['cut', 'pause'], ['pause']]);
  });

  test('still reaches the other run if the user acts again before the simulation workers reply', () => {
    const harness = compared(['ap'], { besideFrames: 3 });
    const { actions } = harness.app;
    playUntil(harness, 2 * SECOND);
    actions.cut(ISLAND);
    playUntil(harness, 3 * SECOND);
    rest(harness);
    const { run } = harness.state();
    const seconds: readonly [() => void, readonly UntimedIntervention['kind'][]][] = [
      [() => actions.intervene({ kind: 'pause', host: 'bkc' }), ['cut', 'pause']],
      [actions.repairAll, ['cut', 'heal']],
      [actions.undo, []],
    ];
    for (const [second, kinds] of seconds) {
      actions.compare([]);
      actions.compare(beside({ ...of(run, 'ap'), interventions: [] }));
      rest(harness);
      // The main run already has this cut, so only the compared run accepts it.
      actions.cut(ISLAND);
      harness.frame();
      second();
      rest(harness);
      rest(harness);
      expectInterventions(harness, [['cut', ...kinds], kinds]);
      while (harness.state().run.interventions.length > 1) {
        actions.undo();
        rest(harness);
      }
    }
  });

  test('if a run’s worker dies before it accepts or refuses the intervention, later interventions are still applied', () => {
    const harness = compared(['ap'], { besideFrames: 3 });
    const { actions } = harness.app;
    playUntil(harness, 2 * SECOND);
    actions.cut(ISLAND);
    rest(harness);
    actions.compare(beside({ ...of(harness.state().run, 'ap'), interventions: [] }));
    rest(harness);
    actions.cut(ISLAND);
    harness.frame();
    harness.breakLine();
    actions.intervene({ kind: 'pause', host: 'bkc' });
    rest(harness);
    expectInterventions(harness, [['cut', 'pause'], ['pause']]);
  });

  test('a client’s new request is applied to no run if that client is still waiting for a reply in any of them', () => {
    const harness = compared(['cp']);
    const { actions } = harness.app;
    payWhileCutOff(harness);
    actions.pay('asha', 100);
    expect(harness.state().notice?.key).toBe('busy');
    rest(harness);
    expectSameInterventions(harness, ['cut', 'invoke']);
    expectMatchesStandalone(harness);
  });
});

describe('the playhead in a side-by-side comparison of runs', () => {
  test('waits for an unresponsive worker, and resumes once that worker is replaced', () => {
    const harness = compared(['ap']);
    playUntil(harness, 2 * SECOND);
    // Silences the most recently opened worker, which belongs to the compared run.
    harness.silence();
    harness.frame();
    const { playhead } = harness.state();
    harness.frames(20);
    expect(harness.state().playhead - playhead).toBeLessThan(SECOND / 20);
    harness.until((state) => state.playhead > playhead + SECOND);
    expect(harness.state().notice?.key).toBe('workerReplaced');
    rest(harness);
    expectMatchesStandalone(harness);
  });

  test('seeking back moves all compared runs to the same time', () => {
    const harness = compared();
    playUntil(harness, 4 * SECOND);
    harness.app.actions.seekAndPause(2_345_678);
    rest(harness);
    expect(shown(harness).map(({ time }) => time)).toEqual([2_345_678, 2_345_678, 2_345_678]);
    expectMatchesStandalone(harness);
  });
});

test('closing a side-by-side comparison leaves the main run unchanged', () => {
  const harness = compared();
  playUntil(harness, 3 * SECOND);
  rest(harness);
  const [before] = shown(harness);
  harness.app.actions.compare([]);
  rest(harness);
  expect(shown(harness)).toEqual([before]);
  harness.app.actions.compare(beside(of(harness.state().run, 'ap')));
  harness.app.actions.startOpening();
  harness.frame();
  expect(harness.state().comparedRuns).toEqual([]);
});

function failsUnderTunable(run: Run) {
  if (run.mode === 'tunable') throw new Error('broken on purpose');
  return simulated(run, 0);
}

test('when a compared run throws an error, the failure is reported and playback continues', () => {
  const harness = compared(['ap'], { createSimulation: failsUnderTunable });
  const [comparedRun] = harness.app.comparedApps();
  comparedRun?.actions.setMode('tunable');
  harness.frames(5);
  expect(comparedRun?.store.getState().fatalError?.key).toBe('runFailed');
  playUntil(harness, 4 * SECOND);
  comparedRun?.actions.setMode('ap');
  rest(harness);
  expectMatchesStandalone(harness);
});

test('when a compared run throws an error while a request is in flight, later interventions are not blocked', () => {
  const harness = compared(['cp'], { createSimulation: failsUnderTunable });
  const { actions } = harness.app;
  const [comparedRun] = harness.app.comparedApps();
  payWhileCutOff(harness);
  comparedRun?.actions.setMode('tunable');
  rest(harness);
  expect(comparedRun?.store.getState().fatalError?.key).toBe('runFailed');
  actions.pay('asha', 100);
  rest(harness);
  expect(interventionsOf(harness)[0]?.map(({ kind }) => kind)).toEqual(['cut', 'invoke', 'invoke']);
  actions.dismissNotice();
  actions.cut(ISLAND);
  rest(harness);
  expect(harness.state().notice?.key).toBe('handNothing');
});

test('the autosaved URL restores the runs of a side-by-side comparison at the same playback position', () => {
  const harness = compared();
  harness.app.actions.cut(ISLAND);
  playUntil(harness, 3 * SECOND);
  harness.app
    .comparedApps()[1]
    ?.actions.changeSettings([{ path: 'services.main.write', value: 2 }]);
  rest(harness);
  harness.app.save();
  const { fragment } = harness.address;
  const again = openAppHarness({ fragment });
  again.until(
    () =>
      again.app.comparedApps().length === 2 && again.app.comparedApps().every((one) => one.frame()),
  );
  rest(again);
  expect(shown(again)).toEqual(shown(harness));
  expectMatchesStandalone(again);
});
