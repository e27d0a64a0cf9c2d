/**
 * Migrates drafts from earlier releases, which stored one topology draft and one lesson draft, each
 * under a fixed key.
 */
import type { Scenario } from '../../engine/internal.ts';
import { readStoredText, readPreferences } from '../persistence/saved.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkContent, WorkLibrary } from '../state/work.ts';
import { tryOrNull } from './library.ts';
import { setLastOpenedItem } from './resume.ts';
import { scenarioToWorkContent } from './scenario-content.ts';

/**
 * Converts an old lesson draft to an item of My work. A lesson item includes the run that it is
 * about, but old drafts stored no run. Use the last saved run, since the lesson was usually written
 * for it.
 */
function lessonContent(text: string, storage: Storage): WorkContent {
  const lesson = JSON.parse(text) as { draft: { title: string } };
  const { fragment, playhead } = readPreferences(storage);
  const run = fragment
    ? { fragment }
    : {
        run: tryOrNull((): unknown => JSON.parse(readStoredText(storage, 'cap-local-run'))),
        playhead,
      };
  return {
    kind: 'demo',
    title: lesson.draft.title.trim(),
    text: JSON.stringify({ version: 1, kind: 'demo', ...lesson, ...run }),
  };
}

/**
 * Moves the old drafts into the My work library. Call this before the current run is first saved.
 * An old lesson draft is paired with the last saved run, and saving would overwrite that run.
 */
export function importLegacyDrafts(work: WorkLibrary, storage: Storage): void {
  const move = (key: string, form: 'editor' | 'demo', contentOf: (text: string) => WorkContent) =>
    tryOrNull(() => {
      const text = storage.getItem(key);
      if (!text) return;
      const item = work.add(contentOf(text));
      if (!work.status.getState().unsavedItems.includes(item)) storage.setItem(key, '');
      setLastOpenedItem(storage, form, item.id);
    });
  move('cap-local-draft', 'editor', (text) => scenarioToWorkContent(JSON.parse(text) as Scenario));
  move('cap-local-lesson', 'demo', (text) => lessonContent(text, storage));
}
