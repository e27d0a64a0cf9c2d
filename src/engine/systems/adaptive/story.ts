import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, Ending, SystemStory, Try, TryStep } from '../story.ts';
import { READINGS } from './claims.ts';
import { EVERY_FIVE, NO_HOLD } from './controls.ts';
import { FROM_DELHI, PEAK } from './scenario.ts';

const WITHOUT_POLICY = { strategy: 'quorum' };

export const STORY_READINGS: Readings = {
  'quorum-answered': { ...READINGS.answered, ...WITHOUT_POLICY },
  'quorum-stale': { ...READINGS.stale, ...WITHOUT_POLICY },
  'quorum-at-peak': { ...READINGS['mumbai-at-peak'], ...WITHOUT_POLICY },
  'quorum-delhi': { ...READINGS['delhi-one-way'], ...WITHOUT_POLICY },
  'delhi-unanswered': { measure: 'unanswered', site: 'delhi', unit: 'count' },
};

/** Builds a demo that compares a run with and without an adaptive policy, side by side. */
const beside = (
  id: string,
  from: number,
  setup: readonly Action[],
  steps: readonly TryStep[],
  holds: NonNullable<Ending['if']>,
): Try => ({
  id,
  from,
  steps: [
    ...setup.map((action) => step(0, action)),
    step(0, { kind: 'compare', ...WITHOUT_POLICY }),
    step(0, { kind: 'speed', factor: 1 }),
    ...steps,
  ],
  endings: [{ if: holds, say: `end.${id}` }],
});

const strategy = (name: string): Action => ({ kind: 'strategy', name });
const ONE_WAY: Action = { kind: 'block', pairs: FROM_DELHI };
const [QUIET, BEFORE_PEAK] = [ms(500), PEAK - ms(1000)];

export const STORY: SystemStory = {
  tries: [
    beside(
      'peak',
      BEFORE_PEAK,
      [],
      [step(1000, null, 'try.peak.1'), step(4000, null, 'try.peak.2')],
      [
        ['changes', '>=', 1],
        ['mumbai-at-peak', '>=', 'quorum-at-peak'],
      ],
    ),
    beside(
      'needless',
      QUIET,
      [strategy('by-silence')],
      [
        step(1000, { kind: 'crash', host: 'bengaluru-3' }),
        step(2000, null, 'try.needless.1'),
        step(6000, null, 'try.needless.2'),
      ],
      [['needless', '>=', 1]],
    ),
    beside(
      'blind',
      QUIET,
      [strategy('by-silence')],
      [step(1000, ONE_WAY), step(2000, null, 'try.blind.1'), step(6000, null, 'try.blind.2')],
      [['blind', '>=', 1]],
    ),
    beside(
      'late',
      QUIET,
      [strategy('by-lateness'), { kind: 'settings', settings: EVERY_FIVE }],
      [step(1000, ONE_WAY), step(2000, null, 'try.late.1'), step(5000, null, 'try.late.2')],
      [['late', '>=', 1]],
    ),
    beside(
      'oscillating',
      BEFORE_PEAK,
      [strategy('by-lateness'), { kind: 'settings', settings: NO_HOLD }],
      [step(3000, null, 'try.oscillating.1'), step(8000, null, 'try.oscillating.2')],
      [['oscillating', '>=', 1]],
    ),
  ],
  endings: [{ if: [['changes', '>=', 1]], say: 'end.changes' }, { say: 'end.no-change' }],
};
