/** Reads and saves the learner's progress through a system's demos. */
import type { App } from '../../../app/state/app.ts';
import { readProgressMark, writeProgressMark } from '../../../app/persistence/marks.ts';
import { mainDemos } from '../../../engine/internal.ts';
import type { DemoInput, Demo } from '../../../engine/internal.ts';
import { predictionBeforeDemoOf } from './story-order.ts';
import { systemItem } from '../../content/chapters.ts';
import type { CourseItem } from '../../content/chapters.ts';
import {
  isLastOpenedItem,
  markReachedEnd,
  advanceResumeIndex,
  readResumeIndex,
  predictedStorageKey,
} from '../../path/marks.ts';

type Source = Omit<DemoInput, 'demo'>;

/**
 * Returns the course item under which progress is saved. Returns null for a user's own system,
 * whose progress is not saved.
 */
const courseItemOf = ({ scenario }: Source): CourseItem | null =>
  typeof scenario === 'string' ? systemItem(scenario) : null;

/** Returns true if the system is the item that the learner last opened from the course. */
export function wasOpenedFromCourse({ storage }: App, source: Source): boolean {
  const item = courseItemOf(source);
  return item !== null && isLastOpenedItem(storage, item);
}

/** Returns the main demos that the learner has already watched, according to the saved progress. */
export function demosWatchedBefore({ storage }: App, source: Source): readonly Demo[] {
  const item = courseItemOf(source);
  return mainDemos(source.system).slice(0, item ? readResumeIndex(storage, item) : 0);
}

/** Saves that the learner has answered a prediction question. */
export function savePredictionMade({ storage }: App, source: Source): void {
  const item = courseItemOf(source);
  if (item) writeProgressMark(storage, predictedStorageKey(item));
}

/** Saves that the learner has watched `demo` to its end. */
export function saveDemoWatched(app: App, source: Source, demo: Demo): void {
  const item = courseItemOf(source);
  const { system } = source;
  const main = mainDemos(system);
  const place = main.findIndex(({ id }) => id === demo.id) + 1;
  if (!item || app.player.isStepping) return;
  // If the system's main demos ask for predictions, the system counts as finished only once the
  // learner has answered at least one.
  const asks = main.some((mainDemo) => predictionBeforeDemoOf(system, mainDemo));
  const isEarned = !asks || readProgressMark(app.storage, predictedStorageKey(item)) !== null;
  if (place === main.length) markReachedEnd(app.storage, item, isEarned);
  else advanceResumeIndex(app.storage, item, place);
}
