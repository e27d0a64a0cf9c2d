/** What the built-in lessons are written with. Times are in milliseconds here. */
import { ms } from '../../scenario/common.ts';
import type { Setting } from '../../scenario/types.ts';
import type { Condition, LessonAct, LessonDeed, LessonRun } from '../types.ts';

/** Under it BKC leads when a lesson begins. */
export const SEED = 7;
/** A leader is there by then. */
export const STARTS = ms(1000);

export const ISLAND = ['mahim-causeway', 'dadar-sion-rail', 'harbour'];

export const at = (millis: number, deed: LessonDeed): LessonAct => ({ after: ms(millis), ...deed });

export const pays = (client: string, amount: number): LessonDeed => ({
  kind: 'invoke',
  client,
  act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
});
export const checks = (client: string, key = 'wallet'): LessonDeed => ({
  kind: 'invoke',
  client,
  act: { kind: 'check', key },
});
export const cut = (fibres: string[]): LessonDeed => ({ kind: 'cut', fibres });
export const heal = (fibres: string[]): LessonDeed => ({ kind: 'heal', fibres });

export const inMumbai = (mode: NonNullable<LessonRun['mode']>, ...settings: Setting[]) => ({
  scenario: 'mumbai',
  mode,
  settings,
  seed: SEED,
});

export const paid = (client: string): Condition => [`${client}.says`, 'is', 'ok'];
export const unanswered = (client: string): Condition => [
  `${client}.says`,
  'in',
  ['failed', 'unknown'],
];
