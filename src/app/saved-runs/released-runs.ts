/** Version 0.1.0 kept the user's own run among the preferences, and one replaced run under a key of its own. */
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

/** Moves them out of `place`, and returns the user's own. Each is cleared only once it is stored anew. */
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
  // The oldest releases gave the run no id, and 0 stands for a visit.
  const own = storedRunOf({ id: runId || 1, fragment, playhead, text: fragment ? '' : large });
  if (!own?.text) return null;
  // An import that failed for lack of space runs again, and must not replace a newer run.
  const isMoved = (): boolean =>
    readRunText(place, OWN_RUN_KEY) !== '' || writeRunText(place, JSON.stringify(own), OWN_RUN_KEY);
  if (keep(own) && isMoved()) {
    writeSaved(place, { ...saved, fragment: NOTHING_SAVED.fragment });
    writeRunText(place, '', LARGE_RUN_KEY);
  }
  return own;
}
