import { SECOND } from '../../../../engine/model.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import {
  captionStepWhen,
  predictionFor,
  predictionBeforeDemo,
} from '../../../../engine/systems/story.ts';
import type { DemoAction, SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { JOINT_ACCOUNT_KEY, MUMBAI_FIBRE_IDS } from './scenario.ts';

const FROM = 5 * SECOND;
/**
 * The time from a demo's start to its fault. The fault falls halfway between two log shipments from
 * Mumbai to the standby.
 */
const FAULT_DELAY = ms(500);

export const DEMO_READINGS: Readings = {
  'at-risk': { measure: 'atRisk', unit: 'count' },
  'joint-payments': { measure: 'ok', manual: true, unit: 'count' },
  reopened: { measure: 'ok', site: 'hyderabad', from: FROM + FAULT_DELAY, unit: 'count' },
};

const pays = (client: string): DemoAction => ({
  kind: 'invoke',
  client,
  request: { kind: 'change', key: JOINT_ACCOUNT_KEY, change: { kind: 'pay', amount: 500 } },
});

const demo = (id: string, strategy: string, steps: DemoStep[]): Demo => ({
  id,
  strategy,
  from: FROM,
  steps,
  endings: [{ caption: `end.${id}` }],
});

const failover = (id: string): Demo =>
  demo(id, id, [
    { after: ms(300), action: pays('asha') },
    // Show the caption as late as possible before the crash, so that the follower has applied
    // Asha's payment by then. A follower applies a payment only after learning that it is
    // committed.
    { after: FAULT_DELAY - ms(10), caption: `demo.${id}.1` },
    { after: FAULT_DELAY, action: { kind: 'crash', host: 'mumbai' }, caption: 'say.crash' },
    captionStepWhen(`demo.${id}.3`, ['reopened', '>=', 20]),
  ]);

const partition = (id: string, strategy: string, ...more: DemoStep[]): Demo => ({
  ...demo(id, strategy, [
    { after: FAULT_DELAY, action: { kind: 'cut', fibres: MUMBAI_FIBRE_IDS }, caption: 'say.cut' },
    captionStepWhen(`demo.${id}.2`, ['reopened', '>=', 1]),
    { after: 10 * SECOND, action: pays('asha') },
    { wait: ms(500), action: pays('ravi') },
    // Delay the caption until the follower's label on the map also shows Ravi's payment.
    { wait: ms(300), caption: `demo.${id}.3` },
    ...more,
  ]),
  chapter: 'cut',
});

const PREDICTION = predictionFor(
  'async',
  [['lost', 'is', 0]],
  [['lost', 'is', 1]],
  [['lost', '>=', 2]],
);

export const STORY: SystemStory = {
  prediction: PREDICTION,
  predictions: [
    { ...PREDICTION, demo: 'sync' },
    predictionBeforeDemo(
      'split-brain',
      [['joint-payments', 'is', 0]],
      [['joint-payments', 'is', 1]],
      [['joint-payments', 'is', 2]],
    ),
    predictionBeforeDemo(
      'majority',
      [['joint-payments', 'is', 0]],
      [['joint-payments', 'is', 1]],
      [['joint-payments', 'is', 2]],
    ),
  ],
  nextSystem: 'migration',
  omit: ['bengaluru'],
  chapters: [
    {
      id: 'crash',
      columns: [
        mustBeZeroColumn('lost', 'rpo'),
        { reading: 'rto', goal: ['rto', '<=', 2000] },
        { reading: 'median', goal: ['median', '<=', 20] },
      ],
    },
    {
      id: 'cut',
      columns: [
        mustBeZeroColumn('lost', 'split-brain'),
        ideallyZeroColumn('rto-mumbai'),
        { reading: 'rto', goal: ['rto', '<=', 2000] },
      ],
    },
  ],
  demos: [
    failover('async'),
    failover('sync'),
    partition(
      'split-brain',
      'async',
      { action: { kind: 'repair' } },
      captionStepWhen('say.repair', ['at-risk', 'is', 0]),
    ),
    { ...partition('majority', 'majority'), omit: [] },
  ],
};
