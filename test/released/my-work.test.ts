// @everyday
/** One item of each kind, as release `1b45c7b0a` stored it and as `3ac960a0f` exported it. */
import { expect, onTestFinished, test } from 'vitest';
import { parseDraft } from '../../src/app/my-work/draft.ts';
import type { WorkItem, WorkKind } from '../../src/app/state/work.ts';
import { parseProtocolDraft } from '../../src/tools/code/protocol-draft.ts';
import { backupText, isBackup, restoreBackup } from '../../src/playground/my-work/backup.ts';
import { openerForKind, loadItemOpeners } from '../../src/playground/my-work/open.ts';
import { parseTargetsFile } from '../../src/tools/test-layout/open-run/targets.ts';
import { parseDemoFile } from '../../src/course/record/demo-file.ts';
import { readTask } from '../../src/course/homework/formats/task.ts';
import { readDecisionFile } from '../../src/tools/test-layout/formats/decision-file.ts';
import { openAppHarness } from '../app/app-harness.ts';
import {
  migrateDecision,
  migrateDemo,
  migrateScenario,
} from '../../src/engine/migrations/index.ts';
import { released } from './fixture.ts';

const ENTRIES = Object.entries<string>(JSON.parse(released('storage.json', '1b45c7b0a')));
const ITEMS = ENTRIES.flatMap(([key, json]): WorkItem[] =>
  key.startsWith('cap-local-work-') ? [JSON.parse(json)] : [],
);
const textOf = (kind: WorkKind): string => ITEMS.find((item) => item.kind === kind)!.text;

/** The stored fields, without the two that only name the format. */
function contentOf(kind: WorkKind) {
  const { version: _version, kind: _kind, ...content } = JSON.parse(textOf(kind));
  return content;
}

const forms = await loadItemOpeners();

test.each(ITEMS)('a released $kind is listed as it was stored, and opens in its form', (item) => {
  const { app } = openAppHarness({ saved: new Map(ENTRIES) });
  onTestFinished(app.stop);
  expect(app.work.list().filter(({ kind }) => kind !== 'run')).toHaveLength(7);
  expect(app.work.list()).toContainEqual(item);
  expect(openerForKind(forms, item.kind)!.open(app, item)).toBeNull();
});

test.each([
  ['topology', parseDraft, migrateScenario],
  ['system', parseDraft, migrateScenario],
  ['targets', parseTargetsFile, Object],
  ['demo', parseDemoFile, migrateDemo],
  ['protocol', parseProtocolDraft, Object],
] as const)('a released %s is read with every field', (kind, read, migrated) => {
  expect(read(textOf(kind))).toMatchObject(migrated(contentOf(kind)));
});

test('a released decision is read with every field', () => {
  expect(readDecisionFile(textOf('decision'))).toMatchObject({
    value: { ...migrateDecision(contentOf('decision')), deadline: 1_000_000 },
  });
});

test('a released task is the one that its link gave the students', () => {
  const stored = readTask(textOf('task'));
  expect(stored.ok).toBe(true);
  expect(stored).toEqual(readTask(released('task.link', '1b45c7b0a')));
});

test('a released file of all work is restored whole, its items open, and it is exported again with every field', async () => {
  const text = released('my-work.json', '3ac960a0f');
  const { app } = openAppHarness();
  onTestFinished(app.stop);
  const file = new Blob([text]);
  expect(await isBackup(file)).toBe(true);
  expect(await restoreBackup(app, file)).toMatchObject({ added: 8, damaged: [] });
  expect(JSON.parse(backupText(app))).toMatchObject(JSON.parse(text));
  const items = app.work.list();
  expect(parseProtocolDraft(items[0]!.text)).toMatchObject({
    challenge: 'raft-election',
    isFinished: true,
  });
  for (const item of items) expect(openerForKind(forms, item.kind)!.open(app, item)).toBeNull();
});
