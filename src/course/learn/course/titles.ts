import { PATH } from '../../content/chapters.ts';
import type { CourseItem } from '../../content/chapters.ts';
import { loadText } from '../../content/systems/load-text.ts';
import { loadLearn } from '../../lesson/views/text/load.ts';
import { loadCourseText } from '../../path/text/load.ts';
import { panelTitle } from '../../../ui/kit/registry.ts';
import type { Language } from '../../../ui/text/load.ts';

/**
 * Returns the title of a course item. It downloads only the translation file that contains this
 * title.
 */
export async function loadTitle({ kind, id }: CourseItem, language: Language): Promise<string> {
  if (kind === 'system') return (await loadText(id, language))['name']!;
  if (kind === 'databases') return panelTitle('databases', language);
  if (kind === 'practice') return (await loadCourseText(language)).questions;
  if (kind === 'interview') return (await loadCourseText(language)).toInterview;
  const texts: Readonly<Record<string, { title: string }>> = (await loadLearn(language)).lessons;
  return texts[id]!.title;
}

export async function loadSystemTitles(language: Language): Promise<Record<string, string>> {
  const systems = PATH.filter(({ kind }) => kind === 'system');
  const titles = systems.map(async (item) => [item.id, await loadTitle(item, language)]);
  return Object.fromEntries(await Promise.all(titles));
}
