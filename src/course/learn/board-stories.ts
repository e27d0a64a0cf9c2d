import { lessonsOf } from '../lesson/lessons.ts';
import { STORIES } from '../content/stories/index.ts';
import type { Language } from '../../ui/text/load.ts';
import type { ListedItem } from '../../ui/kit/feature.ts';
import { loadLearn } from '../lesson/views/text/load.ts';

/**
 * Returns the items of the whiteboard's list of stories (scripted example runs). Opening an item
 * starts that story as a lesson.
 */
export async function boardStories(language: Language): Promise<ListedItem[]> {
  const texts: Readonly<Record<string, { title: string }>> = (await loadLearn(language)).lessons;
  return STORIES.map((lesson) => ({
    title: texts[lesson.id]!.title,
    isDone: (app) => lessonsOf(app).finished.has(lesson),
    open: (app) => lessonsOf(app).start({ lesson, stepIndex: 0 }),
  }));
}
