/** A lesson's draft over a reload. It belongs to a run, which is known by its seed and its first act. */
import { isLessonDraft } from '../../engine/index.ts';
import type { LessonDraft, Run } from '../../engine/index.ts';
import type { Storage } from '../state/storage.ts';

const KEY = 'cap-local-lesson';

export const nameOf = ({ seed, interventions }: Run): string => `${seed} ${interventions[0]?.at}`;

export function keepDraft(storage: Storage, run: Run, draft: LessonDraft): void {
  try {
    storage.setItem(KEY, JSON.stringify({ of: nameOf(run), draft }));
  } catch {
    // Forbidden or full: the form is still on the screen.
  }
}

/** Null: there is none, it is damaged, or it was written for another run. */
export function keptDraft(storage: Storage, run: Run): LessonDraft | null {
  try {
    const { of, draft } = JSON.parse(storage.getItem(KEY) ?? '') as Record<string, unknown>;
    return of === nameOf(run) && isLessonDraft(draft) ? draft : null;
  } catch {
    return null;
  }
}
