import { describe, expect, test } from 'vitest';
import { LIMITS } from '../../src/engine/internal.ts';
import { ISLAND, simulated, runOf } from '../engine/runs.ts';
import { openAppHarness, freePlay, fragmentOf, linkOf } from './app-harness.ts';
import type { AppHarness } from './app-harness.ts';

/** Replays the opening's actions outside the opening: a partition, a refused payment and a successful one. */
function afterCrisis(): AppHarness {
  const harness = freePlay();
  const { actions } = harness.app;
  actions.cut(ISLAND);
  harness.until((state) => state.summary.groups.length === 2);
  harness.until((state) => state.playhead - (state.summary.cutSince ?? 0) > 900_000);
  actions.pay('asha', 400);
  harness.until((state) => state.summary.phones[0]?.lastOperation?.outcome === 'failed');
  actions.pay('ravi', 300);
  harness.until((state) => state.summary.phones[1]?.lastOperation?.outcome === 'ok');
  actions.play(false);
  harness.until((state) => state.summary.time === state.playhead);
  return harness;
}

describe('user actions outside the opening', () => {
  test.each([1, 2, 3])(
    'three network links cut in quick succession are recorded in order (frames before the third cut: %i)',
    (frames) => {
      const harness = freePlay();
      const { actions } = harness.app;
      const [first, second, third] = harness.state().scenario.fibres.map(({ id }) => id);
      actions.cut([first!]);
      actions.cut([second!]);
      harness.frames(frames);
      actions.cut([third!]);
      harness.until(({ run }) => run.interventions.length === 3);
      expect(harness.state().run.interventions).toMatchObject(
        [first, second, third].map((id) => ({ fibres: [id] })),
      );
    },
  );

  test('changing the consistency mode replays the same cuts and payments up to the same simulated time', () => {
    const harness = afterCrisis();
    const before = harness.state();
    expect(before.summary.verdict).toBe('ok');
    harness.app.actions.setMode('ap');
    harness.until((state) => state.mode === 'ap' && state.summary.verdict === 'violated');
    expect(harness.state().playhead).toBe(before.playhead);
    expect(harness.state().run).toEqual({ ...before.run, mode: 'ap' });
    harness.app.actions.setMode('cp');
    harness.until((state) => state.mode === 'cp' && state.summary.verdict === 'ok');
    harness.until((state) => state.summary.time === state.playhead);
    expect(harness.state().summary.prefixHash).toBe(before.summary.prefixHash);
    expect(harness.state().branches.length).toBe(2);
  });

  test('while the run is being replayed in a new mode, a share link omits the previous run’s trace hash', () => {
    const harness = afterCrisis();
    harness.app.actions.play(false);
    const hash = () => linkOf(harness).prefixHash;
    harness.frames(20);
    expect(hash()).toBe(harness.state().summary.prefixHash);
    harness.app.actions.setMode('ap');
    expect(harness.state().run.mode).toBe('ap');
    expect(hash()).toBeNull();
    harness.until((state) => state.mode === 'ap' && state.summary.verdict === 'violated');
    harness.frames(20);
    expect(hash()).toBe(harness.state().summary.prefixHash);
  });

  test('interventions can be undone and redone, and “Repair” heals a cut', () => {
    const harness = afterCrisis();
    const { actions } = harness.app;
    actions.undo();
    harness.until((state) => state.summary.operations.length === 1);
    expect(harness.state()).toMatchObject({ canUndo: true, canRedo: true });
    actions.redo();
    harness.until((state) => state.summary.operations.length === 2);
    actions.repairAll();
    actions.play(true);
    harness.until((state) => state.summary.groups.length === 1);
    expect(harness.state().run.interventions.at(-1)?.kind).toBe('heal');
  });

  test('a payment made while paused resumes playback and is answered', () => {
    const harness = freePlay();
    harness.app.actions.play(false);
    harness.app.actions.pay('ravi', 300);
    harness.until((state) => state.summary.phones[1]?.lastOperation?.outcome === 'ok', 10_000);
  });

  test('undoing an intervention shows a notice that names it', () => {
    const harness = freePlay();
    harness.app.actions.pay('ravi', 300);
    harness.until((state) => state.summary.phones[1]?.lastOperation?.outcome === 'ok');
    harness.app.actions.undo();
    expect(harness.state().notice).toMatchObject({
      key: 'undone',
      parameters: { kind: 'pay', client: 'ravi', amount: 300 },
      action: 'redo',
    });
  });

  test('an intervention without effect shows a notice and is not recorded', () => {
    const harness = freePlay();
    harness.app.actions.heal(ISLAND);
    harness.until((state) => state.notice?.key === 'handNothing');
    expect(harness.state().notice?.intervention).toEqual({ kind: 'heal', fibres: ISLAND });
    expect(harness.state().run.interventions).toEqual([]);
  });

  test('a second payment by a client is refused while its first is still in flight', () => {
    const harness = freePlay();
    harness.app.actions.pay('asha', 50);
    harness.until((state) => state.summary.phones[0]?.lastOperation?.outcome === null);
    harness.app.actions.pay('asha', 50);
    expect(harness.state().notice?.key).toBe('busy');
    harness.until((state) => state.summary.phones[0]?.lastOperation?.outcome === 'ok');
    expect(harness.state().run.interventions.length).toBe(1);
  });

  test('if cutting links only reroutes traffic, a notice says which other link to cut to cause a partition', () => {
    const harness = freePlay();
    harness.app.actions.cut(['mahim-causeway', 'dadar-sion-rail']);
    harness.until((state) => state.notice !== null);
    expect(harness.state().notice).toMatchObject({
      key: 'reroutedOneMore',
      parameters: { via: 'vashi', joins: 'south' },
      fibre: 'harbour',
    });
  });

  test('simulated time pauses while the user drags across the map to cut links', () => {
    const harness = freePlay();
    harness.app.actions.suspendPlayback(true);
    harness.frame();
    const { playhead } = harness.state();
    harness.frames(60);
    harness.app.actions.suspendPlayback(false);
    expect(harness.app.frame()?.time).toBeLessThanOrEqual(playhead + 16_000 * 25);
    const stood = harness.app.frame()?.time ?? 0;
    harness.frames(60);
    expect(harness.app.frame()?.time).toBeGreaterThan(stood);
  });
});

describe('playback speed and stepping', () => {
  test('at the Auto speed setting, playback slows to about 1/25 speed while a user’s request is in flight', () => {
    const harness = freePlay();
    harness.app.actions.pay('asha', 50);
    harness.until((state) => state.speed.reason === 'hand', 1000);
    const start = harness.app.frame()?.time ?? 0;
    harness.frames(60);
    const shown = (harness.app.frame()?.time ?? 0) - start;
    expect(shown).toBeGreaterThan(30_000);
    expect(shown).toBeLessThan(50_000);
  });

  test('switching between a fixed speed and Auto does not change the run', () => {
    const harness = freePlay();
    harness.app.actions.setSpeed(10);
    harness.frames(60);
    expect(harness.state().speed).toMatchObject({ auto: false, multiplier: 10 });
    expect(harness.state().playhead).toBeGreaterThan(8_000_000);
    harness.app.actions.setSpeed('auto');
    harness.frames(60);
    expect(harness.state().speed).toMatchObject({ auto: true, reason: 'calm', multiplier: 1 });
    harness.app.actions.play(false);
    harness.until((state) => state.summary.time === state.playhead);
    const { run, playhead, summary } = harness.state();
    expect(summary.prefixHash).toBe(simulated(run, playhead).prefixHash());
  });

  test('playback does not jump ahead after the tab was hidden', () => {
    const harness = freePlay();
    const before = harness.app.frame()?.time ?? 0;
    harness.frame(60_000);
    harness.frame(16);
    expect((harness.app.frame()?.time ?? 0) - before).toBeLessThan(200_000);
  });

  test('stepping back and forward returns to the same simulated time and trace hash', () => {
    const harness = afterCrisis();
    const { playhead, summary } = harness.state();
    for (const direction of [-1, -1, 1, 1] as const) {
      harness.app.actions.step(direction);
      harness.until((state) => harness.app.frame()?.time === state.playhead);
    }
    expect(harness.state().playhead).toBe(playhead);
    expect(harness.app.frame()?.prefixHash).toBe(summary.prefixHash);
    expect(harness.state().branches).toEqual([]);
  });
});

describe('opening a run from a share link, a file or the autosave', () => {
  test('a share link opens paused at the sender’s playback position and skips the opening', () => {
    const sender = afterCrisis();
    const fragment = sender.app.actions.link({}).fragment;
    const receiver = openAppHarness({ fragment });
    receiver.until((state) => state.summary.time > 0 && state.summary.time === state.playhead);
    expect(receiver.state()).toMatchObject({ guided: null, playing: false });
    expect(receiver.state().run).toEqual(sender.state().run);
    expect(receiver.state().summary.traceHash).toBe(sender.state().summary.traceHash);
  });

  test('no intermediate frame is shown while seeking to the playback time stored in a share link', () => {
    const sender = afterCrisis();
    const fragment = sender.app.actions.link({}).fragment;
    const { playhead } = sender.state();
    // Slows the worker so that the seek takes several frames.
    const receiver = openAppHarness({ fragment, lookMs: 6 });
    expect(receiver.state().seekStatus).toBe('blank');
    const seen = new Set<number>();
    receiver.app.onFrame((frame) => seen.add(frame.time));
    const balances: unknown[] = [];
    receiver.app.store.subscribe(({ summary, seekStatus }) => {
      if (seekStatus === null) balances.push(summary.phones.map(({ balance }) => balance));
    });
    let frames = 0;
    receiver.until(({ seekStatus }) => {
      frames++;
      return seekStatus === null;
    });
    expect(frames).toBeGreaterThan(3);
    expect([...seen]).toEqual([playhead]);
    expect(balances[0]).toEqual(sender.state().summary.phones.map(({ balance }) => balance));
    expect(receiver.state().summary.time).toBe(playhead);
  });

  test('when a share link is pasted, the current run stays on screen until the shared run has been replayed', () => {
    const sender = afterCrisis();
    const fragment = sender.app.actions.link({}).fragment;
    const receiver = openAppHarness({ lookMs: 7, frameMs: 200 });
    receiver.app.actions.skipOpening();
    receiver.until((state) => state.summary.time > 1_100_000 && !state.seekStatus);
    const { summary } = receiver.state();
    receiver.app.actions.openLink(fragment);
    const slices = new Set<unknown>();
    receiver.app.store.subscribe((state) => slices.add(state.summary));
    let sawSlowReplay = false;
    receiver.until((state) => {
      sawSlowReplay ||= state.seekStatus === 'slow';
      return state.summary.time === sender.state().playhead;
    });
    expect(sawSlowReplay).toBe(true);
    expect([...slices].filter((one) => one !== summary)).toHaveLength(1);
    expect(receiver.state().seekStatus).toBeNull();
  });

  test('the app warns if a share link replays with a different trace hash or was made by another engine revision', () => {
    const sender = afterCrisis();
    const link = linkOf(sender);
    const noticeFor = (changed: typeof link): unknown => {
      const receiver = openAppHarness({ fragment: fragmentOf(changed) });
      receiver.until((state) => state.summary.time > 0 && state.summary.time === state.playhead);
      receiver.frame();
      return receiver.state().notice?.key ?? null;
    };
    expect(noticeFor(link)).toBeNull();
    expect(noticeFor({ ...link, prefixHash: 1 })).toBe('hashDiffers');
    const newer = { ...link, run: { ...link.run, engineRevision: 99 } };
    expect(noticeFor(newer)).toBe('newerEngine');
  });

  test('opening an invalid share link or file shows a notice and keeps the current run', () => {
    const harness = freePlay();
    const { run } = harness.state();
    for (const fragment of ['', 'x', '1.', '1.AAAA', '9.AAAA', `1.${'A'.repeat(20_000)}`]) {
      harness.app.actions.dismissNotice();
      harness.app.actions.openLink(fragment);
      expect(harness.state().notice?.key).toBe('link');
      expect(harness.state().run).toEqual(run);
    }
    for (const text of ['', '{', '[]', '{"scenario": "atlantis"}', '{"version": 1}']) {
      harness.app.actions.dismissNotice();
      harness.app.actions.openFile(text);
      expect(harness.state().notice?.key).toBe('file');
      expect(harness.state().run).toEqual(run);
    }
  });

  test('opening a scenario file or a saved run file loads it as the current run', () => {
    const harness = freePlay();
    const { scenario } = harness.state();
    harness.app.actions.play(false);
    harness.app.actions.openFile(JSON.stringify({ ...scenario, name: 'my-own' }));
    harness.until((state) => state.scenario.name === 'my-own');
    expect(harness.state().playing).toBe(true);
    harness.app.actions.openFile(JSON.stringify(runOf({ seed: 9, engineRevision: 1 })));
    harness.until((state) => state.run.seed === 9);
  });

  test('a page reload restores the run, the playback position and the language', () => {
    const before = afterCrisis();
    before.app.actions.setLanguage('hi');
    before.app.stop();
    const after = openAppHarness({ saved: before.saved });
    after.until((state) => state.summary.time > 0 && state.summary.time === state.playhead);
    expect(after.state()).toMatchObject({ language: 'hi', guided: null });
    expect(after.state().run).toEqual(before.state().run);
    expect(after.state().summary.traceHash).toBe(before.state().summary.traceHash);
    expect(before.address.fragment).toBe(before.app.actions.link({}).fragment);
  });
});

test('the point at which a link is cut, given in thousandths of the link’s length, is rounded to an integer', () => {
  const harness = freePlay();
  harness.app.actions.cut(['harbour'], [333.4]);
  harness.until((state) => 'harbour' in state.summary.cutPositions);
  expect(harness.state().summary.cutPositions).toEqual({ harbour: 333 });
});

describe('recovery from a failed simulation worker', () => {
  test('a worker that stops responding is replaced, and the new one replays to the same time', () => {
    const harness = afterCrisis();
    const { playhead } = harness.state();
    const hash = harness.app.frame()?.prefixHash;
    harness.silence();
    harness.app.actions.step(1);
    harness.frames(30);
    expect(harness.workersOpened()).toBe(1);
    harness.until(() => harness.workersOpened() === 2, 3000);
    expect(harness.state().notice?.key).toBe('workerReplaced');
    harness.app.actions.step(-1);
    harness.until(() => harness.app.frame()?.time === playhead);
    expect(harness.app.frame()?.prefixHash).toBe(hash);
  });

  test('a crashed worker is replaced at once, but after four crashes in a row the app reports an error', () => {
    const harness = freePlay();
    harness.breakLine();
    expect(harness.workersOpened()).toBe(2);
    for (let i = 0; i < 3; i++) harness.breakLine();
    expect(harness.state().fatalError?.key).toBe('crashed');
  });
});

test('when a run reaches its time limit, the app refuses interventions and offers to start again', () => {
  const harness = freePlay();
  const { actions } = harness.app;
  const link = linkOf(harness);
  const run = { ...link.run, interventions: [] };
  actions.openLink(fragmentOf({ ...link, run, playhead: LIMITS.played, prefixHash: null }));
  harness.until(({ playhead, seekStatus }) => playhead >= LIMITS.played && seekStatus === null);
  for (const act of [
    () => actions.cut(['harbour']),
    () => actions.pay('asha', 100),
    () => actions.repairAll(),
  ]) {
    actions.dismissNotice();
    act();
    expect(harness.state().notice).toMatchObject({ key: 'finished', action: 'start-again' });
    expect(harness.state().run.interventions).toEqual([]);
  }
});
