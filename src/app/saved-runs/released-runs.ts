/**
 * Migrates the runs that version 0.1.0 saved. That version stored the user's run inside the
 * preferences, and the previous run under a separate key.
 */
import {
  DEFAULT_PREFERENCES,
  OWN_RUN_KEY,
  readStoredText,
  readPreferences,
  writeStoredText,
  writePreferences,
} from '../persistence/saved.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkLibrary } from '../state/work.ts';
import { saveRunItem, savedRunItems } from './run-items.ts';
import { isWorthKeeping, readStoredRun, parseStoredRun } from './stored-run.ts';
import type { StoredRun } from './stored-run.ts';

const REPLACED_KEY = 'cap-local-replaced';
const LARGE_RUN_KEY = 'cap-local-run';

/**
 * Migrates the legacy runs in `place` (a tab's storage or the shared storage), and returns the
 * user's current run. Every run is added to My work (the user's library), and the current run is
 * also written to `OWN_RUN_KEY`. An old entry is cleared only once its run is stored in the new
 * location.
 */
export function importLegacyRuns(
  work: WorkLibrary,
  place: Storage,
  shared: Storage,
): StoredRun | null {
  const keep = (run: StoredRun): boolean => {
    const isListed = savedRunItems(work).some(({ text }) => text === run.text);
    if (!isListed && isWorthKeeping(run)) saveRunItem(work, run);
    return !work.status.getState().unsavedItems.some(({ text }) => text === run.text);
  };
  const replaced = readStoredRun(place, REPLACED_KEY);
  if (replaced && keep(replaced)) writeStoredText(place, '', REPLACED_KEY);
  const saved = readPreferences(place);
  const { runId, fragment, playhead } = saved;
  const large = readStoredText(place, LARGE_RUN_KEY) || readStoredText(shared, LARGE_RUN_KEY);
  // The oldest releases saved no run id, so default to 1. The default cannot be 0, because that id
  // marks a run that is not the user's own.
  const own = parseStoredRun({ id: runId || 1, fragment, playhead, text: fragment ? '' : large });
  if (!own?.text) return null;
  // Do not overwrite an existing `OWN_RUN_KEY`. An import that fails for lack of space is retried
  // later, and by then the user may have saved a newer run.
  const isMoved = (): boolean =>
    readStoredText(place, OWN_RUN_KEY) !== '' ||
    writeStoredText(place, JSON.stringify(own), OWN_RUN_KEY);
  if (keep(own) && isMoved()) {
    writePreferences(place, { ...saved, fragment: DEFAULT_PREFERENCES.fragment });
    writeStoredText(place, '', LARGE_RUN_KEY);
  }
  return own;
}
