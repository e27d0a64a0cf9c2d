/** Persists the edited scenario draft across reloads. Storage errors are ignored. */
import { LIMITS } from '../../engine/index.ts';
import type { Scenario } from '../../engine/index.ts';
import { unfinishedDraft } from './draft.ts';
import type { Storage } from '../state/storage.ts';

const KEY = 'cap-local-draft';

/** Saves the draft. A null or oversized draft clears the stored one, so that no stale draft is restored. */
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
