/**
 * Builds the library page's entries for the short lessons, the real databases and the whiteboard's
 * puzzles.
 */
import { lessonsOf } from '../../lesson/lessons.ts';
import { openPageAt } from '../../../app/state/page-place.ts';
import { DATABASES, DATABASE_IDS } from '../../content/answers/databases.ts';
import { CLASSIC_SCENES } from '../../content/classics/index.ts';
import { LISTED_STORIES } from '../../content/stories/index.ts';
import type { Language } from '../../../ui/text/load.ts';
import type { LearnEntry } from '../../../ui/kit/search-entry.ts';
import { panelTitle } from '../../../ui/kit/registry.ts';
import { loadRecordingWords } from '../databases/text/load.ts';
import { loadLearn } from '../../lesson/views/text/load.ts';
import { puzzleEntries } from './puzzle-entries.ts';

export async function learnEntries(language: Language): Promise<LearnEntry[]> {
  const [{ lessons }, { text }] = await Promise.all([
    loadLearn(language),
    loadRecordingWords(language),
  ]);
  const texts: Readonly<Record<string, Readonly<Record<string, string>>>> = lessons;
  const stories = [...CLASSIC_SCENES, ...LISTED_STORIES].map((lesson): LearnEntry => ({
    kind: 'story',
    id: lesson.id,
    title: texts[lesson.id]!['title']!,
    hint: texts[lesson.id]!['aim']!,
    isDone: (app) => lessonsOf(app).finished.has(lesson),
    open: ({ app }) => lessonsOf(app).start({ lesson, stepIndex: 0 }),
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
  return [...stories, ...databases, ...(await puzzleEntries(language))];
}
