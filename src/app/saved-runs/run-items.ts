/**
 * Stores runs as items of My work, the user's library on this device, and limits how many are kept.
 */
import { newWorkItem } from '../my-work/library.ts';
import type { WorkAlert, WorkItem, WorkLibrary } from '../state/work.ts';
import { decodeStoredRun, storedRunOfItem } from './stored-run.ts';
import type { StoredRun } from './stored-run.ts';

/**
 * The number of earlier runs that are kept. Runs that have a name or a named branch do not count,
 * and are always kept.
 */
export const EARLIER_RUNS_MAX = 10;

/** Returns the items of My work that are runs, newest first. */
export const savedRunItems = (work: WorkLibrary): WorkItem[] =>
  work.list().filter(({ kind }) => kind === 'run');

export const workItemOfRun = ({ text, ...place }: StoredRun): WorkItem =>
  newWorkItem({ kind: 'run', title: '', text, place });

/** Adds an alert of this kind for each of `items`. */
export function addWorkAlerts(
  work: WorkLibrary,
  kind: WorkAlert['kind'],
  items: readonly WorkItem[],
) {
  if (items.length > 0)
    work.status.setState(({ alerts }) => ({
      alerts: [...alerts, ...items.map((item) => ({ kind, item }))],
    }));
}

/**
 * Saves `run` as the newest item of My work. Returns true if a new item was added.
 *
 * `earlierText` is the run's text at its last save, and identifies the item to replace. If another
 * tab has since changed that item, nothing matches, so a new item is added and both versions
 * survive.
 */
export function saveRunItem(work: WorkLibrary, run: StoredRun, earlierText?: string): boolean {
  const items = savedRunItems(work);
  const earlier = items.find(({ text }) => text === earlierText);
  const item = workItemOfRun(run);
  // Make the timestamp later than that of every other run, even if two saves fall in the same
  // millisecond or the clock was set back.
  const savedAt = Math.max(item.savedAt, (items[0]?.savedAt ?? 0) + 1);
  work.restore([{ ...item, ...(earlier && { id: earlier.id, name: earlier.name }), savedAt }]);
  return !earlier;
}

const hasNamedBranch = (item: WorkItem): boolean =>
  decodeStoredRun(storedRunOfItem(item))?.branches.some(({ name }) => name !== null) === true;

/**
 * Removes duplicate runs. If there are still too many unnamed runs, removes the oldest ones and
 * alerts the user. Runs whose text is in `inUse` are neither counted nor removed.
 */
export function dropOldestRuns(work: WorkLibrary, inUse: readonly (string | undefined)[]): void {
  const earlier = savedRunItems(work).filter(
    ({ name, text }) => name === '' && !inUse.includes(text),
  );
  const distinct = earlier.filter(
    (item) => item === earlier.find(({ text }) => text === item.text),
  );
  // Runs with a named branch do not count towards the limit. Finding them means decoding every run,
  // which is slow. So do that only if there are enough runs to exceed the limit.
  const counted =
    distinct.length > EARLIER_RUNS_MAX ? distinct.filter((item) => !hasNamedBranch(item)) : [];
  const oldest = counted.slice(EARLIER_RUNS_MAX);
  for (const item of earlier)
    if (!distinct.includes(item) || oldest.includes(item)) work.remove(item.id);
  addWorkAlerts(work, 'oldestRun', oldest);
}
