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

export function continueCourse(app: App, ending?: CourseItem): void {
  continueCourseWith(() => loadLessons(app), app, ending);
}
