import type { ReadingCondition } from '../../../../engine/reading/conditions.ts';
import type { Mechanism } from '../../../../engine/mechanism/types.ts';
import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type { SystemStory, Demo, DemoStep } from '../../../../engine/systems/story.ts';
import { READINGS } from './claims.ts';
import { fibresOfCut, walletWrite } from './scenario.ts';

const payments = { operation: 'write', change: 'pay', key: 'wallet' } as const;
const paid = { measure: 'amount', ...payments, outcome: 'ok' } as const;
const doubleSpendsAt = (strategy: string) => ({ ...READINGS['double-spends'], strategy });

export const DEMO_READINGS: Readings = {
  'quorum-double-spends': doubleSpendsAt('quorum'),
  'serial-double-spends': doubleSpendsAt('serial'),
  'local-serial-double-spends': doubleSpendsAt('local-serial'),
  paid: { ...paid, unit: 'rupees' },
  declined: { measure: 'requests', ...payments, outcome: 'declined', unit: 'count' },
  unanswered: { measure: 'unanswered', unit: 'count' },
  'longest-wait': {
    op: 'max',
    of: ['meera', 'kabir'].map((client) => ({ measure: 'lastLatency', client })),
    unit: 'ms',
  },
};

/** The diagram that shows how concurrent writes are put in order. */
export const WRITE_ORDER_VIEW: Mechanism = { view: 'order', large: true, span: ms(500) };

const ONE_PAID: ReadingCondition = ['paid', '>=', 300];
const BOTH_PAID: ReadingCondition = ['paid', '>=', 700];

/**
 * Returns demo steps in which the clients Meera and Kabir pay at the same instant. Together they
 * spend ₹700 from a shared wallet that holds ₹600.
 */
const bothPay = (wait: number): DemoStep[] => [
  { wait, action: walletWrite('meera', 'pay', 400) },
  { wait: 0, action: walletWrite('kabir', 'pay', 300) },
  { wait: ms(1), caption: 'say.both-pay' },
];

/**
 * Builds a demo of two concurrent payments at one consistency level. The caption that explains the
 * level is delayed by `firstRound`, so that the diagram already shows one round of messages.
 */
const race = (strategy: string, firstRound: number, ...steps: DemoStep[]): Demo => ({
  id: strategy,
  strategy,
  from: ms(1000),
  steps: [...bothPay(ms(20)), { wait: firstRound, caption: `demo.${strategy}.1` }, ...steps],
  endings: [{ caption: `end.${strategy}` }],
});

const withDelhiCutOff = (strategy: string, ...result: ReadingCondition[]): Demo => ({
  id: `cut-${strategy}`,
  chapter: 'cut',
  mechanism: { view: 'values', id: 'cut' },
  boards: [],
  strategy,
  from: ms(1000),
  steps: [
    {
      action: { kind: 'cut', fibres: fibresOfCut('delhi-off') },
      caption: `demo.cut-${strategy}.1`,
    },
    ...bothPay(ms(1000)),
    { wait: ms(500), ...captionStepWhen(`demo.cut-${strategy}.3`, ...result) },
  ],
  endings: [{ caption: `end.cut-${strategy}` }],
});

const BALANCE = [{ reading: 'paid' }, mustBeZeroColumn('double-spends')];

const PREDICTION = predictionFor(
  'quorum',
  [['paid', 'is', 700]],
  [['paid', 'in', [300, 400]]],
  [['paid', 'is', 0]],
);

export const STORY: SystemStory = {
  exercise: {
    options: ['local-quorum', 'all', 'local-serial', 'serial'].map((id) => ({
      id,
      strategy: id,
      settings: [
        { path: 'clients.kabir.site', value: 'mumbai' },
        { path: 'clients.kabir.host', value: 'mumbai-2' },
      ],
    })),
    timeline: [
      { ...walletWrite('meera', 'pay', 400), at: ms(1000) },
      { ...walletWrite('kabir', 'pay', 300), at: ms(1000) },
    ],
    at: ms(4000),
    goal: ['paid', 'in', [300, 400]],
    price: 'longest-wait',
    mechanism: WRITE_ORDER_VIEW,
  },
  prediction: PREDICTION,
  predictions: [
    { ...PREDICTION, demo: 'serial' },
    { ...PREDICTION, demo: 'local-serial' },
  ],
  further: { chapters: ['cut'] },
  nextSystem: 'flipkart',
  chapters: [
    {
      id: 'race',
      columns: [...BALANCE, { reading: 'longest-wait', goal: ['longest-wait', '<=', 200] }],
    },
    { id: 'cut', columns: [...BALANCE, ideallyZeroColumn('unanswered')] },
  ],
  demos: [
    race('quorum', ms(46), captionStepWhen('demo.quorum.3', BOTH_PAID), {
      wait: ms(200),
      ...captionStepWhen('say.overwritten', ['never-debited', '>=', 1]),
    }),
    race('serial', ms(46), captionStepWhen('demo.serial.3', ONE_PAID, ['declined', '>=', 1])),
    race('local-serial', ms(3), captionStepWhen('demo.local-serial.3', BOTH_PAID), {
      wait: ms(200),
      ...captionStepWhen('say.overwritten', ['never-debited', '>=', 1]),
    }),
    withDelhiCutOff('all', ['unanswered', '>=', 2]),
    withDelhiCutOff('local-quorum', BOTH_PAID),
    withDelhiCutOff('serial', ONE_PAID, ['unanswered', '>=', 1]),
  ],
};
