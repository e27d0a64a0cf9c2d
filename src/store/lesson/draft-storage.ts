/** Persists a lesson draft across reloads, along with a key that identifies the run it was written for. */
import { isLessonDraft } from '../../engine/index.ts';
import type { LessonDraft, Run } from '../../engine/index.ts';
import type { Storage } from '../state/storage.ts';

const KEY = 'cap-local-lesson';

export const lessonDraftKey = ({ seed, interventions }: Run): string =>
  `${seed} ${interventions[0]?.at}`;

export function saveLessonDraft(storage: Storage, run: Run, draft: LessonDraft): void {
  try {
    storage.setItem(KEY, JSON.stringify({ of: lessonDraftKey(run), draft }));
  } catch {
    // Ignore full or blocked storage: the draft is still in the form on screen.
  }
}

/** Returns null if the stored draft is missing, corrupt or belongs to another run. */
export function loadLessonDraft(storage: Storage, run: Run): LessonDraft | null {
  try {
    const { of, draft } = JSON.parse(storage.getItem(KEY) ?? '') as Record<string, unknown>;
    return of === lessonDraftKey(run) && isLessonDraft(draft) ? draft : null;
  } catch {
    return null;
  }
}
