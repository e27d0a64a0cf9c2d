// @everyday
import { describe, expect, it, onTestFinished } from 'vitest';
import { LIMITS } from '../../../src/engine/validation/limits.ts';
import { openAppHarness, freshPlay } from '../app-harness.ts';
import { chosenSettings } from '../chosen-settings.ts';

const WRITE = 'services.main.write';

describe('a change of quorum settings', () => {
  it('does not lose a payment that is still on its way to the simulation worker', () => {
    const { app, until, state } = freshPlay();
    app.actions.pay('asha', 400);
    app.actions.changeSettings([{ path: WRITE, value: 4 }], 'tunable');
    app.actions.changeSettings([{ path: WRITE, value: 5 }], 'tunable');
    until(({ run, mode }) => chosenSettings(run).length > 0 && mode === 'tunable');
    until(({ summary }) => summary.operations[0]?.outcome === 'ok');
    expect(chosenSettings(state().run)).toEqual([{ path: WRITE, value: 5 }]);
    expect(state().run.interventions).toHaveLength(1);
  });

  it('keeps the playback position and saves the previous run as a branch', () => {
    const { app, state, frames } = freshPlay();
    app.actions.play(false);
    // The store's playback position updates only a few times a second, so wait for it.
    frames(20);
    const before = state();
    app.actions.changeSettings([{ path: WRITE, value: 1 }], 'tunable');
    expect(state().playhead).toBe(before.playhead);
    expect(state().branches.at(-1)?.run).toEqual(before.run);
  });

  it('is refused with a notice if it is invalid or has more settings than a share link can hold', () => {
    const { app, state } = freshPlay();
    const { run } = state();
    const tooMany = Array.from({ length: LIMITS.settings + 1 }, (_, i) => ({
      path: `services.main.initial.key-${i}`,
      value: 1,
    }));
    for (const changes of [[{ path: WRITE, value: 6 }], [{ path: 'x.y', value: 1 }], tooMany]) {
      app.actions.dismissNotice();
      app.actions.changeSettings(changes, 'tunable');
      expect(state().notice?.key).toBe('cannotTune');
      expect(state().run).toBe(run);
    }
  });

  it('the change is ignored during the opening', () => {
    const { app, state } = openAppHarness();
    onTestFinished(() => app.stop());
    app.actions.changeSettings([{ path: WRITE, value: 1 }], 'tunable');
    expect(chosenSettings(state().run)).toEqual([]);
  });
});
