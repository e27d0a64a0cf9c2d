import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { oneWayCutBlock } from '../../scenario/one-way.ts';
import { pause, step } from '../story.ts';
import type { Ending, SystemStory } from '../story.ts';
import { ANSWERS_LOST, BANK_LINE, addressOf, bankServiceOf, upi } from './scenario.ts';

const HOMES = { meera: 'mumbai', divya: 'bengaluru' } as const;
type Friend = keyof typeof HOMES;
const accountOf = (friend: Friend): string => addressOf(friend, HOMES[friend]);

export const pays = (client: Friend, payee: Friend) =>
  ({
    kind: 'invoke',
    client,
    act: {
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

export const STORY_READINGS: Readings = {
  payments: { measure: 'requests', ...payments, unit: 'count' },
  // The median latency. Percentile 50.001 selects the higher of the two middle values when the count is even.
  'payment-median': { measure: 'latency', percentile: 50.001, ...payments, unit: 'ms' },
  'money-lost': { op: 'minus', of: [0, { measure: 'moneyCreated' }], unit: 'rupees' },
  'meera-balance': balanceOf('meera'),
  'divya-balance': balanceOf('divya'),
  'resolution-time': {
    measure: 'resolutionTime',
    ...payments,
    client: ['meera', 'kabir', 'divya'],
    unit: 'ms',
  },
};

/**
 * Sentences that end a demo by saying whether money was conserved. None is shown while a bank is down, because the
 * total is then unknown.
 */
export const MONEY_ENDINGS: readonly Ending[] = [
  { if: [['money-created', 'is', 0]], say: 'end.money-conserved', continues: true },
  { if: [['money-created', '>=', 1]], say: 'end.money-created', continues: true },
  { if: [['money-lost', '>=', 1]], say: 'end.money-lost', continues: true },
];
const BALANCES: Ending = { say: 'end.balances', continues: true };
const withBalances = (say: string): Ending[] => [{ say, continues: true }, BALANCES];

const under = (name: string) => step(0, { kind: 'strategy', name });
const cut = step(0, { kind: 'cut', fibres: BANK_LINE });
const repair = { kind: 'repair' } as const;
const TAP = 500;
/** A demo step that pauses playback after the payment has timed out and the client has asked for its status. */
const PENDING = pause(TAP + 17_000);

export const MEERA = { service: 'switch', key: accountOf('meera') };
/** Shared settings of the demos that follow one payment. They start at 3 s, when every service has a leader. */
const ONE = { from: ms(3000), view: MEERA, host: 'bank-bengaluru-1' };

export const STORY: SystemStory = {
  tries: [
    {
      id: 'way',
      ...ONE,
      steps: [step(0, pays('meera', 'divya'), 'try.way.1')],
      endings: withBalances('end.way'),
    },
    {
      id: 'pending',
      ...ONE,
      steps: [
        cut,
        step(TAP, pays('meera', 'divya'), 'try.pending.1'),
        PENDING,
        // Repair the link before the payment router's retry (21 s) and the client's status poll (22 s).
        step(20_000, repair, 'try.pending.2'),
      ],
      endings: withBalances('end.pending'),
    },
    {
      id: 'returned',
      ...ONE,
      steps: [
        cut,
        step(TAP, pays('divya', 'meera'), 'try.returned.1'),
        PENDING,
        step(20_000, repair, 'try.returned.2'),
      ],
      endings: withBalances('end.returned'),
    },
    {
      id: 'hasty',
      ...ONE,
      steps: [
        under('hasty'),
        step(0, oneWayCutBlock(upi, ANSWERS_LOST)),
        step(TAP, pays('meera', 'divya'), 'try.hasty.1'),
        step(8000, repair),
      ],
      endings: [BALANCES, ...MONEY_ENDINGS, { say: 'end.hasty' }],
    },
    {
      id: 'two-phase',
      ...ONE,
      steps: [
        under('two-phase'),
        cut,
        step(TAP, pays('meera', 'divya'), 'try.two-phase.1'),
        step(8000, repair),
      ],
      endings: withBalances('end.two-phase'),
    },
  ],
  endings: [
    { if: [['payments', 'is', 0]], say: 'end.no-payments' },
    ...withBalances('end.payments'),
    ...MONEY_ENDINGS,
  ],
};
