/** The local storage of a browser in which release `1b45c7b0a` saved one item of each kind. */
import { expect, onTestFinished, test } from 'vitest';
import { unfinishedDraft } from '../../src/app/my-work/draft.ts';
import type { WorkItem, WorkKind } from '../../src/app/state/work.ts';
import { readDraft } from '../../src/features/code/draft.ts';
import { formOf, loadForms } from '../../src/features/my-work/open.ts';
import { readTargets } from '../../src/features/operate/targets.ts';
import { readDemo } from '../../src/features/record/demo-file.ts';
import { readTask } from '../../src/formats/homework/task.ts';
import { readDecisionFile } from '../../src/formats/scenario/decision-file.ts';
import { openAppHarness } from '../app/app-harness.ts';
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

const forms = await loadForms();

test.each(ITEMS)('a released $kind is listed as it was stored, and opens in its form', (item) => {
  const { app } = openAppHarness({ saved: new Map(ENTRIES) });
  onTestFinished(app.stop);
  expect(app.work.list()).toHaveLength(7);
  expect(app.work.list()).toContainEqual(item);
  expect(formOf(forms, item.kind)!.open(app, item)).toBeNull();
});

test.each([
  ['topology', unfinishedDraft],
  ['system', unfinishedDraft],
  ['targets', readTargets],
  ['demo', readDemo],
  ['protocol', readDraft],
] as const)('a released %s is read with every field', (kind, read) => {
  expect(read(textOf(kind))).toMatchObject(contentOf(kind));
});

test('a released decision is read with every field', () => {
  expect(readDecisionFile(textOf('decision'))).toMatchObject({
    value: { ...contentOf('decision'), deadline: 1_000_000 },
  });
});

test('a released task is the one that its link gave the students', () => {
  const stored = readTask(textOf('task'));
  expect(stored.ok).toBe(true);
  expect(stored).toEqual(readTask(released('task.link', '1b45c7b0a')));
});
