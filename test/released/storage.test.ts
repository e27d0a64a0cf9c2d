import { expect, onTestFinished, test } from 'vitest';
import { LESSONS } from '../../src/course/content/lessons/index.ts';
import { openPastedLink, loadItemOpeners } from '../../src/playground/my-work/open.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { editorOf } from '../../src/playground/editor/state/editing.ts';
import { decisionDraft } from '../../src/tools/test-layout/round-trips/state/draft.ts';
import { parseLegacyDraft } from '../../src/course/record/released-draft.ts';
import { LessonCompletionTracker } from '../../src/course/lesson/finished.ts';
import { isWeakenedCp } from '../../src/app/run/main-service.ts';
import { decodeStoredRun, storedRunOfItem } from '../../src/app/saved-runs/stored-run.ts';
import { isShown, openAppHarness } from '../app/app-harness.ts';
import { migrateRun, migrateScenario } from '../../src/engine/migrations/index.ts';
import { ENGINE_REVISION } from '../../src/engine/internal.ts';
import { released, withNewNames } from './fixture.ts';

const forms = await loadItemOpeners();

/** Opens the app in a browser whose local storage holds the entries of the file. */
function returnTo(file: string) {
  const entries: Record<string, string> = JSON.parse(released(file));
  const stored = (key: string) => JSON.parse(entries[key]!);
  const saved = new Map(Object.entries(entries));
  const harness = openAppHarness({ saved, traffic: true });
  onTestFinished(harness.app.stop);
  harness.until((state) => isShown(state) && state.playhead === stored('cap-local').playhead);
  const storage = { getItem: (key: string) => saved.get(key) ?? null, setItem: () => undefined };
  return { app: harness.app, state: harness.state(), stored, storage };
}

test('released preferences and the last run come back, with the traffic and the hash that the run had', () => {
  const { state, stored } = returnTo('storage.json');
  expect(state).toMatchObject({ theme: 'dark', sound: true, showOtherMode: false });
  expect(state.run).toMatchObject({
    scenario: 'mumbai',
    settings: [{ path: 'crowd.size', value: 12 }],
    interventions: [{ kind: 'cut' }, { kind: 'invoke', client: 'ravi' }],
  });
  expect(decodeLink(stored('cap-local').fragment)).toMatchObject({
    value: { prefixHash: state.summary.prefixHash },
  });
});

test('saving a preference keeps the other released fields', () => {
  const { app, stored, storage } = returnTo('storage.json');
  app.actions.setTheme('light');
  expect(JSON.parse(storage.getItem('cap-local')!)).toMatchObject({
    theme: 'light',
    used: stored('cap-local').used,
  });
});

test('a released link to a decision opens when it is pasted into My work', () => {
  const { app } = returnTo('storage.json');
  openPastedLink(app, forms, `https://example.org/${released('decision.link').trim()}`);
  expect(app.store.getState().panel).toBe('decide');
  expect(decisionDraft.store.getState().file.sites).toMatchObject(
    JSON.parse(released('decision.json')).sites,
  );
});

test('released drafts of a topology and of a lesson come back whole, and a finished lesson stays finished', () => {
  const { app, state, stored, storage } = returnTo('storage.json');
  expect(editorOf(app).store.getState().draft).toMatchObject(
    migrateScenario(stored('cap-local-draft')),
  );
  const items = app.work.list().toSorted((a, b) => a.kind.localeCompare(b.kind));
  expect(items.map(({ kind }) => kind)).toEqual(['demo', 'run', 'topology']);
  const { draft, source } = parseLegacyDraft(items[0]!.text)!;
  const leavesOf = (data: unknown): unknown[] =>
    typeof data === 'object' && data ? Object.values(data).flatMap(leavesOf) : [data];
  expect(leavesOf(draft)).toEqual(
    leavesOf(withNewNames(JSON.stringify(stored('cap-local-lesson').draft))),
  );
  expect(source?.run.interventions).toEqual(state.run.interventions);
  const finished = new LessonCompletionTracker(storage);
  expect(LESSONS.filter((lesson) => finished.has(lesson)).map(({ id }) => id)).toEqual(['pending']);
});

test('a released run that was too large for a link comes back whole', () => {
  const { state, stored } = returnTo('storage-large-run.json');
  const { engineRevision: _, ...run } = migrateRun(stored('cap-local-run'));
  expect(state.run).toMatchObject(run);
});

/** What release 9bbed7905 stored while each of these was on screen. */
const LEFT_ON: Record<string, Record<string, string>> = JSON.parse(
  released('storage.json', '9bbed7905'),
);

function openPlainAddress(saved: Map<string, string>) {
  const harness = openAppHarness({ saved, traffic: true });
  harness.until(isShown);
  harness.app.stop();
  return harness.state();
}

test.each([
  ['lesson', { guided: { step: { lessonPlace: { source: 'pending', step: 1 } } } }],
  ['system', { run: { scenario: 'bank' } }],
])('a %s that a release saved as the user’s run opens once, as a visit', (name, shown) => {
  const saved = new Map(Object.entries(LEFT_ON[name]!));
  expect(openPlainAddress(saved)).toMatchObject({ ...shown, ownRunId: null });
  expect(openPlainAddress(saved)).toMatchObject({
    guided: null,
    run: { scenario: 'mumbai', interventions: [] },
  });
});

test('a question’s run that a release saved is not called plain CP, and restoring it loses no payment', () => {
  const saved = new Map(Object.entries(LEFT_ON['question']!));
  const { app, state, until } = openAppHarness({ saved });
  onTestFinished(app.stop);
  until(isShown);
  const { run } = state();
  expect([isWeakenedCp(state()), state().summary.wholeRun.anomalies > 0]).toEqual([true, true]);
  app.actions.restoreStandardCp();
  until(isShown);
  expect([isWeakenedCp(state()), state().summary.wholeRun.anomalies]).toEqual([false, 0]);
  expect(state().run.interventions).toEqual(
    run.interventions.filter(({ kind }) => kind !== 'takeover'),
  );
  app.actions.undo();
  expect(state().run).toEqual(run);
});

interface Left {
  readonly local: Record<string, string>;
  readonly session: Record<string, string>;
  readonly fragment: string;
  readonly ownRunId: number | null;
}
const LEFT: Record<string, Left> = JSON.parse(released('storage.json', '92705343b'));
const mapOf = (entries: Record<string, string>) => new Map(Object.entries(entries));

function runIn(json: string) {
  const link = decodeLink(JSON.parse(json).fragment);
  if (!link.ok) throw new Error(link.problem.kind);
  const asOfToday = (one) => ({ ...one, run: { ...one.run, engineRevision: ENGINE_REVISION } });
  return { ...asOfToday(link.value), branches: link.value.branches.map(asOfToday) };
}

function reopen(name: string, isReload: boolean) {
  const { local, session, fragment, ownRunId } = LEFT[name]!;
  const tab = isReload && { tab: mapOf(session), fragment, ownRunId };
  const harness = openAppHarness({ saved: mapOf(local), traffic: true, ...tab });
  onTestFinished(harness.app.stop);
  harness.until(isShown);
  harness.frames(5);
  return harness;
}

test.each([true, false])(
  'a released run, the run that it replaced and its named branch all come back (in the same tab: %s)',
  (isReload) => {
    const { local } = LEFT['replaced run and left lesson']!;
    const { app, state, until } = reopen('replaced run and left lesson', isReload);
    if (isReload) app.actions.openPlayground();
    else expect(state().notice?.parameters['fragment']).toBe(local['cap-local-left-lesson']);
    expect(state().run).toEqual(runIn(local['cap-local']!).run);
    app.actions.bringBackRun();
    until(isShown);
    const replaced = runIn(local['cap-local-replaced']!);
    expect(state()).toMatchObject({ run: replaced.run, branches: replaced.branches });
    expect(state().branches.map(({ name }) => name)).toContain('CP, दोनों ने दिया');
    expect(app.work.list()).toHaveLength(2);
  },
);

test('a released visit that was too large for a link comes back after a reload', () => {
  const { text, playhead } = JSON.parse(LEFT['large visit']!.session['cap-local-visit']!);
  const { engineRevision: _, ...run } = migrateRun(JSON.parse(text));
  expect(reopen('large visit', true).state()).toMatchObject({ run, playhead, ownRunId: null });
});

test.each([true, false])(
  'a released run with 1,001 interventions opens up to the limit, says so, and stays stored whole (in the same tab: %s)',
  (isReload) => {
    const { app, state } = reopen('1,001 interventions', isReload);
    expect(state().run.interventions).toHaveLength(1000);
    expect(state().notice?.key).toBe('cutShort');
    app.save();
    const whole = app.work
      .list()
      .find(({ text }) => text === LEFT['1,001 interventions']!.fragment);
    expect(decodeStoredRun(storedRunOfItem(whole!))?.isCutShort).toBe(true);
  },
);
