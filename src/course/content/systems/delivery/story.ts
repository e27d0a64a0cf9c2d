import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZero, mustBeZero } from '../../../../engine/systems/controls.ts';
import { on, predict } from '../../../../engine/systems/story.ts';
import type { Action, SystemStory, Demo } from '../../../../engine/systems/story.ts';
import type { Variant } from '../../../../engine/systems/system.ts';
import { behind, metres } from './claims.ts';
import { CUT, HANDOVER, HEAL, SKEW, TRACK, delivery } from './scenario.ts';

const asha = { client: TRACK.watcher };

export const STORY_READINGS: Readings = {
  'stale-reads': { measure: 'staleReads', ...asha, unit: 'count' },
  // A position is stored as the time at which the rider was there. So the current time minus the
  // last value read is the age of the displayed position.
  'behind-now': metres({
    op: 'minus',
    of: [
      { measure: 'elapsed', since: 0 },
      { measure: 'lastRead', ...asha },
    ],
  }),
  'behind-in-cut': behind(100, { ...asha, from: 'partition', to: 'heal' }),
  'reads-in-cut': { measure: 'requests', ...asha, from: 'partition', unit: 'count' },
  'reads-after-repair': { measure: 'requests', ...asha, from: 'heal', unit: 'count' },
};

export const STORY_VARIANTS: Readonly<Record<string, Variant>> = {
  // Only the rider Imran and the customer Asha are active, so that the page's counts cover only
  // their requests.
  'one-ride': {
    settings: ['rider', 'customer'].map((role) => ({
      path: `clients.${role}-*.workload.start`,
      value: delivery.duration,
    })),
  },
};

// Cut the links off-centre, or the cut's label on the map would cover the delivery rider's marker.
const cut: Action = { kind: 'cut', fibres: CUT.fibres, where: [750, 300] };

const partition = (id: string, strategy: string, symptom: string): Demo => ({
  id,
  strategy,
  variant: 'one-ride',
  from: ms(12_000),
  steps: [
    { action: cut, caption: 'say.cut' },
    on(`demo.${id}.2`, [symptom, '>=', 2]),
    on(`demo.${id}.3`, ['reads-in-cut', '>=', 10]),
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
  from: CUT.at,
  steps: [
    { action: cut },
    {
      after: SKEW.at - CUT.at,
      action: { kind: 'skew', host: SKEW.host, offset: SKEW.offset },
      caption: 'say.skew',
    },
    { after: HANDOVER.at - CUT.at, ...on(`demo.${id}.2`, ['behind-now', '<=', 40]) },
    { after: HEAL.at - CUT.at, action: { kind: 'repair' } },
    on(`demo.${id}.3`, ['reads-after-repair', '>=', 2]),
  ],
  endings: [{ caption: `end.${id}` }],
});

const BEHIND = { reading: 'behind-now', goal: ['behind-now', '<=', 40] } as const;

const PREDICTION = predict(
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
    { id: 'cut', columns: [BEHIND, ideallyZero('stale-reads'), ideallyZero('refused')] },
    {
      id: 'clock',
      columns: [
        { reading: 'behind-in-cut', goal: ['behind-in-cut', '<=', 40] },
        mustBeZero('back'),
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
