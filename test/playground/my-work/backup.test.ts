import { expect, test } from 'vitest';
import { createWorkLibrary } from '../../../src/app/my-work/library.ts';
import { NO_STORAGE } from '../../../src/app/persistence/saved.ts';
import { backupText, isBackup, restoreBackup } from '../../../src/playground/my-work/backup.ts';
import { fakeStorage } from '../../ports/storage.ts';

const emptyLibrary = () => createWorkLibrary(fakeStorage());

const appOf = (work: ReturnType<typeof emptyLibrary>) => ({ work, storage: NO_STORAGE });

function filledLibrary() {
  const work = emptyLibrary();
  for (const title of ['One', 'दो']) work.add({ kind: 'protocol', title, text: `// ${title}` });
  return work;
}

test.each([
  ['a byte order mark', (text: string) => `\uFEFF${text}`],
  ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
  ['UTF-16', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
])('a backup saved again with %s restores the same items', async (_, saveAgain) => {
  const from = filledLibrary();
  const to = emptyLibrary();
  const file = new Blob([saveAgain(backupText(appOf(from)))]);
  expect(await isBackup(file)).toBe(true);
  expect(await restoreBackup(appOf(to), file)).toEqual({ added: 2, known: 0, damaged: [] });
  expect(to.list()).toEqual(from.list());
});

test('a backup never replaces an item that was edited since, and comes back as a copy', async () => {
  const work = filledLibrary();
  const file = new Blob([backupText(appOf(work))]);
  const item = work.list().find(({ title }) => title === 'One')!;
  work.open(item).save({ kind: 'protocol', title: 'One', text: '// edited' });
  expect(await restoreBackup(appOf(work), file)).toEqual({ added: 1, known: 1, damaged: [] });
  const versions = work.list().filter(({ title }) => title === 'One');
  expect(Object.fromEntries(versions.map(({ text, isCopy }) => [text, isCopy]))).toEqual({
    '// edited': false,
    '// One': true,
  });
});

test('an import notifies the list once, however many items it has', async () => {
  const work = emptyLibrary();
  const listedCounts = [];
  work.status.subscribe(() => listedCounts.push(work.list().length));
  await restoreBackup(appOf(work), new Blob([backupText(appOf(filledLibrary()))]));
  expect(listedCounts).toEqual([2]);
});

test('damaged items are named by their position, and the others are restored', async () => {
  const items = [null, ...filledLibrary().list(), { kind: 'protocol', text: 7 }];
  const file = new Blob([JSON.stringify({ kind: 'my-work', version: 1, items })]);
  expect(await restoreBackup(appOf(emptyLibrary()), file)).toEqual({
    added: 2,
    known: 0,
    damaged: [1, 4],
  });
});

test('a backup that is cut short or newer is refused, and adds nothing', async () => {
  const work = emptyLibrary();
  const text = backupText(appOf(filledLibrary()));
  for (const damaged of [text.slice(0, -20), text.replace('"version": 1', '"version": 2')])
    expect(await restoreBackup(appOf(work), new Blob([damaged]))).toBeNull();
  expect(work.list()).toEqual([]);
});
