/** Earlier releases kept one draft of a topology and one of a lesson, each under a fixed key. */
import type { Scenario } from '../../engine/internal.ts';
import { readRunText, readSaved } from '../persistence/saved.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkContent, WorkLibrary } from '../state/work.ts';
import { orNull } from './library.ts';
import { setResumed } from './resume.ts';
import { scenarioContent } from './scenario-content.ts';

/** That draft did not hold its run. The run of the last visit goes with it, since it is usually the same. */
function lessonContent(text: string, storage: Storage): WorkContent {
  const lesson = JSON.parse(text) as { draft: { title: string } };
  const { fragment, playhead } = readSaved(storage);
  const run = fragment
    ? { fragment }
    : { run: orNull((): unknown => JSON.parse(readRunText(storage, 'cap-local-run'))), playhead };
  return {
    kind: 'demo',
    title: lesson.draft.title.trim(),
    text: JSON.stringify({ version: 1, kind: 'demo', ...lesson, ...run }),
  };
}

/** Moves those drafts into the library. Call it before this visit's run is saved over the last one. */
export function importReleasedDrafts(work: WorkLibrary, storage: Storage): void {
  const move = (key: string, form: 'editor' | 'demo', contentOf: (text: string) => WorkContent) =>
    orNull(() => {
      const text = storage.getItem(key);
      if (!text) return;
      const item = work.add(contentOf(text));
      if (!work.status.getState().unsavedItems.includes(item)) storage.setItem(key, '');
      setResumed(storage, form, item.id);
    });
  move('cap-local-draft', 'editor', (text) => scenarioContent(JSON.parse(text) as Scenario));
  move('cap-local-lesson', 'demo', (text) => lessonContent(text, storage));
}
