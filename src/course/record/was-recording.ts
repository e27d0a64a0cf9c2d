/**
 * Stores whether the user left the page with the demo recorder still open. The recorder's code is
 * downloaded at start-up only in that case.
 */
import { tryOrNull } from '../../app/my-work/library.ts';
import type { Storage } from '../../app/state/storage.ts';

const KEY = 'cap-local-recording';

export const wasRecording = (storage: Storage): boolean =>
  tryOrNull(() => storage.getItem(KEY)) === 'true';

export function setWasRecording(storage: Storage, isRecording: boolean): void {
  tryOrNull(() => storage.setItem(KEY, String(isRecording)));
}
