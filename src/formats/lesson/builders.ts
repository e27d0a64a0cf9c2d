/** Constants and small helper functions for writing lessons. */

import { ms } from '../../engine/scenario/common.ts';
import type { Setting } from '../../engine/scenario/types.ts';
import type { Condition, TimedLessonIntervention, LessonIntervention, LessonRun } from './types.ts';

/**
 * The default seed of lessons. With this seed, the replica at BKC (a site in Mumbai) is the Raft
 * leader when a lesson begins.
 */
export const SEED = 7;
/** The default simulated time at which a lesson starts. A leader has been elected by then. */
export const STARTS = ms(1000);

/**
 * The fibres (network links) to cut in order to partition the Mumbai scenario's island city from
 * the rest.
 */
export const ISLAND = ['mahim-causeway', 'dadar-sion-rail', 'harbour'];

/** Schedules an intervention `millis` milliseconds after the start of its lesson step. */
export const at = (millis: number, intervention: LessonIntervention): TimedLessonIntervention => ({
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
export const cut = (fibres: string[]): LessonIntervention => ({ kind: 'cut', fibres });
export const heal = (fibres: string[]): LessonIntervention => ({ kind: 'heal', fibres });

export const inMumbai = (mode: NonNullable<LessonRun['mode']>, ...settings: Setting[]) => ({
  scenario: 'mumbai',
  mode,
  settings,
  seed: SEED,
});

/** Returns the condition that the client's last write succeeded. */
export const paid = (client: string): Condition => [`${client}.outcome`, 'is', 'ok'];
/**
 * Returns the condition that the client's last write failed or has an unknown outcome. For a read,
 * use `lastRead`.
 */
export const unanswered = (client: string): Condition => [
  `${client}.outcome`,
  'in',
  ['failed', 'unknown'],
];

/**
 * The view that shows the replicas' values. It has its own id so that a lesson that runs on a
 * real-world system's scenario does not show that system's titles.
 */
export const VALUES = { view: 'values', id: 'lesson' } as const;
export const LANES = { view: 'lanes', manual: true } as const;
