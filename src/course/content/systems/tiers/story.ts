import type { Mechanism } from '../../../../engine/mechanism/types.ts';
import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import {
  captionStepWhen,
  predictionFor,
  predictionBeforeDemo,
} from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import {
  FLOOD_PERIOD,
  MEMBERSHIP_CHANGE_TIMES,
  REPAIRED_AT,
  PRICES_SERVICE,
  WORKLOAD_START,
  TIER_SITE_IDS,
  VILLAGE_CUT_AT,
} from './scenario.ts';

const lanes = TIER_SITE_IDS.map((id) => ({ id, site: id }));

/** The diagram that shows how one write spreads to the replicas. */
export const WRITE_SPREAD_VIEW: Mechanism = {
  view: 'spread',
  large: true,
  site: 'metro',
  hosts: TIER_SITE_IDS,
};

/**
 * The start time of the diagram in the monsoon demos. It is a little before the first partition, so
 * that the first step already has requests to show.
 */
const MONSOON_DIAGRAM_START = VILLAGE_CUT_AT - 5 * SECOND;

export const DEMO_READINGS: Readings = {
  'metro-answers': { measure: 'ok', site: 'metro', unit: 'count' },
  'metro-stale-in-floods': {
    measure: 'staleReads',
    site: 'metro',
    from: 'partition',
    unit: 'count',
  },
};

/**
 * Builds a demo in the dry season. These demos all end at the same time, so that their counts can
 * be compared.
 */
const dry = (id: string, ...steps: DemoStep[]): Demo => ({
  id,
  strategy: id,
  boards: [],
  from: WORKLOAD_START + 2 * SECOND,
  steps: [
    // Delay the caption until the village's first price has reached every replica.
    { after: ms(3500), caption: `demo.${id}.1` },
    ...steps,
    { after: 28 * SECOND, when: [['metro-answers', '>=', 1]], caption: `demo.${id}.3` },
  ],
  endings: [{ caption: `end.${id}` }],
});

const monsoon = (strategy: string, firstCut: string, secondCut: string): Demo => {
  const id = `monsoon-${strategy}`;
  return {
    id,
    chapter: 'monsoon',
    strategy,
    variant: 'monsoon',
    mechanism: { view: 'lanes', id: 'monsoon', by: 'time', lanes, from: MONSOON_DIAGRAM_START },
    from: VILLAGE_CUT_AT - SECOND,
    steps: [
      { caption: `demo.${id}.1` },
      { ...captionStepWhen(`demo.${id}.2`, [firstCut, '>=', 5]), after: 5 * SECOND },
      {
        ...captionStepWhen(`demo.${id}.3`, [secondCut, '>=', 5]),
        after: REPAIRED_AT - VILLAGE_CUT_AT - SECOND,
      },
    ],
    endings: [{ caption: `end.${id}` }],
  };
};

const grow = (id: string, ...steps: DemoStep[]): Demo => ({
  id,
  chapter: 'grow',
  variant: id,
  omit: [],
  boards: [],
  mechanism: {
    view: 'lanes',
    id: 'grow',
    by: 'time',
    lanes,
    from: MEMBERSHIP_CHANGE_TIMES.early - 2 * SECOND,
  },
  from: MEMBERSHIP_CHANGE_TIMES.early,
  steps: steps.map((step, at) => ({ ...step, caption: `demo.${id}.${at + 1}` })),
  endings: [{ caption: `end.${id}` }],
});
const sinceGrowth = (at: number): DemoStep => ({ after: at - MEMBERSHIP_CHANGE_TIMES.early });
const FLOOD_ENDS = sinceGrowth(FLOOD_PERIOD.to - ms(100));

const LEVELS = ['ONE', 'QUORUM', 'ALL'];
const levels = (write: number, read: number) => ({
  id: `w${write}-r${read}`,
  settings: Object.entries({ write, read }).map(([field, replicas]) => ({
    path: `services.${PRICES_SERVICE}.${field}`,
    value: LEVELS[replicas - 1]!,
  })),
});

export const STORY: SystemStory = {
  exercise: {
    options: [levels(1, 1), levels(1, 2), levels(2, 1), levels(2, 2), levels(3, 1)],
    at: 44 * SECOND,
    goal: ['stale', 'is', 0],
    price: 'village-wait',
    mechanism: WRITE_SPREAD_VIEW,
  },
  prediction: predictionFor(
    'quorum',
    [
      ['village-wait', '>=', 200],
      ['metro-wait', '<=', 199],
    ],
    [
      ['village-wait', '>=', 200],
      ['metro-wait', '>=', 200],
    ],
    [
      ['village-wait', '<=', 199],
      ['metro-wait', '<=', 199],
    ],
  ),
  predictions: [
    predictionBeforeDemo(
      'one',
      [['village-wait', '>=', 200]],
      [
        ['village-wait', '<=', 199],
        ['stale', 'is', 0],
      ],
      [
        ['village-wait', '<=', 199],
        ['stale', '>=', 1],
      ],
    ),
    predictionBeforeDemo('by-tier', [['metro-stale', '>=', 1]], [['metro-stale', 'is', 0]]),
  ],
  further: { chapters: ['monsoon', 'grow'] },
  nextSystem: 'whatif',
  omit: ['delhi', 'bengaluru'],
  chapters: [
    {
      id: 'dry',
      columns: [
        { reading: 'metro-wait' },
        { reading: 'village-wait', goal: ['village-wait', '<=', 200] },
        ideallyZeroColumn('stale'),
      ],
    },
    {
      id: 'monsoon',
      columns: ['metro-unanswered', 'rural-unanswered', 'stale'].map(ideallyZeroColumn),
    },
    {
      id: 'grow',
      columns: [
        { reading: 'answered-in-flood', goal: ['answered-in-flood', '>=', 1] },
        ideallyZeroColumn('metro-unanswered'),
        mustBeZeroColumn('violations'),
      ],
    },
  ],
  demos: [
    dry('quorum', {
      wait: SECOND,
      ...captionStepWhen('demo.quorum.2', ['metro-answers', '>=', 8]),
    }),
    dry('one', { wait: SECOND, ...captionStepWhen('demo.one.2', ['stale', '>=', 1]) }),
    dry('by-tier'),
    monsoon('quorum', 'village-unanswered', 'metro-unanswered'),
    monsoon('by-tier', 'metro-stale-in-floods', 'metro-unanswered'),
    { ...monsoon('five', 'village-unanswered', 'town-unanswered'), omit: [] },
    grow(
      'grow-late',
      sinceGrowth(FLOOD_PERIOD.from + SECOND),
      sinceGrowth(MEMBERSHIP_CHANGE_TIMES.late + SECOND),
      {
        ...FLOOD_ENDS,
        when: [['answered-in-flood', 'is', 0]],
      },
    ),
    grow(
      'grow-early',
      sinceGrowth(MEMBERSHIP_CHANGE_TIMES.early + 3 * SECOND),
      sinceGrowth(FLOOD_PERIOD.from + SECOND),
      {
        ...FLOOD_ENDS,
        when: [['answered-in-flood', '>=', 1]],
      },
    ),
  ],
};
