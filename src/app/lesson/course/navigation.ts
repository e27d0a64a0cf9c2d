/** Opens the items of the course, and remembers the page to which closing one returns. */
import { createStore } from 'zustand/vanilla';
import { openPageAt } from '../../state/page-place.ts';
import type { App } from '../../state/app.ts';
import type { PanelId } from '../../state/panels.ts';
import { perApp } from '../../state/per-app.ts';
import { chapterNumberOf, indexOnPath, nameOf } from '../../../content/chapters.ts';
import type { CourseItem } from '../../../content/chapters.ts';
import { LATEST_MARK, nextItem, writeMark } from './marks.ts';

interface Visit {
  /** The page from which the lesson or system on screen was opened. Null after a link or a reload. */
  readonly origin: PanelId | null;
  /** A system that the course has asked for, until its story has opened. */
  readonly system: string | null;
}

export const visitOf = perApp(() => createStore<Visit>(() => ({ origin: null, system: null })));

/** Call before leaving a page for a lesson or a system. */
export function rememberOrigin(app: App): void {
  const { page } = app.store.getState();
  if (page !== null) visitOf(app).setState({ origin: page });
}

/** Opens an item where the learner left it. */
export function openItem(app: App, item: CourseItem): void {
  const { actions, storage } = app;
  const { kind, id } = item;
  if (indexOnPath(item) >= 0) writeMark(storage, LATEST_MARK, nameOf(item));
  if (kind === 'interview' || kind === 'databases') actions.openPanel(kind);
  else if (kind === 'practice') openPageAt(app, 'practice', `chapter-${chapterNumberOf(item)}`);
  else if (kind === 'system') actions.openScenario(id);
  else
    import('../lessons.ts').then(
      ({ lessonsOf }) => lessonsOf(app).resume(item),
      actions.reportPanelLoadFailure,
    );
  visitOf(app).setState({ origin: 'learn', system: kind === 'system' ? id : null });
}

export function continueCourse(app: App, ending?: CourseItem): void {
  const next = nextItem(app.storage, ending);
  if (next) openItem(app, next);
  else app.actions.openPanel('learn');
}
