/**
 * Opens the items of the course. Most callers should use `src/course/path/navigation.ts` instead.
 *
 * The functions here take the lesson controller's loader as a parameter. Importing the controller
 * would create a cycle, because the controller itself opens the next item when a lesson ends.
 */
import { createStore } from 'zustand/vanilla';
import { openPageAt } from '../../app/state/page-place.ts';
import type { App } from '../../app/state/app.ts';
import { originForPage } from '../../app/state/origin.ts';
import { perApp } from '../../app/state/per-app.ts';
import { chapterNumberOf, indexInCourse, courseItemKey } from '../content/chapters.ts';
import type { CourseItem } from '../content/chapters.ts';
import { nextCourseItem } from './marks.ts';
import { LAST_COURSE_ITEM_MARK, writeProgressMark } from '../../app/persistence/marks.ts';

type LoadLessons = () => Promise<{ readonly resume: (item: CourseItem) => void }>;

/**
 * A store with the course item that was opened most recently. If the item is a system, the system's
 * controller clears the store once it has opened.
 */
export const requestedCourseItemStore = perApp(() => createStore<CourseItem | null>(() => null));

/** Opens an item of the course at the point where the learner left off. */
export function openCourseItemWith(loadLessons: LoadLessons, app: App, item: CourseItem): void {
  const { actions, storage } = app;
  const { kind, id } = item;
  if (indexInCourse(item) >= 0)
    writeProgressMark(storage, LAST_COURSE_ITEM_MARK, courseItemKey(item));
  const { page, origin } = app.store.getState();
  // Make the Close button return to the course page (`origin`), even if this item was opened from
  // the end of another item.
  const keepOrigin = (): void => {
    if (page === 'learn') return;
    app.store.setState({ origin: origin?.page === 'learn' ? origin : originForPage('learn') });
  };
  if (kind === 'interview' || kind === 'databases') actions.openPanel(kind);
  else if (kind === 'practice') openPageAt(app, 'practice', `chapter-${chapterNumberOf(item)}`);
  else if (kind === 'system') {
    actions.openScenario(id);
    keepOrigin();
  } else
    loadLessons().then((lessons) => {
      lessons.resume(item);
      keepOrigin();
    }, actions.reportPanelLoadFailure);
  requestedCourseItemStore(app).setState({ ...item }, true);
}

/**
 * Opens the next item of the course after `ending`, or the Learn page if none is left.
 * `loadLessons` loads the lesson controller if the item needs it.
 */
export function continueCourseWith(loadLessons: LoadLessons, app: App, ending?: CourseItem): void {
  const next = nextCourseItem(app.storage, ending);
  if (next) openCourseItemWith(loadLessons, app, next);
  else app.actions.openPanel('learn');
}
