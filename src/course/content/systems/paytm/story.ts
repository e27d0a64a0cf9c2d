import type { OperationFilter, Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { ideallyZeroColumn, mustBeZeroColumn } from '../../../../engine/systems/controls.ts';
import { captionStepWhen, predictionFor } from '../../../../engine/systems/story.ts';
import type {
  DemoAction,
  EndingSentence,
  SystemStory,
  Demo,
} from '../../../../engine/systems/story.ts';
import type { SystemVariant } from '../../../../engine/systems/system.ts';
import { ACCOUNT_KEY, CARD_KEY, NORTH_SOUTH_FIBRE_IDS, WALLET_KEY, paymentBy } from './scenario.ts';

const wallet = { service: 'wallet', operation: 'write' } as const;
const count = (measure: 'requests' | 'ok', filter: OperationFilter) =>
  ({ measure, ...filter, unit: 'count' }) as const;
const cutOff = (service: string) => ({ service, operation: 'write', minority: true }) as const;
const rupees = { measure: 'discrepancyAmount', unit: 'rupees' } as const;

/**
 * The time of the partition in the card and bank transfer demos. It is chosen so that the partition
 * spans the settlement batch at 10 s.
 */
const BANK_CUT = ms(4000);
const KABIR_ORDERS = ms(7000);

export const DEMO_READINGS: Readings = {
  wallets: { measure: 'keys', ...wallet, unit: 'count' },
  'wallet-requests': count('requests', wallet),
  'wallet-answered': {
    op: 'minus',
    of: [
      { measure: 'requests', ...wallet },
      { measure: 'unanswered', ...wallet },
    ],
    unit: 'count',
  },
  'minority-requests': count('requests', cutOff('*')),
  'minority-wallet': count('requests', cutOff('wallet')),
  'minority-wallet-ok': count('ok', cutOff('wallet')),
  'minority-card': count('requests', cutOff('terminals-*')),
  'minority-card-ok': count('ok', cutOff('terminals-*')),
  'minority-neft': count('requests', cutOff('orders-*')),
  'minority-neft-ok': count('ok', cutOff('orders-*')),
  'overdraft-rupees': { ...rupees, kind: 'overdraft' },
  'lost-rupees': { ...rupees, kind: 'lost' },
  'family-requests': count('requests', { ...wallet, key: WALLET_KEY }),
  'family-ok': count('ok', { ...wallet, key: WALLET_KEY }),
  'family-unanswered': { measure: 'unanswered', ...wallet, key: WALLET_KEY, unit: 'count' },
  'family-overdraft-rupees': { ...rupees, kind: 'overdraft', key: WALLET_KEY },
  'order-wait': { measure: 'completionTime', client: 'kabir-neft', unit: 'ms' },
  'family-neft-delay': { measure: 'postingDelay', key: ACCOUNT_KEY, unit: 'ms' },
};

/**
 * A setting that delays the background customers until the demos have ended, so that the page's
 * counts cover only the clients Kabir and Divya.
 */
const FAMILY_ONLY = { path: 'clients.customer-*.workload.start', value: ms(25_000) };

export const DEMO_VARIANTS: Readonly<Record<string, SystemVariant>> = {
  family: { timeline: [], settings: [FAMILY_ONLY] },
  // Give the bank account the same initial balance as the card, so that the two demos can be
  // compared.
  'equal-balances': {
    timeline: [],
    settings: [FAMILY_ONLY, { path: `services.neft.initial.${ACCOUNT_KEY}`, value: 500 }],
  },
};

const cut: DemoAction = { kind: 'cut', fibres: NORTH_SOUTH_FIBRE_IDS };
const repair: DemoAction = { kind: 'repair' };
/**
 * The time that every service needs to elect a leader, after the run starts or after a partition.
 */
const ELECTION_TIME = ms(2000);

const WALLET_ENDINGS: readonly EndingSentence[] = [
  { if: [['wallet-requests', 'is', 0]], caption: 'end.no-payments', continues: true },
  { if: [['wallet-requests', '>=', 1]], caption: 'end.answered', continues: true },
  { if: [['overdrafts', '>=', 1]], caption: 'end.overdrafts', continues: true },
  { if: [['lost-rupees', '>=', 1]], caption: 'end.lost', continues: true },
];

const bothPay = (id: string): Demo => ({
  id,
  from: ELECTION_TIME,
  view: { service: 'wallet', key: WALLET_KEY },
  steps: [
    { action: cut, caption: `demo.${id}.1` },
    { wait: ELECTION_TIME, action: paymentBy('divya', 200) },
    { wait: ms(500), action: paymentBy('kabir', 200), caption: `demo.${id}.2` },
    { wait: ms(1000), when: [['family-requests', '>=', 2]], action: repair },
    { wait: ms(1000), ...captionStepWhen(`demo.${id}.3`, ['convergence', '>=', 0]) },
  ],
  endings: [{ caption: `end.${id}` }],
});

const throughBank = (id: string, view: NonNullable<Demo['view']>, price: string): Demo => ({
  id,
  chapter: 'bank',
  variant: id === 'neft' ? 'equal-balances' : 'family',
  from: BANK_CUT,
  view,
  mechanism: { view: 'values', id },
  steps: [
    { action: cut },
    { wait: ELECTION_TIME, action: paymentBy(`divya-${id}`, 400), caption: `demo.${id}.1` },
    {
      after: KABIR_ORDERS - BANK_CUT,
      action: paymentBy(`kabir-${id}`, 300),
      caption: `demo.${id}.2`,
    },
    { wait: ms(4000), action: repair },
    {
      when: [
        [price, '>=', 1],
        ['neft-unposted', 'is', 0],
      ],
    },
    { wait: ms(id === 'card' ? 1000 : 1), caption: `demo.${id}.3` },
  ],
  endings: [{ caption: `end.${id}` }],
});

export const STORY: SystemStory = {
  prediction: predictionFor(
    'both',
    [['family-unanswered', '>=', 1]],
    [
      ['family-unanswered', 'is', 0],
      ['wallet-never-debited', 'is', 0],
      ['wallet-overdrawn', '>=', 1],
    ],
    [
      ['family-unanswered', 'is', 0],
      ['wallet-never-debited', '>=', 1],
    ],
  ),
  further: { chapters: ['bank'], demos: ['shared-out'] },
  nextSystem: 'cassandra-india',
  boards: ['delhi', 'bengaluru'],
  chapters: [
    {
      id: 'wallet',
      columns: [
        mustBeZeroColumn('wallet-overdrawn'),
        mustBeZeroColumn('wallet-never-debited'),
        ideallyZeroColumn('family-unanswered'),
      ],
    },
    {
      id: 'bank',
      columns: [mustBeZeroColumn('family-card-declined-rupees'), ideallyZeroColumn('order-wait')],
    },
  ],
  demos: [
    bothPay('both'),
    ...['later-wins', 'shared-out', 'majority'].map((strategy) => ({
      ...bothPay(strategy),
      strategy,
    })),
    throughBank('card', { service: 'cards', key: CARD_KEY }, 'family-card-declined-rupees'),
    throughBank('neft', { service: 'neft', key: ACCOUNT_KEY }, 'order-wait'),
  ],
  endings: [...WALLET_ENDINGS, { if: [['minority-requests', '>=', 1]], caption: 'end.minority' }],
};
