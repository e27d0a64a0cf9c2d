/** Opens the items of the course, and downloads the code that plays lessons only if the item needs it. */
import type { App } from '../../app/state/app.ts';
import type { CourseItem } from '../content/chapters.ts';
import { continueCourseWith, openCourseItemWith } from './open-item.ts';

async function loadLessons(app: App) {
  const { lessonControllerOf } = await import('../lesson/lessons.ts');
  return lessonControllerOf(app);
}

export function openCourseItem(app: App, item: CourseItem): void {
  openCourseItemWith(() => loadLessons(app), app, item);
}

/**
 * Opens the next item of the course, or the Learn page if none is left. `ending` is the item that
 * the learner has just completed.
 */
export function continueCourse(app: App, ending?: CourseItem): void {
  continueCourseWith(() => loadLessons(app), app, ending);
}
