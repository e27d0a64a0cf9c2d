import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { oneWayBlockIntervention } from '../../../../engine/scenario/one-way.ts';
import { mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type {
  EndingSentence,
  SystemStory,
  Demo,
  DemoStep,
} from '../../../../engine/systems/story.ts';
import { LOST_REPLIES_PARTITION, accountKeyOf, bankServiceOf, upiScenario } from './scenario.ts';

const HOMES = { meera: 'mumbai', divya: 'bengaluru' } as const;
type Friend = keyof typeof HOMES;
const accountOf = (friend: Friend): string => accountKeyOf(friend, HOMES[friend]);

export const paymentBetween = (client: Friend, payee: Friend) =>
  ({
    kind: 'invoke',
    client,
    request: {
      kind: 'change',
      key: accountOf(client),
      change: { kind: 'act', name: 'pay-to', fields: { to: accountOf(payee), amount: 300 } },
    },
  }) as const;

const payments = { operation: 'write' } as const;
const balanceOf = (friend: Friend) =>
  ({
    measure: 'stored',
    service: bankServiceOf(HOMES[friend]),
    key: accountOf(friend),
    unit: 'rupees',
  }) as const;

export const DEMO_READINGS: Readings = {
  payments: { measure: 'requests', ...payments, unit: 'count' },
  // The median latency. Percentile 50.001 selects the higher of the two middle values when the count is even.
  'payment-median': { measure: 'latency', percentile: 50.001, ...payments, unit: 'ms' },
  'money-lost': { op: 'minus', of: [0, { measure: 'moneyCreated' }], unit: 'rupees' },
  'meera-balance': balanceOf('meera'),
  'divya-balance': balanceOf('divya'),
  'divya-received': {
    op: 'minus',
    of: [{ measure: 'stored', service: 'bank-bengaluru', key: accountOf('divya') }, 5000],
    unit: 'rupees',
  },
  unfinished: { measure: 'inProgress', unit: 'count' },
  'resolution-time': {
    measure: 'resolutionTime',
    ...payments,
    client: ['meera', 'kabir', 'divya'],
    unit: 'ms',
  },
};

/**
 * Sentences that sum up a run by saying whether money was conserved. None is shown while a bank is down, because the
 * total is then unknown.
 */
export const MONEY_SUMMARY_SENTENCES: readonly EndingSentence[] = [
  { if: [['money-created', 'is', 0]], caption: 'end.money-conserved', continues: true },
  { if: [['money-created', '>=', 1]], caption: 'end.money-created', continues: true },
  { if: [['money-lost', '>=', 1]], caption: 'end.money-lost', continues: true },
];

/** The service and key that the demos display, which are those of the client Meera's account. */
export const MEERA_ACCOUNT_LOCATION = { service: 'switch', key: accountOf('meera') };

/**
 * Builds a demo in which Meera pays Divya while the replies of Divya's bank are lost. It starts at
 * 3 s, when every service has a leader.
 */
const payment = (id: string, ...steps: DemoStep[]): Demo => ({
  id,
  from: ms(3000),
  view: MEERA_ACCOUNT_LOCATION,
  steps: [
    { action: oneWayBlockIntervention(upiScenario, LOST_REPLIES_PARTITION) },
    { action: paymentBetween('meera', 'divya') },
    ...steps,
  ],
  endings: [{ caption: `end.${id}` }],
});
const REPAIR: DemoStep = { wait: ms(4000), action: { kind: 'repair' } };
const DEBITED = captionStepWhen('say.debited', ['in-transit', '>=', 1]);
const CREDITED = captionStepWhen('say.credited', ['divya-received', '>=', 1]);

export const STORY: SystemStory = {
  prediction: predictionFor(
    'pending',
    [['divya-received', 'is', 0]],
    [['divya-received', 'is', 300]],
    [['divya-received', '>=', 600]],
  ),
  further: { demos: ['two-phase'] },
  nextSystem: 'microservices',
  omit: ['bank-delhi', 'delhi'],
  chapters: [
    {
      id: 'silence',
      columns: [
        { reading: 'resolution-time', goal: ['resolution-time', '<=', 15_000] },
        { reading: 'divya-received', goal: ['divya-received', '>=', 300] },
        mustBeZeroColumn('money-created', 'on-accounts', 'in-transit'),
      ],
    },
  ],
  demos: [
    payment(
      'pending',
      DEBITED,
      CREDITED,
      captionStepWhen('demo.pending.3', ['pending-now', '>=', 1]),
      REPAIR,
      captionStepWhen('demo.pending.4', ['pending-now', 'is', 0]),
    ),
    {
      ...payment(
        'hasty',
        DEBITED,
        CREDITED,
        captionStepWhen('demo.hasty.3', ['payments', '>=', 1], ['unfinished', 'is', 0]),
      ),
      strategy: 'hasty',
    },
    {
      ...payment(
        'returned',
        CREDITED,
        captionStepWhen('demo.returned.2', ['divya-received', 'is', 0]),
        { when: [['pending-now', '>=', 1]] },
        REPAIR,
        captionStepWhen('demo.returned.3', ['pending-now', 'is', 0]),
      ),
      strategy: 'saga',
    },
    {
      ...payment(
        'two-phase',
        captionStepWhen('demo.two-phase.1', ['prepared', 'is', 2]),
        { ...captionStepWhen('demo.two-phase.2', ['prepared', 'is', 2]), wait: ms(1000) },
        captionStepWhen('demo.two-phase.3', ['payments', '>=', 1], ['prepared', 'is', 0]),
      ),
      strategy: 'two-phase',
    },
  ],
  endings: [
    { if: [['payments', 'is', 0]], caption: 'end.no-payments' },
    { caption: 'end.payments', continues: true },
    { caption: 'end.balances', continues: true },
    ...MONEY_SUMMARY_SENTENCES,
  ],
};
