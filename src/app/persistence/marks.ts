/**
 * Stores progress marks: small facts about what the user has done, such as finishing the
 * introduction. Each mark has its own storage key, so that two tabs never overwrite each other's
 * marks.
 */
import { tryOrNull } from '../my-work/library.ts';
import type { Storage } from '../state/storage.ts';

/**
 * The marks that could not be written because storage is full or blocked. They are kept in memory
 * until the page closes.
 */
const unsaved = new WeakMap<Storage, Map<string, string>>();

export const readProgressMark = (storage: Storage, mark: string): string | null =>
  unsaved.get(storage)?.get(mark) ?? tryOrNull(() => storage.getItem(`cap-local-${mark}`));

export function writeProgressMark(storage: Storage, mark: string, value = '1'): void {
  if (readProgressMark(storage, mark) === value) return;
  try {
    storage.setItem(`cap-local-${mark}`, value);
    unsaved.get(storage)?.delete(mark);
  } catch {
    unsaved.set(storage, new Map(unsaved.get(storage)).set(mark, value));
  }
}

/** The mark that holds the name of the course item that the user opened last. */
export const LAST_COURSE_ITEM_MARK = 'course';

/** The mark that is set once the opening (the introductory script) has been played to its end. */
export const OPENING_FINISHED_MARK = 'finished-opening';
