/**
 * Builds the library page's entries for the short lessons, the real databases and the whiteboard's
 * puzzles.
 */
import { lessonControllerOf } from '../../lesson/lessons.ts';
import { openPageAt } from '../../../app/state/page-place.ts';
import { DATABASES, DATABASE_IDS } from '../../content/answers/databases.ts';
import { CLASSIC_SCENES } from '../../content/classics/index.ts';
import { STANDALONE_STORIES } from '../../content/stories/index.ts';
import type { Language } from '../../../ui/text/load.ts';
import type { LearnEntry } from '../../../ui/kit/search-entry.ts';
import { panelTitle } from '../../../ui/kit/registry.ts';
import { loadRecordingWords } from '../databases/text/load.ts';
import { loadLessonText } from '../../lesson/views/text/load.ts';
import { loadPuzzleEntries } from './puzzle-entries.ts';

export async function loadLibraryEntries(language: Language): Promise<LearnEntry[]> {
  const [{ lessons }, { text }] = await Promise.all([
    loadLessonText(language),
    loadRecordingWords(language),
  ]);
  const texts: Readonly<Record<string, Readonly<Record<string, string>>>> = lessons;
  const stories = [...CLASSIC_SCENES, ...STANDALONE_STORIES].map((lesson): LearnEntry => ({
    kind: 'story',
    id: lesson.id,
    title: texts[lesson.id]!['title']!,
    hint: texts[lesson.id]!['aim']!,
    isDone: (app) => lessonControllerOf(app).finished.has(lesson),
    open: ({ app }) => lessonControllerOf(app).start({ lesson, stepIndex: 0 }),
  }));
  const places = [
    ['', panelTitle('databases', language)],
    ['wallet', text.wallet.title],
    ...DATABASE_IDS.map((id) => [id, DATABASES[id].name] as const),
  ] as const;
  const databases = places.map(([id, title]): LearnEntry => ({
    kind: 'database',
    id,
    title,
    open: ({ app }) => openPageAt(app, 'databases', id),
  }));
  return [...stories, ...databases, ...(await loadPuzzleEntries(language))];
}
