/**
 * Persists the draft across reloads while it has edits. Storage errors are ignored, since the draft is still on
 * screen and can be saved as a file.
 */
import { LIMITS } from '../../engine/index.ts';
import type { Scenario } from '../../engine/index.ts';
import { unfinishedDraft } from './draft.ts';
import type { Storage } from '../state/storage.ts';

const KEY = 'cap-local-draft';

/** Null clears the stored draft. So does a draft over the file size limit, so no stale one is restored. */
export function saveScenarioDraft(storage: Storage, draft: Scenario | null): void {
  const text = draft === null ? '' : JSON.stringify(draft);
  try {
    storage.setItem(KEY, text.length > LIMITS.text ? '' : text);
  } catch {
    // Storage is full or blocked: leave the previously saved draft.
  }
}

/** Returns the stored draft, even if it has validation errors, or null if there is no usable one. */
export function loadScenarioDraft(storage: Storage): Scenario | null {
  try {
    return unfinishedDraft(storage.getItem(KEY) ?? '');
  } catch {
    return null;
  }
}
