import { describe, expect, test } from 'vitest';
import { decodeLink } from '../../src/formats/link/link.ts';
import type { State } from '../../src/app/state/state.ts';
import { ISLAND, simulated } from '../engine/runs.ts';
import { openAppHarness, freePlay, isShown } from './app-harness.ts';
import type { AppHarness, AppHarnessOptions } from './app-harness.ts';

function cutOff(options: AppHarnessOptions = {}): AppHarness {
  const harness = freePlay(options);
  const { actions } = harness.app;
  actions.cut(ISLAND);
  harness.until((state) => state.summary.groups.length === 2);
  actions.play(false);
  harness.until(isShown);
  return harness;
}

/** The parts of the state that undo and redo restore, plus the playback position. */
const undoableState = ({ run, playhead }: State): unknown => [
  run.mode ?? 'cp',
  run.seed,
  run.settings.map(({ path, value }) => `${path}=${String(value)}`),
  run.interventions.map(({ kind }) => kind),
  playhead,
];

describe('undo and redo of interventions and of changes to mode, settings or seed', () => {
  test('undo and redo step in order through interventions, restarts and changes of mode, settings or seed', () => {
    const harness = cutOff();
    const { actions } = harness.app;
    const steps: [string, () => void][] = [
      ['rule', () => actions.setMode('ap')],
      ['heal', () => actions.heal(ISLAND)],
      [
        'numbers',
        () => actions.changeSettings([{ path: 'services.main.write', value: 4 }], 'tunable'),
      ],
      ['seed', () => actions.reseed()],
      ['cut', () => actions.cut(ISLAND)],
      ['start', () => actions.restart()],
    ];
    const states = [undoableState(harness.state())];
    for (const [, act] of steps) {
      const before = harness.state().run;
      act();
      harness.until((state) => state.run !== before && isShown(state));
      states.push(undoableState(harness.state()));
    }
    // Omits the playback position when comparing states, because each intervention advances it by 1 µs.
    const moment = (state: unknown): unknown => (state as unknown[]).slice(0, 4);
    for (const back of [1, 2]) {
      for (const [i, [kind]] of [...steps.entries()].toReversed()) {
        expect(harness.state().canUndo, `undo of "${kind}" is available in pass ${back}`).toBe(
          true,
        );
        const before = harness.state().run;
        actions.undo();
        harness.until((state) => state.run !== before && isShown(state));
        expect(harness.state().notice).toMatchObject({ key: 'undone', parameters: { kind } });
        expect(moment(undoableState(harness.state()))).toEqual(moment(states[i]));
      }
      for (const i of steps.keys()) {
        expect(harness.state().canRedo).toBe(true);
        const before = harness.state().run;
        actions.redo();
        harness.until((state) => state.run !== before && isShown(state));
        expect(moment(undoableState(harness.state()))).toEqual(moment(states[i + 1]));
      }
      expect(harness.state().canRedo).toBe(false);
    }
  });

  test('undoing a mode change restores the previous share link', () => {
    const harness = cutOff();
    const { actions } = harness.app;
    const link = actions.link({}).fragment;
    actions.setMode('ap');
    harness.until((state) => state.mode === 'ap' && isShown(state));
    expect(actions.link({}).fragment).not.toBe(link);
    actions.undo();
    harness.until((state) => state.mode === 'cp' && isShown(state));
    harness.frames(20);
    // Undo keeps the AP run as a saved branch, so leave branches out when comparing the share links.
    expect(decodeLink(actions.link({ includesBranches: false }).fragment)).toEqual(
      decodeLink(link),
    );
    expect(harness.address.fragment).toBe(actions.link({}).fragment);
  });

  test('a new intervention clears the redo stack', () => {
    const harness = cutOff();
    const { actions } = harness.app;
    actions.setMode('ap');
    harness.until((state) => state.mode === 'ap' && isShown(state));
    actions.undo();
    harness.until((state) => state.mode === 'cp' && isShown(state));
    expect(harness.state().canRedo).toBe(true);
    actions.heal(['harbour']);
    harness.until((state) => state.run.interventions.length === 2 && isShown(state));
    harness.frame(300);
    expect(harness.state().canRedo).toBe(false);
  });
});

describe('a replay that takes many frames to reach the playhead', () => {
  /** Makes the replay advance about one simulated second per frame. */
  const slow = { lookMs: 7, frameMs: 200 };

  function playedLong(): AppHarness {
    const harness = cutOff(slow);
    const { actions } = harness.app;
    actions.setSpeed(100);
    actions.play(true);
    harness.until((state) => state.playhead > 20_000_000, 600_000);
    actions.play(false);
    harness.until(isShown, 600_000);
    return harness;
  }

  test('cancelling the replay that follows a mode change returns to the previous run at once', () => {
    const harness = playedLong();
    const { actions } = harness.app;
    const before = harness.state();
    actions.setMode('ap');
    harness.until((state) => state.seekStatus === 'slow' && state.simulatedUntil > 0);
    const { simulatedUntil, summary, run } = harness.state();
    expect(run.mode).toBe('ap');
    expect(summary).toBe(before.summary);
    harness.until((state) => state.simulatedUntil > simulatedUntil);
    expect(harness.state().simulatedUntil).toBeLessThan(before.playhead);

    actions.cancelLoad();
    // Cancelling returns to the previous run, which is still in memory and so needs no replay.
    harness.until((state) => state.mode === 'cp' && isShown(state), 1000);
    const after = harness.state();
    expect(after.run).toBe(before.run);
    expect(after).toMatchObject({ mode: 'cp', playhead: before.playhead, canRedo: true });
    expect(after.summary.traceHash).toBe(before.summary.traceHash);
    expect(after.notice).toMatchObject({ key: 'stopped', action: 'redo' });
    actions.heal(ISLAND);
    harness.until((state) => state.summary.groups.length === 1);
    expect(simulated(harness.state().run, harness.state().summary.time).traceHash()).toBe(
      harness.state().summary.traceHash,
    );
  });

  test('cancelling the replay of a saved run after a page reload starts a new, empty run', () => {
    const sender = cutOff();
    sender.app.actions.setSpeed(100);
    sender.app.actions.play(true);
    sender.until((state) => state.playhead > 20_000_000);
    sender.app.stop();
    const { run, playhead } = sender.state();
    const harness = openAppHarness({ saved: sender.saved, ...slow });
    harness.until((state) => state.seekStatus === 'blank' && state.simulatedUntil > 0);
    harness.app.actions.cancelLoad();
    harness.until((state) => isShown(state) && state.playhead > 0, 5000);
    expect(harness.state().run.interventions).toEqual([]);
    expect(harness.state().notice).toMatchObject({ key: 'stopped', action: 'redo' });
    harness.app.actions.redo();
    harness.until((state) => state.run.interventions.length > 0 && isShown(state), 600_000);
    expect(harness.state().run.interventions).toEqual(run.interventions);
    expect(harness.state().summary.time).toBeGreaterThanOrEqual(playhead);
  });

  test('the worker stays responsive during the replay that follows undoing an old intervention', () => {
    const harness = playedLong();
    const { actions } = harness.app;
    actions.undo();
    harness.until((state) => state.seekStatus === 'bound');
    harness.until((state) => isShown(state) && state.summary.groups.length === 1, 600_000);
    expect(harness.state().run.interventions).toEqual([]);
    // Only one worker was opened: replacing an unresponsive worker would have opened a second.
    expect(harness.workersOpened()).toBe(1);
  });
});
