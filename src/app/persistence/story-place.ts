/**
 * Saves the reader's position in a story (a captioned, step-by-step replay of a run) in the tab's
 * storage, so that it survives a reload. The URL does not record the position, because it always
 * links to the end of the story.
 */
import type { Storage } from '../state/storage.ts';
import { readStoredText, writeStoredText } from './saved.ts';

const KEY = 'cap-local-story-place';

export interface StoryPosition {
  /** The run's trace hash at the end of the story, which identifies the run. */
  readonly prefixHash: number;
  /** The index of the current step. */
  readonly index: number;
  /** True if the step is in the part of the story that replays the run in another mode. */
  readonly isReplay: boolean;
  /** The run's `ownRunId` if the story is about the user's own run, and otherwise null. */
  readonly ownRunId: number | null;
}

export const writeStoryPosition = (storage: Storage, place: StoryPosition | null): void =>
  void writeStoredText(storage, place ? JSON.stringify(place) : '', KEY);

export const hasStoryPosition = (storage: Storage): boolean => readStoredText(storage, KEY) !== '';

/**
 * Returns the saved position if it belongs to the run with this trace hash. Otherwise returns null.
 */
export function readStoryPosition(
  storage: Storage,
  prefixHash: number | null,
): StoryPosition | null {
  try {
    const place: StoryPosition = JSON.parse(readStoredText(storage, KEY));
    return place.prefixHash === prefixHash && Number.isInteger(place.index) ? place : null;
  } catch {
    return null;
  }
}
