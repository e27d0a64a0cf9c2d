import type { LanesMechanism } from '../../mechanism/types.ts';
import { SECOND } from '../../model.ts';
import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { ideallyZero } from '../controls.ts';
import { on, predict, askBefore } from '../story.ts';
import type { SystemStory, Demo, DemoStep } from '../story.ts';
import { REPAIR, START, TIERS, VILLAGE_CUT } from './scenario.ts';

const lanes = TIERS.map((id) => ({ id, site: id }));

export const LANES: LanesMechanism = {
  view: 'lanes',
  by: 'median',
  operation: 'read',
  lanes,
  span: ms(500),
};

/** The monsoon's requests count from a little before the first cut, so that its first step has some to show. */
const RAIN = VILLAGE_CUT - 5 * SECOND;

export const STORY_READINGS: Readings = {
  'metro-answers': { measure: 'ok', site: 'metro', unit: 'count' },
  'rural-unanswered-in-rain': {
    measure: 'unanswered',
    site: ['town', 'village'],
    from: RAIN,
    unit: 'count',
  },
  'stale-in-floods': { measure: 'staleReads', from: RAIN, unit: 'count' },
  'metro-stale-in-floods': {
    measure: 'staleReads',
    site: 'metro',
    from: 'partition',
    unit: 'count',
  },
};

/** A season's demos end at the same moment, so that their counts compare. */
const dry = (id: string, ...steps: DemoStep[]): Demo => ({
  id,
  strategy: id,
  boards: [],
  from: START + 2 * SECOND,
  steps: [
    { say: `try.${id}.1` },
    ...steps,
    { after: 28 * SECOND, when: [['metro-answers', '>=', 1]], say: `try.${id}.3` },
  ],
  endings: [{ say: `end.${id}` }],
});

const monsoon = (strategy: string, firstCut: string, secondCut: string): Demo => {
  const id = `monsoon-${strategy}`;
  return {
    id,
    chapter: 'monsoon',
    strategy,
    variant: 'monsoon',
    mechanism: { view: 'lanes', id: 'monsoon', by: 'time', lanes, from: RAIN },
    from: VILLAGE_CUT - SECOND,
    steps: [
      { say: `try.${id}.1` },
      { ...on(`try.${id}.2`, [firstCut, '>=', 5]), after: 5 * SECOND },
      { ...on(`try.${id}.3`, [secondCut, '>=', 5]), after: REPAIR - VILLAGE_CUT - SECOND },
    ],
    endings: [{ say: `end.${id}` }],
  };
};

export const STORY: SystemStory = {
  prediction: predict(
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
    askBefore(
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
    askBefore('by-tier', [['metro-stale', '>=', 1]], [['metro-stale', 'is', 0]]),
  ],
  further: { chapters: ['monsoon'] },
  nextSystem: 'whatif',
  omit: ['delhi', 'bengaluru'],
  chapters: [
    {
      id: 'dry',
      columns: [
        { reading: 'metro-wait' },
        { reading: 'village-wait', goal: ['village-wait', '<=', 200] },
        ideallyZero('stale'),
      ],
    },
    {
      id: 'monsoon',
      columns: ['metro-unanswered', 'rural-unanswered-in-rain', 'stale-in-floods'].map(ideallyZero),
    },
  ],
  tries: [
    dry('quorum', { wait: SECOND, ...on('try.quorum.2', ['metro-answers', '>=', 8]) }),
    dry('one', { wait: SECOND, ...on('try.one.2', ['stale', '>=', 1]) }),
    dry('by-tier'),
    monsoon('quorum', 'village-unanswered', 'metro-unanswered'),
    monsoon('by-tier', 'metro-stale-in-floods', 'metro-unanswered'),
    { ...monsoon('five', 'village-unanswered', 'town-unanswered'), omit: [] },
  ],
};
