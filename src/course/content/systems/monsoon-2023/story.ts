import type { ReadingCondition } from '../../../../engine/reading/conditions.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { REFUSED_AT_ANDHERI_READING } from './controls.ts';
import { fictionalHoursToMicros, monsoonScenario } from './scenario.ts';

const ORDER = { service: 'orders', key: 'order-1' };
const REPLICAS = monsoonScenario.hosts.map(
  ({ id }) => ({ measure: 'stored', service: ORDER.service, host: id }) as const,
);

const ELSEWHERE = monsoonScenario.sites.map(({ id }) => id).filter((id) => id !== 'andheri');
const lostWrites = { measure: 'lostWrites', service: ORDER.service, unit: 'count' } as const;

export const DEMO_READINGS: Readings = {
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
    of: [{ ...REFUSED_AT_ANDHERI_READING, strategy: 'hands-off' }, REFUSED_AT_ANDHERI_READING],
    unit: 'count',
  },
  'updates-unanswered': { ...REFUSED_AT_ANDHERI_READING, operation: 'write', unit: 'count' },
  'andheri-served': {
    ...REFUSED_AT_ANDHERI_READING,
    measure: 'ok',
    from: fictionalHoursToMicros(5),
    unit: 'count',
  },
  'reads-alone': {
    ...REFUSED_AT_ANDHERI_READING,
    measure: 'ok',
    operation: 'read',
    minority: true,
    unit: 'count',
  },
  'refused-last-hour': {
    ...REFUSED_AT_ANDHERI_READING,
    last: fictionalHoursToMicros(1),
    unit: 'count',
  },
  'requests-last-hour': {
    ...REFUSED_AT_ANDHERI_READING,
    measure: 'requests',
    last: fictionalHoursToMicros(1),
    unit: 'count',
  },
};

/**
 * A scenario variant without background clients and without scheduled events. Only the demo's own
 * steps change an order, or cut and repair cables.
 */
export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  'one-order': {
    settings: [
      ...monsoonScenario.timeline.map(({ id }) => ({ path: `timeline.${id}.off`, value: true })),
      ...monsoonScenario.clients
        .filter(({ workload }) => workload)
        .map(({ id }) => ({
          path: `clients.${id}.workload.start`,
          value: monsoonScenario.duration,
        })),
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
 * Builds a demo of two conflicting updates to one food order. A delivery rider at the isolated site
 * Andheri marks the order as delivered. Later the kitchen, on the other side of the partition,
 * marks it as cooked.
 */
const oneOrder = (
  id: string,
  strategy: string,
  result: ReadingCondition[],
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
    { wait: ms(1500), ...captionStepWhen(`demo.${id}.3`, REPLICAS_AGREE, ...result) },
  ],
  endings: [{ caption: `end.${id}` }],
});

const START = 3.8;

/**
 * Returns a demo step that waits until the fictional clock reaches the hour `time`, and then until
 * the conditions hold.
 */
const at = (time: number, caption: string, ...when: ReadingCondition[]): DemoStep => ({
  after: Math.round(fictionalHoursToMicros(time - START)),
  ...captionStepWhen(caption, ...when),
});

const night = (id: string, strategy: string, ...steps: DemoStep[]): Demo => ({
  id,
  chapter: 'night',
  strategy,
  from: fictionalHoursToMicros(START),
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

const SERVED: ReadingCondition = ['andheri-served', '>=', 1];
const LOST: ReadingCondition = ['orders-lost', '>=', 1];
const NONE_LOST: ReadingCondition = ['orders-lost', 'is', 0];
/**
 * The condition that all replicas hold the same value. Demos wait for it before their final
 * caption. Otherwise an update could still be in flight, and the replicas would seem to disagree
 * even though the partition has healed.
 */
const REPLICAS_AGREE: ReadingCondition = ['replica-spread', 'is', 0];

const PREDICTION = predictionFor(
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
  clock: { hour: fictionalHoursToMicros(1) },
  chapters: [
    {
      id: 'order',
      columns: [ideallyZeroColumn('updates-unanswered'), mustBeZeroColumn('orders-lost')],
    },
    {
      id: 'night',
      columns: [
        ideallyZeroColumn('updates-unanswered'),
        mustBeZeroColumn('orders-lost'),
        ideallyZeroColumn('reads-alone'),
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
