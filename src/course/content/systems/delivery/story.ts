import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { DemoAction, SystemStory, Demo } from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { positionLagReading, metresTravelledIn } from './claims.ts';
import {
  PARTITION_EVENT,
  REPLICA_SWITCH_EVENT,
  HEAL_EVENT,
  CLOCK_SKEW_EVENT,
  RIDER_TRACK,
  deliveryScenario,
} from './scenario.ts';

const asha = { client: RIDER_TRACK.watcher };

export const DEMO_READINGS: Readings = {
  'stale-reads': { measure: 'staleReads', ...asha, unit: 'count' },
  // A position is stored as the time at which the rider was there. So the current time minus the
  // last value read is the age of the displayed position.
  'behind-now': metresTravelledIn({
    op: 'minus',
    of: [
      { measure: 'elapsed', since: 0 },
      { measure: 'lastRead', ...asha },
    ],
  }),
  'behind-in-cut': positionLagReading(100, { ...asha, from: 'partition', to: 'heal' }),
  'reads-in-cut': { measure: 'requests', ...asha, from: 'partition', unit: 'count' },
  'reads-after-repair': { measure: 'requests', ...asha, from: 'heal', unit: 'count' },
};

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  // Only the rider Imran and the customer Asha are active, so that the page's counts cover only
  // their requests.
  'one-ride': {
    settings: ['rider', 'customer'].map((role) => ({
      path: `clients.${role}-*.workload.start`,
      value: deliveryScenario.duration,
    })),
  },
};

// `where` is the cut's position along each fibre, in thousandths of its length. Keep it off-centre,
// or the cut's label on the map would cover the delivery rider's marker.
const cut: DemoAction = { kind: 'cut', fibres: PARTITION_EVENT.fibres, where: [750, 300] };

const partition = (id: string, strategy: string, symptom: string): Demo => ({
  id,
  strategy,
  variant: 'one-ride',
  from: ms(12_000),
  steps: [
    { action: cut, caption: 'say.cut' },
    captionStepWhen(`demo.${id}.2`, [symptom, '>=', 2]),
    captionStepWhen(`demo.${id}.3`, ['reads-in-cut', '>=', 10]),
  ],
  endings: [{ caption: `end.${id}` }],
});

/**
 * Builds a demo with a partition and a clock skew. The faults are the same as in the scenario
 * variant `partition`.
 */
const skewedClock = (id: string): Demo => ({
  id,
  chapter: 'clock',
  strategy: id,
  variant: 'one-ride',
  from: PARTITION_EVENT.at,
  steps: [
    { action: cut },
    {
      after: CLOCK_SKEW_EVENT.at - PARTITION_EVENT.at,
      action: { kind: 'skew', host: CLOCK_SKEW_EVENT.host, offset: CLOCK_SKEW_EVENT.offset },
      caption: 'say.skew',
    },
    {
      after: REPLICA_SWITCH_EVENT.at - PARTITION_EVENT.at,
      ...captionStepWhen(`demo.${id}.2`, ['behind-now', '<=', 40]),
    },
    { after: HEAL_EVENT.at - PARTITION_EVENT.at, action: { kind: 'repair' } },
    captionStepWhen(`demo.${id}.3`, ['reads-after-repair', '>=', 2]),
  ],
  endings: [{ caption: `end.${id}` }],
});

const BEHIND = { reading: 'behind-now', goal: ['behind-now', '<=', 40] } as const;

const PREDICTION = predictionFor(
  'stale',
  [
    ['stale-reads', '>=', 1],
    ['refused', 'is', 0],
  ],
  [
    ['stale-reads', 'is', 0],
    ['refused', 'is', 0],
  ],
  [['refused', '>=', 1]],
);

export const STORY: SystemStory = {
  prediction: PREDICTION,
  predictions: [{ ...PREDICTION, demo: 'refuse' }],
  further: { chapters: ['clock'] },
  nextSystem: 'whatsapp',
  boards: ['bkc', 'andheri'],
  chapters: [
    {
      id: 'cut',
      columns: [BEHIND, ideallyZeroColumn('stale-reads'), ideallyZeroColumn('refused')],
    },
    {
      id: 'clock',
      columns: [
        { reading: 'behind-in-cut', goal: ['behind-in-cut', '<=', 40] },
        mustBeZeroColumn('back'),
        BEHIND,
      ],
    },
  ],
  demos: [
    partition('stale', 'clock', 'stale-reads'),
    partition('refuse', 'majority', 'refused'),
    skewedClock('clock'),
    skewedClock('sequence'),
  ],
  endings: [
    { if: [['back', '>=', 1]], caption: 'end.back' },
    { if: [['refused', '>=', 1]], caption: 'end.refused' },
    { if: [['worst', '>=', 0]], caption: 'end.answered' },
    { caption: 'end.no-reads' },
  ],
};
