import { describe, expect, onTestFinished, test } from 'vitest';
import { branchTree } from '../../src/app/run/branch-tree.ts';
import { LISTED_BRANCHES_MAX } from '../../src/app/saved-runs/branch-limit.ts';
import { EARLIER_RUNS_MAX } from '../../src/app/saved-runs/run-items.ts';
import { decodeStoredRun, storedRunOfItem } from '../../src/app/saved-runs/stored-run.ts';
import { LIMITS } from '../../src/engine/internal.ts';
import { openSystem } from '../../src/course/systems/story/open-system.ts';
import { ISLAND, ms, runOf } from '../engine/runs.ts';
import { released } from '../released/fixture.ts';
import { fragmentOf, isShown, openAppHarness } from './app-harness.ts';
import type { AppHarness, AppHarnessOptions } from './app-harness.ts';

type Actions = AppHarness['app']['actions'];

function open(options: AppHarnessOptions = { search: '?playground' }) {
  // On a clock that stands still, the worker would simulate five seconds ahead after every press.
  const harness = openAppHarness({ reducedMotion: true, lookMs: 2, ...options });
  onTestFinished(harness.app.stop);
  const press = (action: (actions: Actions) => void = () => undefined): void => {
    action(harness.app.actions);
    harness.app.actions.play(false);
    harness.frames(3, 0);
    harness.until(isShown);
    harness.app.save();
  };
  press();
  const tree = () => {
    const { run, playedUntil, branches } = harness.state();
    return branchTree(run, playedUntil, branches).toSorted((a, b) => a.number - b.number);
  };
  const reload = () => {
    harness.app.stop();
    return open({ saved: harness.saved, tab: harness.tab, ...harness.address });
  };
  const runs = () =>
    harness.app.work.list().map((item) => decodeStoredRun(storedRunOfItem(item))?.run);
  const alerts = () => harness.app.work.status.getState().alerts;
  return { ...harness, press, tree, reload, runs, alerts };
}
type Page = ReturnType<typeof open>;

function cutAt(page: Page, time: number): void {
  page.press((actions) => actions.seekAndPause(ms(time)));
  page.press((actions) => actions.cut(ISLAND));
}
const name = (page: Page, given: string) =>
  page.press((actions) => actions.requestTimeline({ kind: 'name', branch: null, name: given }));
const readAt = (value: string) => [{ path: 'services.main.read', value }];

describe('earlier runs', () => {
  test('a choice of mode or traffic alone is not listed, and a changed run is listed once', () => {
    const page = open();
    page.press((actions) => actions.setMode('ap'));
    page.press((actions) => actions.setTraffic('heavy'));
    expect(page.runs()).toEqual([]);
    cutAt(page, 1200);
    page.press((actions) => actions.pay('asha', 100));
    expect(page.runs()).toEqual([page.state().run]);
  });

  test('the last ten are kept besides those with a name or a named branch, and the page names the one that goes', () => {
    const page = open();
    const made = Array.from({ length: EARLIER_RUNS_MAX + 4 }, (_, i) => {
      page.press((actions) => actions.openScenario('mumbai'));
      cutAt(page, 1100 + i);
      if (i === 0) page.app.work.rename(page.app.work.list()[0]!.id, 'first');
      if (i === 1) name(page, 'second');
      return page.state().run;
    });
    expect(page.runs()).toEqual(made.toSpliced(2, 1).toReversed());
    expect(
      page.alerts().map(({ kind, item }) => [kind, decodeStoredRun(storedRunOfItem(item))?.run]),
    ).toEqual([['oldestRun', made[2]]]);
  });

  test('opening the oldest of ten drops none', () => {
    const page = open();
    for (let i = 0; i <= EARLIER_RUNS_MAX; i++) {
      page.press((actions) => actions.openScenario('mumbai'));
      cutAt(page, 1100 + i);
    }
    const oldest = page.runs().at(-1);
    page.press((actions) => actions.openRunItem(page.app.work.list().at(-1)!));
    expect([page.state().run, page.runs().length, page.alerts()]).toEqual([oldest, 11, []]);
  });

  test('playing in one tab leaves the other’s change as the run that the next visit opens, and a change keeps both', () => {
    const first = open();
    cutAt(first, 1200);
    const second = open({ saved: first.saved });
    second.press((actions) => actions.setMode('ap'));
    second.app.stop();
    first.press((actions) => actions.seekAndPause(ms(3000)));
    expect(open({ saved: new Map(first.saved) }).state().run).toEqual(second.state().run);
    first.press((actions) => actions.reseed());
    expect(first.runs()).toEqual([first.state().run, second.state().run]);
  });

  test('undoing back into a run as it once was keeps what the run has become since', () => {
    const page = open({ fragment: fragmentOf({ run: runOf({}), playhead: 0, title: 'Mine' }) });
    cutAt(page, 1200);
    const first = page.state().run;
    page.press((actions) => actions.openPlayground('india'));
    expect(page.state().notice).toMatchObject({ key: 'putAside', action: 'bring-back' });
    page.press((actions) => actions.bringBackRun());
    cutAt(page, 1100);
    name(page, 'later');
    for (let i = 0; i < 3; i++) page.press((actions) => actions.undo());
    expect(page.state()).toMatchObject({ run: first, title: 'Mine' });
    const kept = page.app.work.list().map((item) => decodeStoredRun(storedRunOfItem(item))!);
    expect(kept.flatMap(({ branches }) => branches.map(({ name }) => name))).toContain('later');
  });

  test('naming a branch of a received link keeps it', () => {
    const page = open({ fragment: fragmentOf({ run: runOf({}), playhead: ms(1200) }) });
    name(page, 'theirs');
    expect(open({ saved: page.saved }).tree()).toMatchObject([{ name: 'theirs' }]);
  });

  test('with storage full, a reload keeps a change to a released run, and still reports it as unsaved', () => {
    const { local, session } = JSON.parse(released('storage.json', '92705343b'))[
      'replaced run and left lesson'
    ];
    const [saved, tab] = [local, session].map(
      (entries) => new Map<string, string>(Object.entries(entries)),
    );
    saved!.set = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
    const page = open({ saved, tab });
    page.press((actions) => actions.pay('meera', 100));
    const next = page.reload();
    const unsaved = next.app.work.status.getState().unsavedItems;
    expect(next.state().run).toEqual(page.state().run);
    expect(unsaved.map((item) => decodeStoredRun(storedRunOfItem(item))?.run)).toContainEqual(
      page.state().run,
    );
  });

  test('a system that the user has changed is listed, and opens as a visit', () => {
    const page = open();
    page.press(() => openSystem(page.app, 'bank'));
    expect(page.runs()).toEqual([]);
    page.press((actions) => actions.cut([page.state().scenario.fibres[0]!.id]));
    const next = open({ saved: page.saved });
    next.press((actions) => actions.openRunItem(next.app.work.list()[0]!));
    expect(next.state()).toMatchObject({ run: page.state().run, ownRunId: null });
  });
});

describe('damage', () => {
  test.each([
    ['is not JSON', (text: string) => text.slice(0, -9)],
    ['has a broken link', (text: string) => text.replaceAll(/"1\.\w/g, '"1.!')],
  ])('a stored run that %s is kept in My work, and reported once', (_, damage) => {
    const page = open();
    cutAt(page, 1200);
    page.app.stop();
    const damaged = damage(page.saved.get('cap-local-own-run')!);
    page.saved.set('cap-local-own-run', damaged);
    const next = open({ saved: page.saved });
    const [{ kind, item }] = next.alerts();
    expect([kind, damaged.includes(item.text)]).toEqual(['damaged', true]);
    const later = next.reload();
    expect(later.alerts()).toEqual([]);
    expect(later.app.work.list()).toContainEqual(item);
  });

  test('a damaged item is reported once', () => {
    const page = open({
      search: '?playground',
      saved: new Map([['cap-local-work-7', '{"kind":"de']]),
    });
    expect(page.alerts()).toMatchObject([{ kind: 'damaged', item: { text: '{"kind":"de' } }]);
    expect(page.reload().alerts()).toEqual([]);
  });
});

describe('branches', () => {
  test('trying settings and seeds in a row, and undoing them, leaves one other branch', () => {
    const page = open();
    cutAt(page, 1200);
    for (const level of ['ONE', 'ALL', 'QUORUM'])
      page.press((actions) => actions.changeSettings(readAt(level), 'tunable'));
    page.press((actions) => actions.reseed());
    page.press((actions) => actions.undo());
    expect(page.tree().map(({ run }) => run.mode)).toEqual([undefined, 'tunable']);
  });

  test('each keeps its number and name through a reload, the one on screen too', () => {
    const page = open();
    for (let i = 0; i < 20; i++) cutAt(page, 1500 - i);
    page.press((actions) =>
      actions.requestTimeline({ kind: 'open', branch: page.tree()[2]!.branchIds[0]! }),
    );
    name(page, 'third');
    const listed = ({ tree }: Page) =>
      tree().map(({ number, name, run, onScreen }) => ({ number, name, run, onScreen }));
    expect(listed(page)[2]).toMatchObject({ number: 3, name: 'third', onScreen: true });
    expect(listed(page.reload())).toEqual(listed(page));
  });

  test('past the limit the oldest unnamed one goes, the page names it, and the others keep their numbers', () => {
    const page = open();
    const made = Array.from({ length: LISTED_BRANCHES_MAX + 1 }, (_, i) => {
      cutAt(page, 1500 - i);
      if (i === 0) name(page, 'first');
      return { number: i + 1, run: page.state().run };
    });
    expect(page.tree()).toMatchObject(made.toSpliced(1, 1));
    expect(
      page.alerts().map(({ kind, item }) => [kind, decodeStoredRun(storedRunOfItem(item))?.run]),
    ).toEqual([['oldestBranch', made[1]!.run]]);
  });
});

test('a reload under another mode keeps the levels that were chosen under Tunable', () => {
  const page = open();
  page.press((actions) => actions.changeSettings(readAt('ALL'), 'tunable'));
  page.press((actions) => actions.setMode('ap'));
  const next = page.reload();
  next.press((actions) => actions.setMode('tunable'));
  expect(next.state().run.settings).toContainEqual(readAt('ALL')[0]);
});

test('an action that no link could hold is refused, and leaves the run as it was', () => {
  const page = open();
  page.press((actions) => actions.pay('asha', 2 ** 53));
  expect(page.state()).toMatchObject({
    notice: { key: 'outOfLimits' },
    run: { interventions: [] },
  });
  const interventions = Array.from({ length: LIMITS.interventions - 1 }, (_, i) => ({
    kind: i % 2 === 0 ? 'cut' : 'heal',
    at: ms(1100) + i,
    fibres: ['harbour'],
  }));
  page.press((actions) => actions.openFile(JSON.stringify({ ...runOf({}), interventions })));
  for (const act of [
    (actions: Actions) => actions.cut(['airoli']),
    (actions: Actions) => actions.repairAll(),
  ]) {
    page.press(act);
    expect(page.state().run.interventions).toHaveLength(LIMITS.interventions);
  }
  expect(page.state().notice?.key).toBe('too-many');
});

test('a run that was left in its past keeps its length, after a reload and from My work', () => {
  const page = open();
  cutAt(page, 5000);
  page.press((actions) => actions.seekAndPause(ms(9000)));
  page.press((actions) => actions.seekAndPause(ms(2000)));
  const moments = { playhead: ms(2000), playedUntil: ms(9000) };
  const reloaded = page.reload();
  expect(reloaded.state()).toMatchObject(moments);
  const [item] = reloaded.app.work.list();
  // A run that is too large for an address has only its stored moments.
  expect(decodeStoredRun({ ...storedRunOfItem(item!), fragment: '' })).toMatchObject(moments);
  const elsewhere = open({ search: '?india' });
  elsewhere.press((actions) => actions.openRunItem(item!));
  expect(elsewhere.state()).toMatchObject(moments);
});

test('the choice to show the writes survives a reload', () => {
  const page = open();
  expect(page.state().showWrites).toBe(false);
  page.press((actions) => actions.setShowWrites(true));
  expect(page.reload().state().showWrites).toBe(true);
});
