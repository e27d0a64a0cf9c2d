import { COURSE_PATH } from '../../content/chapters.ts';
import type { CourseItem } from '../../content/chapters.ts';
import { loadSystemText } from '../../content/systems/load-text.ts';
import { loadLessonText } from '../../lesson/views/text/load.ts';
import { loadCourseText } from '../../path/text/load.ts';
import { panelTitle } from '../../../ui/kit/registry.ts';
import type { Language } from '../../../ui/text/load.ts';

/**
 * Returns the title of a course item. It downloads only the translation file that contains this
 * title.
 */
export async function loadCourseItemTitle(
  { kind, id }: CourseItem,
  language: Language,
): Promise<string> {
  if (kind === 'system') return (await loadSystemText(id, language))['name']!;
  if (kind === 'databases') return panelTitle('databases', language);
  if (kind === 'practice') return (await loadCourseText(language)).questions;
  if (kind === 'interview') return (await loadCourseText(language)).toInterview;
  const texts: Readonly<Record<string, { title: string }>> = (await loadLessonText(language))
    .lessons;
  return texts[id]!.title;
}

export async function loadSystemTitles(language: Language): Promise<Record<string, string>> {
  const systems = COURSE_PATH.filter(({ kind }) => kind === 'system');
  const titles = systems.map(async (item) => [item.id, await loadCourseItemTitle(item, language)]);
  return Object.fromEntries(await Promise.all(titles));
}
