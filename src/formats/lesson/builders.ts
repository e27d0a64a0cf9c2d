/** Constants and small helper functions for writing lessons. */

import { ms } from '../../engine/scenario/common.ts';
import type { Setting } from '../../engine/scenario/types.ts';
import type {
  ReadingCondition,
  TimedLessonIntervention,
  LessonIntervention,
  LessonRun,
} from './types.ts';

/**
 * The default seed of lessons. With this seed, the replica at BKC (a site in Mumbai) is the Raft
 * leader when a lesson begins.
 */
export const LESSON_SEED = 7;
/** The default simulated time at which a lesson starts. A leader has been elected by then. */
export const LESSON_START_TIME = ms(1000);

/**
 * The fibres (network connections) to cut in order to separate the southern sites of the Mumbai
 * scenario (the "island city") from the rest.
 */
export const ISLAND_FIBRES = ['mahim-causeway', 'dadar-sion-rail', 'harbour'];

/** Schedules an intervention `millis` milliseconds after the start of its lesson step. */
export const interventionAfterMs = (
  millis: number,
  intervention: LessonIntervention,
): TimedLessonIntervention => ({
  after: ms(millis),
  ...intervention,
});

export const lessonPayment = (client: string, amount: number): LessonIntervention => ({
  kind: 'invoke',
  client,
  request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});
export const lessonRead = (client: string, key = 'wallet'): LessonIntervention => ({
  kind: 'invoke',
  client,
  request: { kind: 'check', key },
});
export const cutFibres = (fibres: string[]): LessonIntervention => ({ kind: 'cut', fibres });
export const healFibres = (fibres: string[]): LessonIntervention => ({ kind: 'heal', fibres });

export const mumbaiLessonRun = (mode: NonNullable<LessonRun['mode']>, ...settings: Setting[]) => ({
  scenario: 'mumbai',
  mode,
  settings,
  seed: LESSON_SEED,
});

/** Returns the condition that the client's last write succeeded. */
export const lastWriteSucceeded = (client: string): ReadingCondition => [
  `${client}.outcome`,
  'is',
  'ok',
];
/**
 * Returns the condition that the client's last write failed or has an unknown outcome. For a read,
 * use `lastRead`.
 */
export const lastWriteFailedOrUnknown = (client: string): ReadingCondition => [
  `${client}.outcome`,
  'in',
  ['failed', 'unknown'],
];

/**
 * The view under the map that shows the replicas' values. Its titles are looked up by `id`. Using
 * the id `lesson` keeps a lesson from showing the titles that a system defines for its own `values`
 * view, if the lesson borrows that system's scenario.
 */
export const VALUES_VIEW = { view: 'values', id: 'lesson' } as const;
/** The view under the map that draws requests in rows (lanes). */
export const LANES_VIEW = { view: 'lanes', manual: true } as const;
