/**
 * Defines the order in which a system's demos play, and which prediction question comes before
 * each. The "main" demos play one after another. The remaining demos are optional, and are offered
 * on the summary screen.
 */
import {
  chapterOf,
  chaptersOf,
  mainDemos,
  predictionAnsweredBy,
} from '../../../engine/internal.ts';
import type { Demo, SystemRecord } from '../../../engine/internal.ts';

export const isMainDemo = (system: SystemRecord, demo: Demo): boolean =>
  mainDemos(system).some(({ id }) => id === demo.id);

/** Returns the optional demos that the summary screen offers, grouped by chapter. */
export const optionalDemosByChapter = (system: SystemRecord) =>
  chaptersOf(system)
    .map((chapter) => ({
      chapter,
      demos: chapter.demos.filter((demo) => !isMainDemo(system, demo)),
    }))
    .filter(({ demos }) => demos.length > 0);

/**
 * Returns the demo that follows `demo`, or the first demo if `demo` is null. Returns undefined if
 * the summary comes next. The summary follows the last main demo, and also the last optional demo
 * of each chapter.
 */
export function demoAfter(system: SystemRecord, demo: Demo | null): Demo | undefined {
  const isIt = ({ id }: Demo): boolean => id === demo?.id;
  const series =
    optionalDemosByChapter(system).find(({ demos }) => demos.some(isIt))?.demos ??
    mainDemos(system);
  return series[series.findIndex(isIt) + 1];
}

export const isFirstDemoOfChapter = (system: SystemRecord, { id }: Demo): boolean =>
  chapterOf(system, id)?.demos[0]!.id === id;

/**
 * Returns the prediction question to ask before `demo`, if there is one. The system's overall
 * prediction is always asked before the first demo, even if a later demo answers it.
 */
export function predictionBeforeDemoOf(system: SystemRecord, demo: Demo) {
  if (system.prediction && demo.id === demoAfter(system, null)?.id)
    return { ...system.prediction, ask: 'prediction' };
  const own = predictionAnsweredBy(system, demo);
  return own?.ask === 'prediction' ? undefined : own;
}

/** Returns the clients that act in a demo, in order of first appearance. */
export const demoClientIds = ({ steps }: Demo): string[] => [
  ...new Set(steps.flatMap(({ action }) => (action && 'client' in action ? action.client : []))),
];
