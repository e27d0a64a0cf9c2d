import { describe, expect, test } from 'vitest';
import { SECOND, runOf, ISLAND, pay } from '../../engine/runs.ts';
import { MAX_RUN_TIME } from '../../../src/app/run/pacing.ts';
import { LINK_DEFAULTS } from '../../../src/formats/link/link.ts';
import type { LinkContent } from '../../../src/formats/link/link.ts';
import { openAppHarness, fragmentOf, linkOf } from '../app-harness.ts';
import type { AppHarness, AppHarnessOptions } from '../app-harness.ts';

function cutOff(): AppHarness {
  const harness = openAppHarness();
  const { actions } = harness.app;
  actions.skipOpening();
  harness.until((state) => state.summary.time > 0);
  actions.setSpeed(10);
  harness.until((state) => state.playhead > 5 * SECOND);
  actions.cut(ISLAND);
  harness.until((state) => state.summary.cutSince !== null && state.playhead > 8 * SECOND);
  actions.play(false);
  harness.frames(30);
  return harness;
}

function opened(
  link: Partial<LinkContent> & Pick<LinkContent, 'run' | 'playhead'>,
  options: Omit<AppHarnessOptions, 'fragment'> = {},
): AppHarness {
  return openAppHarness({ ...options, fragment: fragmentOf(link) });
}

const paid = runOf({ mode: 'ap', interventions: [pay(1_200_001, 'asha', 100)] });

describe('a share link', () => {
  test('includes a trace hash only if the link opens the run at the sender’s current playback position', () => {
    const harness = cutOff();
    const { playhead, summary } = harness.state();
    expect(linkOf(harness)).toMatchObject({ playhead, prefixHash: summary.prefixHash });
    expect(linkOf(harness, { start: 'earlier' })).toMatchObject({
      playhead: playhead - 3 * SECOND,
      prefixHash: null,
    });
    expect(linkOf(harness, { start: 'beginning' })).toMatchObject({ playhead: SECOND });
  });

  test('encodes only the options that the sender chose', () => {
    const harness = cutOff();
    const { run, playhead, summary } = harness.state();
    const here = { ...LINK_DEFAULTS, run, playhead, prefixHash: summary.prefixHash };
    expect(linkOf(harness)).toEqual(here);
    expect(
      linkOf(harness, { title: '  Two sides ', startsPlaying: true, lock: 'play', language: true }),
    ).toEqual({ ...here, title: 'Two sides', playing: true, lock: 'play', language: 'en' });
    expect(linkOf(harness, { title: ' ' })).toEqual(here);
  });

  test('includes the run’s other timeline branches unless the sender excludes them', () => {
    const harness = cutOff();
    const { actions } = harness.app;
    actions.seekAndPause(3 * SECOND);
    harness.until((state) => state.summary.time === 3 * SECOND);
    actions.pay('asha', 100);
    harness.until((state) => state.branches.length === 1);
    const [left] = harness.state().branches;
    expect(linkOf(harness).branches).toEqual([expect.objectContaining({ run: left!.run })]);
    expect(linkOf(harness, { includesBranches: false }).branches).toEqual([]);
  });

  test('has no other branch if the sender only pressed the modes', () => {
    const harness = cutOff();
    const { actions } = harness.app;
    for (const mode of ['ap', 'tunable', 'cp', 'ap'] as const) {
      actions.setMode(mode);
      harness.until((state) => state.mode === mode && !state.isSeeking && !state.rewinding);
      actions.pay('asha', 100);
      harness.frames(30);
    }
    expect(harness.state().branches.length).toBeGreaterThan(2);
    expect(linkOf(harness).branches).toEqual([]);
  });

  test('keeps the run’s length only if it opens where the sender is, and not beyond the longest run', () => {
    const harness = cutOff();
    const { run, playedUntil } = harness.state();
    const lengthOf = (link: LinkContent) => {
      const recipient = opened(link);
      recipient.until((state) => state.summary.time === link.playhead);
      return recipient.state().playedUntil;
    };
    const fromBeginning = linkOf(harness, { start: 'beginning' });
    expect(lengthOf(fromBeginning)).toBe(fromBeginning.playhead);
    harness.app.actions.seekAndPause(2 * SECOND);
    harness.until((state) => state.summary.time === 2 * SECOND);
    expect(lengthOf(linkOf(harness))).toBe(playedUntil);
    expect(lengthOf({ ...LINK_DEFAULTS, run, playhead: SECOND, playedUntil: 1e15 })).toBe(
      MAX_RUN_TIME,
    );
  });
});

describe('opening a share link', () => {
  const link = { run: paid, playhead: 2 * SECOND, language: 'hi-Latn' } as const;

  test.each([
    ['the browser’s first choice wins', ['hi-IN', 'en'], 'hi'],
    ['an unsupported browser language is skipped', ['mr', 'en-GB'], 'en'],
    ['the link’s is used if no browser language is supported', ['mr'], 'hi-Latn'],
  ] as const)(
    'chooses the page’s language from the browser’s preferences and the share link: %s',
    (_, languages, expected) => {
      expect(opened(link, { languages }).state().language).toBe(expected);
    },
  );

  test('uses the recipient’s saved language rather than the link’s or the browser’s', () => {
    const saved = new Map([['cap-local', JSON.stringify({ language: 'en' })]]);
    expect(opened(link, { languages: ['hi'], saved }).state().language).toBe('en');
  });

  test('uses the link’s language when the app is embedded in another page', () => {
    const saved = new Map([['cap-local', JSON.stringify({ language: 'en' })]]);
    const options = { languages: ['en'], embedded: true };
    expect(opened(link, options).state().language).toBe('hi-Latn');
    expect(opened(link, { ...options, saved }).state().language).toBe('hi-Latn');
  });

  test('marks the run as received from someone else, and clears the mark when the user returns to their own run', () => {
    const harness = openAppHarness();
    harness.app.actions.skipOpening();
    harness.frames(30);
    harness.app.save();
    const own = harness.address.fragment;
    harness.app.actions.openLink(fragmentOf(link));
    expect(harness.state().sharedRun).toMatchObject({ seed: paid.seed });
    harness.app.actions.openLink(own);
    expect(harness.state().sharedRun).toBeNull();
  });

  test('offers to play the shared run from its start, and does not repeat the offer after a reload', () => {
    const harness = opened(link);
    harness.until((state) => state.seekStatus === null && state.summary.time === 2 * SECOND);
    harness.frames(30);
    expect(harness.state()).toMatchObject({ playing: false, sharedRun: { seed: paid.seed } });
    harness.app.actions.dismissSharedBanner(true);
    expect(harness.state()).toMatchObject({ playing: true, sharedRun: null });
    // Playback starts 0.5 s before the first intervention.
    expect(harness.state().playhead).toBeLessThan(1_200_001);
    harness.until(({ summary }) => summary.phones[0]?.lastOperation?.outcome === 'ok');
    harness.app.stop();
    const reloaded = openAppHarness({ saved: harness.saved, ...harness.address });
    expect(reloaded.state().sharedRun).toBeFalsy();
  });

  test('shows the link’s title and pauses at the time stored in the link', () => {
    const harness = opened({ run: paid, playhead: 2 * SECOND, title: 'Look at Worli' });
    harness.until((state) => state.seekStatus === null && state.summary.time === 2 * SECOND);
    harness.frames(30);
    expect(harness.state()).toMatchObject({
      title: 'Look at Worli',
      lock: 'none',
      playing: false,
      playhead: 2 * SECOND,
    });
  });

  test('a share link set to autoplay starts playing from the shared playback position', () => {
    const sender = opened({ run: paid, playhead: 2 * SECOND });
    sender.until((state) => state.summary.time === 2 * SECOND);
    sender.frames(30);
    const link = linkOf(sender, { startsPlaying: true });
    expect(link.prefixHash).not.toBeNull();
    const harness = opened(link);
    harness.until((state) => state.playing);
    expect(harness.state().summary.time).toBe(2 * SECOND);
    harness.until((state) => state.playhead > 2 * SECOND);
    harness.app.actions.play(false);
    harness.frames(30);
    expect(harness.state().notice).toBeNull();
  });

  test('restores its timeline branches and produces the same link when shared again', () => {
    const sender = cutOff();
    sender.app.actions.setMode('ap');
    sender.until((state) => state.mode === 'ap' && state.branches.length === 1);
    const [left] = sender.state().branches;
    sender.app.actions.requestTimeline({ kind: 'name', branch: left!.id, name: 'If it refused' });
    sender.until((state) => !state.rewinding && state.summary.time === state.playhead);
    sender.frames(30);
    const { fragment, omittedBranchCount } = sender.app.actions.link({});
    expect(omittedBranchCount).toBe(0);

    const harness = openAppHarness({ fragment });
    harness.until((state) => state.seekStatus === null && state.branches.length === 1);
    harness.frames(30);
    expect(harness.state().branches).toEqual([{ ...left, id: 1, name: 'If it refused' }]);
    expect(harness.app.actions.link({}).fragment).toBe(fragment);
    harness.app.actions.requestTimeline({ kind: 'open', branch: 1 });
    harness.until((state) => state.mode === 'cp' && state.seekStatus === null);
    expect(harness.state().run).toEqual(left!.run);
  });

  test('restores the playback position, the timeline branch and the runs compared side by side', () => {
    const sender = cutOff();
    const { actions } = sender.app;
    actions.setMode('ap');
    sender.until((state) => state.mode === 'ap' && state.branches.length === 1);
    const [left] = sender.state().branches;
    actions.requestTimeline({ kind: 'open', branch: left!.id });
    sender.until((state) => state.mode === 'cp' && state.seekStatus === null);
    const { run } = sender.state();
    actions.compare([
      { run: { ...run, mode: 'ap' }, savedTunableSettings: [] },
      { run: { ...run, mode: 'tunable' }, savedTunableSettings: [] },
    ]);
    sender.until((state) => state.comparedRuns.length === 2);
    sender.frames(30);
    const { fragment } = actions.link({});
    const { playhead, comparedRuns } = sender.state();

    const harness = openAppHarness({ fragment });
    harness.until((state) => state.seekStatus === null && state.comparedRuns.length === 2);
    harness.frames(30);
    expect(harness.state()).toMatchObject({ run, playhead, comparedRuns });
    expect(harness.state().summary.prefixHash).toBe(sender.state().summary.prefixHash);
    expect(harness.state().notice).toBeNull();
    for (const [i, comparedRun] of harness.app.comparedApps().entries()) {
      const other = sender.app.comparedApps()[i]!;
      expect(comparedRun.store.getState().summary.prefixHash).toBe(
        other.store.getState().summary.prefixHash,
      );
    }
    expect(harness.app.actions.link({}).fragment).toBe(fragment);
  });

  test('a locked (read-only) link allows playback but refuses every change until it is unlocked', () => {
    const harness = opened({ run: paid, playhead: 2 * SECOND, lock: 'play' });
    const { actions } = harness.app;
    harness.until((state) => state.seekStatus === null && state.summary.time === 2 * SECOND);
    const { run } = harness.state();
    const attempts: readonly (() => void)[] = [
      () => actions.cut(ISLAND),
      () => actions.pay('asha', 100),
      () => actions.payStepByStep('asha', 100),
      () => actions.read('ravi'),
      () => actions.intervene({ kind: 'crash', host: 'bkc' }),
      () => actions.heal(ISLAND),
      actions.repairAll,
      () => actions.setMode('cp'),
      () => actions.changeSettings([{ path: 'services.main.read', value: 'ONE' }]),
      () => actions.setScenarioField('crowd.size', 12),
      actions.reseed,
      () =>
        actions.requestTimeline({
          kind: 'shift',
          intervention: run.interventions[0]!,
          timeShift: 1000,
        }),
      actions.undo,
      actions.redo,
    ];
    for (const attempt of attempts) {
      actions.dismissNotice();
      attempt();
      harness.frames(30);
      expect(harness.state().notice?.key).toBe('locked');
      expect(harness.state().run).toBe(run);
    }
    actions.play(true);
    harness.until((state) => state.playhead > 3 * SECOND);
    actions.restart();
    harness.until((state) => state.playhead < 2 * SECOND && state.seekStatus === null);
    expect(harness.state().run).toBe(run);

    actions.unlock();
    actions.cut(ISLAND);
    harness.until((state) => state.run.interventions.some(({ kind }) => kind === 'cut'));
  });

  test('a read-only share link lets the user switch the mode of a side-by-side run, but not edit any run’s settings', () => {
    const harness = opened({
      run: paid,
      playhead: 2 * SECOND,
      lock: 'play',
      comparedRuns: [{ ...paid, mode: 'cp' }],
    });
    const { actions } = harness.app;
    harness.until((state) => state.summary.time === 2 * SECOND && state.comparedRuns.length === 1);
    harness.frames(30);
    const [comparedRun] = harness.app.comparedApps();
    comparedRun!.actions.setMode('tunable');
    harness.frames(30);
    expect(harness.state()).toMatchObject({ notice: null, comparedRuns: [{ mode: 'tunable' }] });
    const { comparedRuns } = harness.state();
    for (const { actions: own } of [harness.app, comparedRun!]) {
      actions.dismissNotice();
      own.changeSettings([{ path: 'services.main.read', value: 'ONE' }], 'tunable');
      harness.frames(30);
      expect(harness.state()).toMatchObject({ notice: { key: 'locked' }, run: { mode: 'ap' } });
      expect(harness.state().comparedRuns).toBe(comparedRuns);
    }
    actions.unlock();
    comparedRun!.actions.changeSettings([{ path: 'services.main.read', value: 'ONE' }], 'tunable');
    harness.frames(30);
    expect(harness.state().comparedRuns[0]?.settings).toHaveLength(1);
  });

  test('seeking or changing mode while the run loads does not trigger a false warning that the replay differs', () => {
    const sender = cutOff();
    const { fragment } = sender.app.actions.link({});
    const ways: readonly ((actions: AppHarness['app']['actions']) => void)[] = [
      (actions) => actions.seekAndPause(3 * SECOND),
      (actions) => actions.setMode('ap'),
    ];
    for (const change of ways) {
      // Slows the worker so that the seek takes many frames.
      const harness = openAppHarness({ fragment, lookMs: 2 });
      harness.frame();
      harness.frame();
      expect(harness.state().seekStatus).not.toBeNull();
      change(harness.app.actions);
      harness.until(
        ({ seekStatus, summary, playhead }) => !seekStatus && summary.time === playhead,
      );
      harness.frames(30);
      expect(harness.state().notice).toBeNull();
    }
  });

  test('the shared run’s title and read-only lock survive a reload, until another scenario is opened', () => {
    const before = opened({ run: paid, playhead: 2 * SECOND, title: 'Look', lock: 'play' });
    before.until((state) => state.summary.time === 2 * SECOND);
    before.app.stop();
    const harness = openAppHarness({ fragment: before.address.fragment, saved: before.saved });
    harness.until((state) => state.summary.time === 2 * SECOND);
    expect(harness.state()).toMatchObject({ title: 'Look', lock: 'play' });
    harness.app.actions.openScenario('mumbai');
    expect(harness.state()).toMatchObject({ title: null, lock: 'none' });
  });
});

test('a share link restores the service and key that its sender was viewing', () => {
  const run = { scenario: 'merging', settings: [], seed: 7, interventions: [], engineRevision: 1 };
  const seats = { service: 'seats', key: 'seats' };
  const sender = opened({ run, playhead: SECOND });
  sender.frames(30);
  expect(linkOf(sender).shown).toBeNull();
  sender.app.actions.setFocus(seats);
  sender.frames(30);
  const link = linkOf(sender);
  expect(link.shown).toEqual(seats);
  const reader = opened(link);
  reader.until(({ summary }) => summary.time === SECOND);
  reader.frames(30);
  expect(reader.state().scenario.shown).toEqual(seats);
  expect(reader.state().summary.phones.map(({ client }) => client)).toContain('imran');
  reader.app.actions.openLink(fragmentOf({ run, playhead: 2 * SECOND }));
  reader.until(({ summary }) => summary.time === 2 * SECOND);
  reader.frames(30);
  expect(reader.state().summary.phones.map(({ client }) => client)).toContain('sunita');
});
