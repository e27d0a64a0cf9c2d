import type { ReadingCondition } from '../../../../engine/reading/conditions.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { BERTH_COUNT, BOOKING_OPENS_AT } from './scenario.ts';

export const DEMO_READINGS: Readings = {
  'delhi-copy': { measure: 'stored', service: 'train', host: 'delhi-1', unit: 'count' },
  'merged-copies': { measure: 'stored', service: 'train', unit: 'count' },
  'in-room': { measure: 'waiting', unit: 'count' },
  'mumbai-confirmed': { measure: 'ok', site: 'mumbai', unit: 'count' },
  'mumbai-retrying': { measure: 'open', site: 'mumbai', retried: true, unit: 'count' },
  'gave-up': { measure: 'unanswered', unit: 'count' },
};

const ALL_ANSWERED: ReadingCondition = ['answered', 'is', 240];
const SOLD_OUT: ReadingCondition = ['sold-out', '>=', 1];
const FULL: ReadingCondition = ['confirmed', '>=', BERTH_COUNT];
/**
 * A step that waits until nearly all requests are answered, so that the next step can fire right at
 * the last answer. A step's condition is polled less and less often while the step waits, so a step
 * that waits long fires late. Splitting the wait in two keeps the second wait short and therefore
 * precise.
 */
const NEARLY_DONE: DemoStep = { when: [['answered', '>=', 237]] };

const rush = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  id,
  strategy,
  from: BOOKING_OPENS_AT,
  // `boards` lists the cities whose labels on the map show a value. The `split` strategy needs
  // none, because the view under the map already draws each city's quota.
  boards: strategy === 'split' ? [] : ['delhi'],
  steps: [{ caption: `demo.${id}.1` }, ...steps],
  endings: [{ caption: `end.${id}` }],
});

const withMumbaiCutOff = (demo: Demo): Demo => ({
  ...demo,
  chapter: 'cut',
  variant: 'cut',
  boards: [],
  mechanism: { view: 'queue', service: '*', operation: 'write', id: 'cut' },
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'later',
    [['sold-twice', '>=', 1]],
    [
      ['sold-twice', 'is', 0],
      ['empty', 'is', 0],
    ],
    [
      ['sold-twice', 'is', 0],
      ['empty', '>=', 1],
    ],
  ),
  further: { chapters: ['cut'], demos: ['room'] },
  nextSystem: 'big-billion-days',
  chapters: [
    {
      id: 'rush',
      columns: [
        mustBeZeroColumn('sold-twice'),
        ideallyZeroColumn('empty'),
        ideallyZeroColumn('retried'),
        { reading: 'last-answer', goal: ['last-answer', '<=', 5000], related: ['last-berth'] },
      ],
    },
    {
      id: 'cut',
      columns: [
        mustBeZeroColumn('sold-twice'),
        ideallyZeroColumn('empty'),
        ideallyZeroColumn('gave-up'),
      ],
    },
  ],
  demos: [
    rush(
      'later',
      'later',
      captionStepWhen('demo.later.2', ['sold-twice', '>=', 1]),
      captionStepWhen('demo.later.3', ALL_ANSWERED, ['delhi-copy', 'is', 'merged-copies']),
    ),
    rush(
      'quota',
      'split',
      captionStepWhen('demo.quota.2', SOLD_OUT),
      captionStepWhen('demo.quota.3', ALL_ANSWERED),
    ),
    rush(
      'plain',
      'plain',
      captionStepWhen('demo.plain.2', ['retried', '>=', 40]),
      NEARLY_DONE,
      captionStepWhen('demo.plain.3', ALL_ANSWERED),
    ),
    rush(
      'room',
      'room',
      captionStepWhen('demo.room.2', FULL, ['in-room', '>=', 1]),
      NEARLY_DONE,
      captionStepWhen('demo.room.3', ALL_ANSWERED),
    ),
    ...[
      rush(
        'cut-later',
        'later',
        captionStepWhen('demo.cut-later.2', ['sold-twice', '>=', 1]),
        captionStepWhen('demo.cut-later.3', ALL_ANSWERED),
      ),
      rush(
        'cut',
        'plain',
        captionStepWhen('demo.cut.2', FULL, ['mumbai-retrying', '>=', 1]),
        captionStepWhen('demo.cut.3', ['gave-up', '>=', 72]),
      ),
      rush(
        'split',
        'split',
        captionStepWhen('demo.split.2', ['mumbai-confirmed', '>=', 15]),
        captionStepWhen('demo.quota.3', ALL_ANSWERED),
      ),
    ].map(withMumbaiCutOff),
  ],
};
