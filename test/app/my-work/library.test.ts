import { expect, onTestFinished, test } from 'vitest';
import { KPI_TARGET_PRESETS } from '../../../src/tools/model.ts';
import { draftText } from '../../../src/app/my-work/draft.ts';
import { threeCityDraft } from '../../../src/playground/editor/draft/draft.ts';
import { editorOf } from '../../../src/playground/editor/state/editing.ts';
import {
  createDecisionDraft,
  serializeDecisionFile,
} from '../../../src/tools/test-layout/round-trips/state/decision-draft.ts';
import { getDecisionStorage } from '../../../src/tools/test-layout/round-trips/state/decision-storage.ts';
import { getOperateController } from '../../../src/tools/test-layout/open-run/state.ts';
import { NO_STORAGE } from '../../../src/app/persistence/saved.ts';
import type { WorkLibrary } from '../../../src/app/state/work.ts';
import { createWorkLibrary } from '../../../src/app/my-work/library.ts';
import { importLegacyDrafts } from '../../../src/app/my-work/released-drafts.ts';
import { parseTargetsFile } from '../../../src/tools/test-layout/open-run/targets.ts';
import { released } from '../../released/fixture.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import { fakeStorage } from '../../ports/storage.ts';

const content = (text: string) => ({ kind: 'topology', title: text, text }) as const;
const titles = (work: WorkLibrary) =>
  work
    .list()
    .map(({ title }) => title)
    .toSorted();

function twoTabs(entries = new Map<string, string>()) {
  const quota = { isFull: false };
  const storage = Object.assign(fakeStorage(entries), {
    setItem(key: string, value: string) {
      if (quota.isFull && value !== '') throw new DOMException('full', 'QuotaExceededError');
      entries.set(key, value);
    },
  });
  return { quota, storage, one: createWorkLibrary(storage), other: createWorkLibrary(storage) };
}

function openTab(saved = new Map<string, string>()) {
  const harness = openAppHarness({ saved });
  onTestFinished(harness.app.stop);
  harness.app.actions.skipOpening();
  return harness;
}

test('two tabs that edit one item make one copy, and a rename makes none', () => {
  const { one, other } = twoTabs();
  const item = one.add(content('first'));
  const mine = one.open(item);
  const theirs = other.open(item);
  other.rename(item.id, 'Pune');
  for (const round of [1, 2]) {
    mine.save(content(`mine ${round}`));
    theirs.save(content(`theirs ${round}`));
  }
  expect(titles(one)).toEqual(['mine 2', 'theirs 2']);
  expect(one.status.getState().alerts).toEqual([]);
  expect(other.status.getState().alerts).toMatchObject([
    { kind: 'conflict', item: { name: 'Pune', isCopy: true } },
  ]);
});

test('a refused save is retried after a deletion, and spares what another tab saved meanwhile', () => {
  const { one, other, quota } = twoTabs();
  const item = one.add(content('first'));
  const old = one.add(content('old'));
  quota.isFull = true;
  one.open(item).save(content('mine'));
  expect(one.status.getState().unsavedItems).toMatchObject([{ text: 'mine' }]);
  expect(titles(other)).toEqual(['first', 'old']);
  quota.isFull = false;
  other.open(item).save(content('theirs'));
  one.remove(old.id);
  expect(titles(other)).toEqual(['mine', 'theirs']);
  expect(one.status.getState().unsavedItems).toEqual([]);
});

test('blocked storage reports work as unsaved, and damaged entries are listed after the others, with all their text', () => {
  const blocked = createWorkLibrary(NO_STORAGE);
  blocked.add(content('mine'));
  expect(blocked.status.getState().unsavedItems).toHaveLength(1);
  const { one } = twoTabs(
    new Map(['{', 'null', '{"kind":"demo"}'].map((text, at) => [`cap-local-work-${at}`, text])),
  );
  one.add(content('mine'));
  expect(one.list()).toMatchObject([
    { title: 'mine' },
    ...['{', 'null', '{"kind":"demo"}'].map((text) => ({ kind: 'damaged', text })),
  ]);
});

test('released drafts stay until they have been moved, and do not return once deleted', () => {
  const { one, other, quota, storage } = twoTabs(
    new Map(Object.entries(JSON.parse(released('storage.json')))),
  );
  quota.isFull = true;
  importLegacyDrafts(one, storage);
  expect(one.list()).toHaveLength(2);
  quota.isFull = false;
  importLegacyDrafts(other, storage);
  expect(titles(other)).toEqual(['Who can pay? कौन?', 'mumbai']);
  for (const { id } of other.list()) other.remove(id);
  importLegacyDrafts(other, storage);
  expect(other.list()).toEqual([]);
});

test('a template starts a new topology, and undoing it returns to the earlier one', () => {
  const { app } = openTab();
  const editor = editorOf(app);
  const call = (name: string) => editor.edit(null, (draft) => ({ ...draft, name }));
  call('first');
  editor.replace(threeCityDraft());
  expect(titles(app.work)).toEqual(['first']);
  editor.markAsRun();
  editor.undo();
  call('second');
  expect(titles(app.work)).toEqual(['second', 'three-cities']);
  editor.undo();
  expect(titles(app.work)).toEqual(['first', 'three-cities']);
});

test('editing, running and editing again changes one item', () => {
  const { app, until } = openTab();
  editorOf(app).replace(threeCityDraft());
  editorOf(app).markAsRun();
  app.actions.openFile(draftText(threeCityDraft()));
  until(({ scenario, seekStatus }) => scenario.name === 'three-cities' && seekStatus === null);
  app.actions.cut(['mumbai-delhi']);
  until(({ run }) => run.interventions.length === 1);
  editorOf(app).edit(null, (draft) => ({ ...draft, name: 'cut' }));
  expect(app.work.list().filter(({ kind }) => kind !== 'run')).toMatchObject([{ title: 'cut' }]);
});

test('the sites that a pasted table replaces are not offered as removed', () => {
  const draft = createDecisionDraft();
  const { removals } = getDecisionStorage(openTab().app, draft);
  draft.read('Oslo,Riga,20');
  draft.read('Oslo,Rome,40\nOslo,Bern,30\nRome,Bern,20');
  expect(removals.getState().all).toEqual([]);
  draft.removeSite(0);
  expect(removals.getState().all).toMatchObject([{ id: 'Oslo' }]);
});

test('removed sites come back with their round trips, and a file does not overwrite the decision', () => {
  const { app } = openTab();
  const draft = createDecisionDraft();
  const { removals, bringBack } = getDecisionStorage(app, draft);
  draft.setRoundTrip(0, 1, 77);
  const { file } = draft.store.getState();
  draft.removeSite(0);
  draft.removeSite(0);
  for (const site of removals.getState().all) bringBack(site);
  expect(draft.store.getState().file).toEqual(file);
  draft.read(serializeDecisionFile({ ...file, allPairs: true }));
  draft.setRoundTrip(0, 1, 88);
  expect(new Set(app.work.list().map(({ text }) => JSON.parse(text).roundTripsMs[0][1]))).toEqual(
    new Set([77, 88]),
  );
});

test('a table, even typed key by key, makes one new decision and spares the last one', () => {
  const { app } = openTab();
  const draft = createDecisionDraft();
  getDecisionStorage(app, draft);
  draft.setRoundTrip(0, 1, 77);
  const [last] = app.work.list();
  for (const ms of [5, 54]) draft.read(`Source,Pune,Singapore\nPune,,52\nSingapore,${ms},\n`);
  draft.setRoundTrip(0, 1, 60);
  expect(app.work.list()).toContainEqual(last);
  expect(titles(app.work)).toEqual([last!.title, 'Pune, Singapore']);
});

test('choosing presets spares the user’s own targets', () => {
  const { app } = openTab();
  const { store } = getOperateController(app);
  store.setState({ targets: { ...KPI_TARGET_PRESETS.fintech, availability: 0.97 } });
  const [own] = app.work.list();
  for (const targets of Object.values(KPI_TARGET_PRESETS)) store.setState({ targets });
  expect(app.work.list()).toContainEqual(own);
  expect(app.work.list()).toHaveLength(2);
});

test.each([{ availability: 99 }, { availability: '1' }, { lostWrites: -1 }, { uptime: 1 }, null])(
  'targets %j are refused',
  (targets) => {
    expect(parseTargetsFile(JSON.stringify({ targets, thresholds: {} }))).toBeNull();
  },
);
