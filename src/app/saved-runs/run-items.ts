/** The runs among the items of My work. */
import { newItem } from '../my-work/library.ts';
import type { WorkAlert, WorkItem, WorkLibrary } from '../state/work.ts';
import { openStored, runOfItem } from './stored-run.ts';
import type { StoredRun } from './stored-run.ts';

/** How many earlier runs are kept, besides those that have a name or a named branch. */
export const EARLIER_RUNS_MAX = 10;

/** Newest first. */
export const runItems = (work: WorkLibrary): WorkItem[] =>
  work.list().filter(({ kind }) => kind === 'run');

export const itemOfRun = ({ text, ...place }: StoredRun): WorkItem =>
  newItem({ kind: 'run', title: '', text, place });

export function alertOf(work: WorkLibrary, kind: WorkAlert['kind'], items: readonly WorkItem[]) {
  if (items.length > 0)
    work.status.setState(({ alerts }) => ({
      alerts: [...alerts, ...items.map((item) => ({ kind, item }))],
    }));
}

/**
 * Makes `run` the newest item, in place of the one that holds `earlierText`. If another tab has changed that item, none
 * holds the text any more, and both versions stay. Returns true if it added an item.
 */
export function keepRun(work: WorkLibrary, run: StoredRun, earlierText?: string): boolean {
  const items = runItems(work);
  const earlier = items.find(({ text }) => text === earlierText);
  const item = itemOfRun(run);
  // The order must hold within a millisecond, and after the clock was set back.
  const savedAt = Math.max(item.savedAt, (items[0]?.savedAt ?? 0) + 1);
  work.restore({ ...item, ...(earlier && { id: earlier.id, name: earlier.name }), savedAt });
  return !earlier;
}

const hasNamedBranch = (item: WorkItem): boolean =>
  openStored(runOfItem(item))?.branches.some(({ name }) => name !== null) === true;

/** Removes the unnamed runs past the limit, and says so. Those with a text in `inUse` do not count. */
export function dropOldestRuns(work: WorkLibrary, inUse: readonly (string | undefined)[]): void {
  const earlier = runItems(work).filter(({ name, text }) => name === '' && !inUse.includes(text));
  const distinct = earlier.filter(
    (item) => item === earlier.find(({ text }) => text === item.text),
  );
  // Reading every run takes time, so that waits until one may have to go.
  const counted =
    distinct.length > EARLIER_RUNS_MAX ? distinct.filter((one) => !hasNamedBranch(one)) : [];
  const oldest = counted.slice(EARLIER_RUNS_MAX);
  for (const item of earlier)
    if (!distinct.includes(item) || oldest.includes(item)) work.remove(item.id);
  alertOf(work, 'oldestRun', oldest);
}
