/** Where the reader is in a run's story. The address holds only the story's end, so the tab keeps this for a reload. */
import type { Storage } from '../state/storage.ts';
import { readRunText, writeRunText } from './saved.ts';

const KEY = 'cap-local-story-place';

export interface StoryPlace {
  /** Of the run at the story's end. */
  readonly prefixHash: number;
  readonly index: number;
  /** True if the step belongs to the replay in another mode. */
  readonly isReplay: boolean;
  /** Set if the story is that of the user's own run. */
  readonly ownRunId: number | null;
}

export const writeStoryPlace = (storage: Storage, place: StoryPlace | null): void =>
  void writeRunText(storage, place ? JSON.stringify(place) : '', KEY);

export const hasStoryPlace = (storage: Storage): boolean => readRunText(storage, KEY) !== '';

/** Null unless the story of the run with this hash was being told. */
export function readStoryPlace(storage: Storage, prefixHash: number | null): StoryPlace | null {
  try {
    const place: StoryPlace = JSON.parse(readRunText(storage, KEY));
    return place.prefixHash === prefixHash && Number.isInteger(place.index) ? place : null;
  } catch {
    return null;
  }
}
