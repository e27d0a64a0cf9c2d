import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { COLD_START_TIME } from './claims.ts';
import { FIRST_ORDER_TIME, LIST_READ_COUNT } from './read-model.ts';
import { INITIAL_BALANCE, dinerKey, cablesToService, lunchOrderBy } from './scenario.ts';

/** The time at which the demos start. By then, all background customers have begun to order. */
const BUSY = 12 * SECOND;

export const DEMO_READINGS: Readings = {
  'meera-paid': {
    op: 'minus',
    of: [INITIAL_BALANCE, { measure: 'stored', service: 'pay', key: dinerKey('meera') }],
    unit: 'rupees',
  },
  'meera-unfinished': { measure: 'inProgress', client: 'meera', unit: 'count' },
  'meera-wait': { measure: 'completionTime', client: 'meera', stage: 'served', unit: 'ms' },
};

const demo = (id: string, steps: DemoStep[]): Demo => ({
  id,
  from: BUSY,
  view: { service: 'desk', key: dinerKey('meera') },
  steps,
  endings: [{ caption: `end.${id}` }],
});

/**
 * Builds a demo in which Meera's order is sent to the kitchen service after 5 s, while that service
 * is cut off.
 */
const kitchenOff = (id: string): Demo =>
  demo(id, [
    { action: lunchOrderBy('meera') },
    { when: [['meera-paid', '>=', 1]] },
    { wait: ms(100), caption: 'say.ordered' },
    { after: ms(3000), action: { kind: 'cut', fibres: cablesToService('kitchen') } },
    { after: ms(6200), caption: `demo.${id}.2` },
    { after: ms(8000), action: { kind: 'repair' } },
    { ...captionStepWhen(`demo.${id}.3`, ['meera-unfinished', 'is', 0]), wait: ms(1500) },
  ]);

const coldStart = (id: string): Demo => ({
  ...demo(id, [
    { after: ms(100), caption: 'say.cold' },
    { after: ms(1100), caption: `demo.${id}.2` },
    { when: [['meera-paid', '>=', 1]] },
    { wait: ms(200), caption: `demo.${id}.3` },
  ]),
  chapter: 'cold-start',
  variant: 'cold-start',
  from: COLD_START_TIME,
});

const list = (id: string, symptom: string): Demo => ({
  id,
  chapter: 'list',
  variant: id,
  from: FIRST_ORDER_TIME,
  view: { service: 'orders', key: dinerKey('meera') },
  mechanism: { view: 'log', id: 'list' },
  steps: [
    { after: ms(50), caption: `demo.${id}.1` },
    captionStepWhen(`demo.${id}.2`, [symptom, '>=', 1]),
    captionStepWhen(`demo.${id}.3`, ['lists', 'is', LIST_READ_COUNT]),
  ],
  endings: [{ caption: `end.${id}` }],
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'dual-write',
    [['meera-wait', 'is', null]],
    [['meera-wait', '>=', 6001]],
    [['meera-wait', '<=', 6000]],
  ),
  further: { chapters: ['list', 'cold-start'] },
  nextSystem: 'upi-evening',
  boards: [],
  chapters: [
    {
      id: 'kitchen',
      columns: [
        mustBeZeroColumn('no-lunch'),
        { reading: 'meera-wait', goal: ['meera-wait', '<=', 6000] },
      ],
    },
    { id: 'list', columns: [ideallyZeroColumn('stale-lists'), ideallyZeroColumn('forwarded')] },
    { id: 'cold-start', columns: [mustBeZeroColumn('done-twice'), { reading: 'meera-paid' }] },
  ],
  demos: [
    { ...kitchenOff('dual-write'), strategy: 'dual-write' },
    kitchenOff('outbox'),
    list('read-model', 'stale-lists'),
    list('own-writes', 'forwarded'),
    { ...coldStart('no-key'), strategy: 'no-key' },
    coldStart('key'),
  ],
};
