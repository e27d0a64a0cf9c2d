/** All of My work, and what the course and Practice remember, as one file. */
import { newId, orNull, wholeItem } from '../../app/my-work/library.ts';
import type { App } from '../../app/state/app.ts';
import type { WorkItem } from '../../app/state/work.ts';
import { decoded } from '../../formats/scenario/decode.ts';
import { PROGRESS_RECORDS } from '../../entries/progress.ts';

const KIND = 'my-work';
/** Browsers store about 5 million characters for a site, and one takes up to three bytes. */
const BACKUP_BYTES_MAX = 20_000_000;

type Stores = Pick<App, 'work' | 'storage'>;

export const itemsText = (items: readonly WorkItem[], progress = {}): string =>
  JSON.stringify({ kind: KIND, version: 1, items, ...progress }, null, 2);

export const backupText = ({ work, storage }: Stores): string =>
  itemsText(
    work.list(),
    Object.fromEntries(PROGRESS_RECORDS.map(({ field, read }) => [field, read(storage)])),
  );

/** Looks only at the start, so that any other file goes on to its own reader unread. */
export async function isBackup(file: Blob): Promise<boolean> {
  const start = await decoded(new Uint8Array(await file.slice(0, 400).arrayBuffer()));
  return new RegExp(`"kind"\\s*:\\s*"${KIND}"`).test(start);
}

export interface Restored {
  readonly added: number;
  /** Items that were in the list already. */
  readonly known: number;
  /** The places of damaged items in the file, from 1. */
  readonly damaged: readonly number[];
}

/** Adds those that are not in the list, an older or newer version as a copy. Returns how many it added. */
function merge(work: Stores['work'], items: readonly WorkItem[]): number {
  const keyOf = ({ savedAt, text }: WorkItem) => `${savedAt} ${text}`;
  const listed = work.list();
  const known = new Set(listed.map(keyOf));
  const ids = new Set(listed.map(({ id }) => id));
  const added = items.filter((item) => !known.has(keyOf(item)));
  for (const item of added) {
    work.restore(ids.has(item.id) ? { ...item, id: newId(), isCopy: true } : item);
    ids.add(item.id);
  }
  return added.length;
}

/** Adds the file's items to the list, and replaces none. Null if the file as a whole cannot be read. */
export async function restoreBackup(
  { work, storage }: Stores,
  file: Blob,
): Promise<Restored | null> {
  if (file.size > BACKUP_BYTES_MAX) return null;
  const text = await decoded(new Uint8Array(await file.arrayBuffer()));
  const backup = orNull(() => JSON.parse(text) as Record<string, unknown>);
  if (backup?.['version'] !== 1 || !Array.isArray(backup['items'])) return null;
  for (const record of PROGRESS_RECORDS) record.merge(storage, backup[record.field]);
  const items = backup['items'].map(wholeItem);
  const whole = items.filter((item) => item !== null);
  const added = merge(work, whole);
  const damaged = items.flatMap((item, at) => (item ? [] : at + 1));
  return { added, known: whole.length - added, damaged };
}
