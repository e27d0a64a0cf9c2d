/**
 * Migrates the runs that version 0.1.0 saved. That version stored the user's run inside the
 * preferences, and the previous run under a separate key.
 */
import {
  NOTHING_SAVED,
  OWN_RUN_KEY,
  readRunText,
  readSaved,
  writeRunText,
  writeSaved,
} from '../persistence/saved.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkLibrary } from '../state/work.ts';
import { keepRun, runItems } from './run-items.ts';
import { isWorthKeeping, readStoredRun, storedRunOf } from './stored-run.ts';
import type { StoredRun } from './stored-run.ts';

const REPLACED_KEY = 'cap-local-replaced';
const LARGE_RUN_KEY = 'cap-local-run';

/**
 * Moves the old runs from `place` to My work and the current storage key, and returns the user's
 * current run. Each old entry is cleared only after its run has been stored again.
 */
export function importReleasedRuns(
  work: WorkLibrary,
  place: Storage,
  shared: Storage,
): StoredRun | null {
  const keep = (run: StoredRun): boolean => {
    const isListed = runItems(work).some(({ text }) => text === run.text);
    if (!isListed && isWorthKeeping(run)) keepRun(work, run);
    return !work.status.getState().unsavedItems.some(({ text }) => text === run.text);
  };
  const replaced = readStoredRun(place, REPLACED_KEY);
  if (replaced && keep(replaced)) writeRunText(place, '', REPLACED_KEY);
  const saved = readSaved(place);
  const { runId, fragment, playhead } = saved;
  const large = readRunText(place, LARGE_RUN_KEY) || readRunText(shared, LARGE_RUN_KEY);
  // The oldest releases saved no run id. Use 1 then, because id 0 marks a run that is not the
  // user's own.
  const own = storedRunOf({ id: runId || 1, fragment, playhead, text: fragment ? '' : large });
  if (!own?.text) return null;
  // Do not overwrite an existing run. An import that failed for lack of space is repeated later,
  // and by then a newer run may have been saved.
  const isMoved = (): boolean =>
    readRunText(place, OWN_RUN_KEY) !== '' || writeRunText(place, JSON.stringify(own), OWN_RUN_KEY);
  if (keep(own) && isMoved()) {
    writeSaved(place, { ...saved, fragment: NOTHING_SAVED.fragment });
    writeRunText(place, '', LARGE_RUN_KEY);
  }
  return own;
}
