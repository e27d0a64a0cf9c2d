import type { ReadingCondition } from '../../../../engine/reading/conditions.ts';
import type { Mechanism } from '../../../../engine/mechanism/types.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo } from '../../../../engine/systems/story.ts';
import type { SystemSetup } from '../../../../engine/systems/system.ts';
import { DELHI_SATELLITE_FIBRES } from './scenario.ts';

const today = { strategy: 'today', mode: 'cp' } as const;
const refused = { measure: 'unanswered', unit: 'count' } as const;

/**
 * The time from which the exercise measures requests. It skips the partition's first second,
 * because any detour takes a moment to find.
 */
const REROUTED = ms(11_000);

export const DEMO_READINGS: Readings = {
  'today-p50': { measure: 'latency', percentile: 50, operation: 'write', ...today, unit: 'ms' },
  'today-delhi-unanswered': { ...refused, site: 'delhi', ...today },
  'south-unanswered': { ...refused, site: ['mumbai', 'bengaluru'] },
  unanswered: refused,
  'let-down': {
    op: 'plus',
    of: [
      { measure: 'unanswered', site: 'delhi', from: REROUTED },
      { measure: 'staleReads', site: 'delhi', from: REROUTED },
    ],
    unit: 'count',
  },
  'delhi-wait': {
    measure: 'latency',
    percentile: 50,
    operation: 'write',
    site: 'delhi',
    from: REROUTED,
    unit: 'ms',
  },
  'since-cut': { measure: 'elapsed', since: 'partition', unit: 'ms' },
  'delhi-served': { measure: 'ok', site: 'delhi', from: 'partition', unit: 'count' },
};

export const WAITING_TIMES_VIEW: Mechanism = {
  view: 'waits',
  large: true,
  operation: 'write',
  from: ms(2000),
  span: ms(300),
};

const DELHI_UNANSWERED: ReadingCondition = ['delhi-unanswered', '>=', 20];

/**
 * Builds a demo in which a storm cuts Delhi off. Every demo ends 5 s into the partition, so that
 * their counts can be compared.
 */
const storm = (
  id: string,
  setup: SystemSetup,
  effect: ReadingCondition,
  caption = `demo.${id}.3`,
): Demo => ({
  id,
  ...setup,
  from: ms(9500),
  steps: [
    { caption: `demo.${id}.1` },
    { when: [['since-cut', '>=', 400]], caption: 'say.storm' },
    { after: ms(5500), when: [effect], caption },
  ],
  endings: [{ caption: `end.${id}` }],
});
const cp = (strategy: string): SystemSetup => ({ strategy, variant: 'storm-mumbai' });

const SOUTH_SATELLITE = 'mumbai-bengaluru-satellite';
const withSatellites = (demo: Demo): Demo => ({ ...demo, omit: [SOUTH_SATELLITE] });

const PREDICTION = predictionFor(
  'today',
  [
    ['unanswered', '>=', 1],
    ['stale-reads', 'is', 0],
  ],
  [['stale-reads', '>=', 1]],
  [
    ['unanswered', 'is', 0],
    ['stale-reads', 'is', 0],
  ],
);

export const STORY: SystemStory = {
  exercise: {
    options: [
      { id: 'no-delay', ...cp('nothing') },
      { id: 'alone', strategy: 'today', variant: 'ap' },
      { id: 'high', ...cp('high-satellite') },
      { id: 'low', ...cp('low-satellites') },
    ],
    at: ms(15_000),
    goal: ['let-down', 'is', 0],
    price: 'delhi-wait',
    mechanism: { ...WAITING_TIMES_VIEW, from: REROUTED },
  },
  prediction: PREDICTION,
  predictions: [
    { ...PREDICTION, demo: 'no-delay' },
    { ...PREDICTION, demo: 'no-delay-ap' },
  ],
  further: { chapters: ['links'], demos: ['radio'] },
  nextSystem: 'ledgers',
  boards: [],
  omit: [...DELHI_SATELLITE_FIBRES, SOUTH_SATELLITE],
  chapters: [
    {
      id: 'speed',
      columns: [
        { reading: 'payment-p50' },
        ideallyZeroColumn('unanswered'),
        mustBeZeroColumn('stale-reads'),
      ],
    },
    {
      id: 'links',
      columns: [ideallyZeroColumn('delhi-unanswered'), ideallyZeroColumn('south-unanswered')],
    },
  ],
  demos: [
    storm('today', cp('today'), DELHI_UNANSWERED, 'say.refuses'),
    storm('radio', cp('radio'), DELHI_UNANSWERED, 'say.refuses'),
    storm('no-delay', cp('nothing'), DELHI_UNANSWERED, 'say.refuses'),
    storm('no-delay-ap', { strategy: 'nothing', variant: 'ap' }, ['stale-reads', '>=', 1]),
    ...[
      storm('coin', { strategy: 'heads' }, ['south-unanswered', '>=', 20]),
      withSatellites(storm('high-satellite', cp('high-satellite'), DELHI_UNANSWERED)),
      withSatellites(storm('satellites', cp('low-satellites'), ['delhi-served', '>=', 20])),
    ].map((demo): Demo => ({
      ...demo,
      chapter: 'links',
      // Use the small diagram, to leave room for the map, which shows the alternative links.
      mechanism: { ...WAITING_TIMES_VIEW, large: false },
    })),
  ],
  endings: [
    { if: [['violations', '>=', 1]], caption: 'end.violations' },
    {
      if: [
        ['south-unanswered', '>=', 'delhi-unanswered'],
        ['south-unanswered', '>=', 20],
      ],
      caption: 'end.south',
    },
    { if: [['delhi-unanswered', '>=', 1]], caption: 'end.refused' },
    { caption: 'end.answered' },
  ],
};
