/** Undo and redo over what is done to a run as a whole, and giving up a run that is on its way. */
import { describe, expect, test, vi } from 'vitest';
import { createSimulation } from '../../src/engine/index.ts';
import { decodeLink } from '../../src/share/link.ts';
import type { State } from '../../src/store/state/state.ts';
import { ISLAND } from '../engine/runs.ts';
import { openTheatre } from './theatre.ts';
import type { Theatre, TheatreOptions } from './theatre.ts';

vi.setConfig({ testTimeout: 120_000 });

const settled = ({ rewinding, replaying, slice, playhead }: State): boolean =>
  !rewinding && replaying === null && slice.time === playhead;

/** In free play and paused, the island city cut off. */
function cutOff(options: TheatreOptions = {}): Theatre {
  const theatre = openTheatre(options);
  const { actions } = theatre.app;
  actions.skipOpening();
  theatre.until((state) => state.playhead > 1_100_000);
  actions.cut(ISLAND);
  theatre.until((state) => state.slice.groups.length === 2);
  actions.play(false);
  theatre.until(settled);
  return theatre;
}

/** What undo and redo go over, as one reads it. */
const told = ({ run, playhead }: State): unknown => [
  run.mode ?? 'cp',
  run.seed,
  run.settings.map(({ path, value }) => `${path}=${String(value)}`),
  run.interventions.map(({ kind }) => kind),
  playhead,
];

describe('undo and redo', () => {
  test('take back the last thing done, be it a hand’s act, a rule, numbers, a seed or a new start', () => {
    const theatre = cutOff();
    const { actions } = theatre.app;
    const steps: [string, () => void][] = [
      ['rule', () => actions.setMode('ap')],
      ['heal', () => actions.heal(ISLAND)],
      ['numbers', () => actions.tune([{ path: 'services.main.write', value: 4 }], 'tunable')],
      ['seed', () => actions.anotherSeed()],
      ['cut', () => actions.cut(ISLAND)],
      ['start', () => actions.startAgain()],
    ];
    const states = [told(theatre.state())];
    for (const [, act] of steps) {
      const before = theatre.state().run;
      act();
      theatre.until((state) => state.run !== before && settled(state));
      states.push(told(theatre.state()));
    }
    // The moment of an act is one later than the frame it was made on; time stands otherwise.
    const moment = (state: unknown): unknown => (state as unknown[]).slice(0, 4);
    for (const back of [1, 2]) {
      for (const [i, [kind]] of [...steps.entries()].toReversed()) {
        expect(theatre.state().canUndo, `${kind}, time ${back}`).toBe(true);
        const before = theatre.state().run;
        actions.undo();
        theatre.until((state) => state.run !== before && settled(state));
        expect(theatre.state().notice).toMatchObject({ key: 'undone', parameters: { kind } });
        expect(moment(told(theatre.state()))).toEqual(moment(states[i]));
      }
      for (const i of steps.keys()) {
        expect(theatre.state().canRedo).toBe(true);
        const before = theatre.state().run;
        actions.redo();
        theatre.until((state) => state.run !== before && settled(state));
        expect(moment(told(theatre.state()))).toEqual(moment(states[i + 1]));
      }
      expect(theatre.state().canRedo).toBe(false);
    }
  });

  test('the link after an undone rule is the link of the run before it', () => {
    const theatre = cutOff();
    const { actions } = theatre.app;
    const link = actions.link({}).fragment;
    actions.setMode('ap');
    theatre.until((state) => state.mode === 'ap' && settled(state));
    expect(actions.link({}).fragment).not.toBe(link);
    actions.undo();
    theatre.until((state) => state.mode === 'cp' && settled(state));
    for (let i = 0; i < 20; i++) theatre.frame();
    // But for the future that was left.
    expect(decodeLink(actions.link({ branches: false }).fragment)).toEqual(decodeLink(link));
    expect(theatre.address.fragment).toBe(actions.link({}).fragment);
  });

  test('a new act forgets what was taken back', () => {
    const theatre = cutOff();
    const { actions } = theatre.app;
    actions.setMode('ap');
    theatre.until((state) => state.mode === 'ap' && settled(state));
    actions.undo();
    theatre.until((state) => state.mode === 'cp' && settled(state));
    expect(theatre.state().canRedo).toBe(true);
    actions.heal(['harbour']);
    theatre.until((state) => state.run.interventions.length === 2 && settled(state));
    theatre.frame(300);
    expect(theatre.state().canRedo).toBe(false);
  });
});

describe('a run that takes long to come', () => {
  /** About a model second a frame. */
  const slow = { lookMs: 7, frameMs: 200 };

  test('says how far it has come, shows the run before, and can be given up for it at once', () => {
    const theatre = cutOff(slow);
    const { actions } = theatre.app;
    actions.setSpeed(100);
    actions.play(true);
    theatre.until((state) => state.playhead > 20_000_000, 600_000);
    actions.play(false);
    theatre.until(settled, 600_000);
    const before = theatre.state();
    actions.setMode('ap');
    theatre.until((state) => state.replaying === 'slow' && state.reached > 0);
    const { reached, slice, run } = theatre.state();
    expect(run.mode).toBe('ap');
    expect(slice).toBe(before.slice);
    theatre.until((state) => state.reached > reached);
    expect(theatre.state().reached).toBeLessThan(before.playhead);

    actions.giveUp();
    // The run on screen was kept: nothing of it is simulated again.
    theatre.until((state) => state.mode === 'cp' && settled(state), 1000);
    const after = theatre.state();
    expect(after.run).toBe(before.run);
    expect(after).toMatchObject({ mode: 'cp', playhead: before.playhead, canRedo: true });
    expect(after.slice.traceHash).toBe(before.slice.traceHash);
    expect(after.notice).toMatchObject({ key: 'stopped', action: 'redo' });
    // It is a whole run: it goes on, and takes hands.
    actions.heal(ISLAND);
    theatre.until((state) => state.slice.groups.length === 1);
    const again = createSimulation(theatre.state().run);
    again.runUntil(theatre.state().slice.time);
    expect(again.traceHash()).toBe(theatre.state().slice.traceHash);
  });

  test('given up in a new tab, a fresh run takes its place, and redo brings it back', () => {
    const sender = cutOff();
    sender.app.actions.setSpeed(100);
    sender.app.actions.play(true);
    sender.until((state) => state.playhead > 20_000_000);
    sender.app.stop();
    const { run, playhead } = sender.state();
    const theatre = openTheatre({ saved: sender.saved, ...slow });
    theatre.until((state) => state.replaying === 'blank' && state.reached > 0);
    theatre.app.actions.giveUp();
    theatre.until((state) => settled(state) && state.playhead > 0, 5000);
    expect(theatre.state().run.interventions).toEqual([]);
    expect(theatre.state().notice).toMatchObject({ key: 'stopped', action: 'redo' });
    theatre.app.actions.redo();
    theatre.until((state) => state.run.interventions.length > 0 && settled(state), 600_000);
    expect(theatre.state().run.interventions).toEqual(run.interventions);
    expect(theatre.state().slice.time).toBeGreaterThanOrEqual(playhead);
  });

  test('a hand that acted long ago is taken back without the worker falling silent', () => {
    const theatre = cutOff(slow);
    const { actions } = theatre.app;
    actions.setSpeed(100);
    actions.play(true);
    theatre.until((state) => state.playhead > 20_000_000, 600_000);
    actions.play(false);
    theatre.until(settled, 600_000);
    actions.undo();
    theatre.until((state) => state.replaying === 'bound');
    theatre.until((state) => settled(state) && state.slice.groups.length === 1, 600_000);
    expect(theatre.state().run.interventions).toEqual([]);
    // Itself and its understudy: had it been replaced, another understudy would have come.
    expect(theatre.workersOpened()).toBe(2);
  });
});
