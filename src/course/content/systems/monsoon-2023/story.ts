import type { Condition } from '../../../../engine/reading/conditions.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZero, mustBeZero } from '../../../../engine/systems/controls.ts';
import { on, predict } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import type { Variant } from '../../../../engine/systems/system.ts';
import { REFUSED } from './controls.ts';
import { hour, monsoon } from './scenario.ts';

const ORDER = { service: 'orders', key: 'order-1' };
const REPLICAS = monsoon.hosts.map(
  ({ id }) => ({ measure: 'stored', service: ORDER.service, host: id }) as const,
);

const ELSEWHERE = monsoon.sites.map(({ id }) => id).filter((id) => id !== 'andheri');
const lostWrites = { measure: 'lostWrites', service: ORDER.service, unit: 'count' } as const;

export const STORY_READINGS: Readings = {
  status: { measure: 'stored', ...ORDER, host: 'andheri', unit: 'count' },
  'andheri-lost': { ...lostWrites, site: 'andheri' },
  'others-lost': { ...lostWrites, site: ELSEWHERE },
  'replica-spread': {
    op: 'minus',
    of: [
      { op: 'max', of: REPLICAS },
      { op: 'min', of: REPLICAS },
    ],
    unit: 'count',
  },
  'answers-gained': {
    op: 'minus',
    of: [{ ...REFUSED, strategy: 'hands-off' }, REFUSED],
    unit: 'count',
  },
  'updates-unanswered': { ...REFUSED, operation: 'write', unit: 'count' },
  'andheri-served': { ...REFUSED, measure: 'ok', from: hour(5), unit: 'count' },
  'reads-alone': { ...REFUSED, measure: 'ok', operation: 'read', minority: true, unit: 'count' },
  'refused-last-hour': { ...REFUSED, last: hour(1), unit: 'count' },
  'requests-last-hour': { ...REFUSED, measure: 'requests', last: hour(1), unit: 'count' },
};

/**
 * A scenario variant without background clients and without scheduled events. Only the demo's own
 * steps change an order, or cut and repair cables.
 */
export const STORY_VARIANTS: Readonly<Record<string, Variant>> = {
  'one-order': {
    settings: [
      ...monsoon.timeline.map(({ id }) => ({ path: `timeline.${id}.off`, value: true })),
      ...monsoon.clients
        .filter(({ workload }) => workload)
        .map(({ id }) => ({ path: `clients.${id}.workload.start`, value: monsoon.duration })),
    ],
  },
};

const STATUS = { cooked: 1, delivered: 3 };

const marks = (client: string, amount: number, caption: string): DemoStep => ({
  wait: ms(1500),
  action: {
    kind: 'invoke',
    client,
    request: { kind: 'change', key: ORDER.key, change: { kind: 'add', amount } },
  },
  caption,
});

/**
 * Builds a demo of two conflicting updates. The delivery rider marks an order as delivered in the
 * partitioned site, Andheri. Later the kitchen, on the other side of the partition, marks it as
 * cooked.
 */
const oneOrder = (
  id: string,
  strategy: string,
  result: Condition[],
  ...setup: DemoStep[]
): Demo => ({
  id,
  strategy,
  variant: 'one-order',
  from: ms(3000),
  view: ORDER,
  mechanism: { view: 'values', id: 'order' },
  steps: [
    ...setup,
    { action: { kind: 'cut', fibres: ['western-line', 'airoli'] } },
    marks('ravi', STATUS.delivered, `demo.${id}.1`),
    marks('asha', STATUS.cooked, 'say.cooked'),
    { wait: ms(1500), action: { kind: 'repair' } },
    { wait: ms(1500), ...on(`demo.${id}.3`, REPLICAS_AGREE, ...result) },
  ],
  endings: [{ caption: `end.${id}` }],
});

const START = 3.8;

/**
 * Returns a demo step that waits until the fictional clock reaches the hour `time`, and then until
 * the conditions hold.
 */
const at = (time: number, caption: string, ...when: Condition[]): DemoStep => ({
  after: Math.round(hour(time - START)),
  ...on(caption, ...when),
});

const night = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  id,
  chapter: 'night',
  strategy,
  from: hour(START),
  view: ORDER,
  // Draw the requests instead of the replicas' logs. By the end the logs agree again, and no longer
  // show which requests were refused.
  mechanism: {
    view: 'lanes',
    id: id === 'forward' ? 'merge' : 'night',
    by: 'time',
    operation: 'write',
    lanes: [
      { id: 'andheri', site: 'andheri' },
      { id: 'others', site: ELSEWHERE },
    ],
  },
  steps,
  endings: [{ caption: `end.${id}` }],
});

const SERVED: Condition = ['andheri-served', '>=', 1];
const LOST: Condition = ['orders-lost', '>=', 1];
const NONE_LOST: Condition = ['orders-lost', 'is', 0];
/**
 * The condition that all replicas hold the same value. Demos wait for it before a final caption,
 * because an update that is still in flight would look like a failed repair.
 */
const REPLICAS_AGREE: Condition = ['replica-spread', 'is', 0];

const PREDICTION = predict(
  'refuse',
  [['status', 'is', 0]],
  [['status', 'is', 1]],
  [['status', 'is', 3]],
);

export const STORY: SystemStory = {
  prediction: PREDICTION,
  predictions: [
    { ...PREDICTION, demo: 'last-write' },
    { ...PREDICTION, demo: 'merge' },
  ],
  further: { chapters: ['night'] },
  nextSystem: 'bank',
  boards: [],
  clock: { hour: hour(1) },
  chapters: [
    { id: 'order', columns: [ideallyZero('updates-unanswered'), mustBeZero('orders-lost')] },
    {
      id: 'night',
      columns: [
        ideallyZero('updates-unanswered'),
        mustBeZero('orders-lost'),
        ideallyZero('reads-alone'),
      ],
    },
  ],
  demos: [
    oneOrder('refuse', 'hands-off', [['status', 'is', STATUS.cooked], NONE_LOST]),
    oneOrder('last-write', 'stay', [['status', 'is', STATUS.cooked], LOST], {
      action: { kind: 'mode', mode: 'ap' },
    }),
    oneOrder('merge', 'forward', [['status', 'is', STATUS.delivered], NONE_LOST]),
    night(
      'hands-off',
      'hands-off',
      at(7, 'say.refused', ['andheri-served', 'is', 0]),
      at(12.5, 'say.caught-up', SERVED, NONE_LOST, REPLICAS_AGREE),
    ),
    night(
      'stay',
      'stay',
      at(7, 'say.ap', SERVED),
      at(12.5, 'say.overwritten', LOST, REPLICAS_AGREE),
    ),
    night(
      'forward',
      'forward',
      at(7, 'say.forward', SERVED),
      at(12.5, 'say.merged', NONE_LOST, REPLICAS_AGREE),
    ),
  ],
  endings: [
    {
      if: [
        ['orders-lost', '>=', 1],
        ['answers-gained', '>=', 1],
      ],
      caption: 'end.traded',
    },
    { if: [['orders-lost', '>=', 1]], caption: 'end.lost' },
    { if: [['violations', '>=', 1]], caption: 'end.diverged' },
    { if: [['answers-gained', '>=', 1]], caption: 'end.gained' },
    { if: [['andheri-unanswered', '>=', 1]], caption: 'end.refused' },
    { caption: 'end.calm' },
  ],
};
