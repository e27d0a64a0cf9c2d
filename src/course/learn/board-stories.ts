import { lessonControllerOf } from '../lesson/lessons.ts';
import { WHITEBOARD_STORIES } from '../content/stories/index.ts';
import type { Language } from '../../ui/text/load.ts';
import type { ChecklistItem } from '../../ui/kit/feature.ts';
import { loadLessonText } from '../lesson/views/text/load.ts';

/**
 * Returns the items of the whiteboard's list of stories (scripted example runs). Opening an item
 * starts that story as a lesson.
 */
export async function loadBoardStoryItems(language: Language): Promise<ChecklistItem[]> {
  const texts: Readonly<Record<string, { title: string }>> = (await loadLessonText(language))
    .lessons;
  return WHITEBOARD_STORIES.map((lesson) => ({
    title: texts[lesson.id]!.title,
    isDone: (app) => lessonControllerOf(app).finished.has(lesson),
    open: (app) => lessonControllerOf(app).start({ lesson, stepIndex: 0 }),
  }));
}
