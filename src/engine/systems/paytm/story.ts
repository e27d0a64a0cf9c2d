import type { Filter, Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Ending, SystemStory, TryStep } from '../story.ts';
import { ACCOUNT, CARD, CUT, NORTH_OFF, WALLET, pays } from './scenario.ts';

const wallet = { service: 'wallet', operation: 'write' } as const;
const count = (measure: 'requests' | 'ok', filter: Filter) =>
  ({ measure, ...filter, unit: 'count' }) as const;
const cutOff = (service: string) => ({ service, operation: 'write', minority: true }) as const;
const rupees = { measure: 'discrepancyAmount', unit: 'rupees' } as const;

export const STORY_READINGS: Readings = {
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
  'family-requests': count('requests', { ...wallet, key: WALLET }),
  'family-ok': count('ok', { ...wallet, key: WALLET }),
  'family-unanswered': { measure: 'unanswered', ...wallet, key: WALLET, unit: 'count' },
  'family-overdraft-rupees': { ...rupees, kind: 'overdraft', key: WALLET },
  'family-neft-delay': { measure: 'postingDelay', key: ACCOUNT, unit: 'ms' },
};

const under = (name: string) => step(0, { kind: 'strategy', name });
const cut = step(0, { kind: 'cut', fibres: NORTH_OFF });
/** A demo step that keeps playback at 1× speed, instead of slowing down for every retry. */
const realTime = step(0, { kind: 'speed', factor: 1 });
const repair = { kind: 'repair' } as const;

/**
 * Settings common to the wallet demos. At the start time, 2 s, every service has a leader and no background payment is
 * imminent.
 */
const WALLETS = { from: ms(2000), view: { service: 'wallet', key: WALLET }, host: 'delhi' };

const FAMILY: readonly Ending[] = [
  { say: 'end.family', continues: true },
  { if: [['family-overdraft-rupees', '>=', 1]], say: 'end.family-owes', continues: true },
  { if: [['family-lost-rupees', '>=', 1]], say: 'end.family-lost', continues: true },
  { if: [['family-unanswered', '>=', 1]], say: 'end.family-refused' },
];

const WALLET_ENDINGS: readonly Ending[] = [
  { if: [['wallet-requests', 'is', 0]], say: 'end.no-payments', continues: true },
  { if: [['wallet-requests', '>=', 1]], say: 'end.answered', continues: true },
  { if: [['overdrafts', '>=', 1]], say: 'end.overdrafts', continues: true },
  { if: [['lost-rupees', '>=', 1]], say: 'end.lost', continues: true },
];

/** A demo in which two clients pay during a partition. The first payment waits for a leader election. */
const bothPay = (id: string, ...first: readonly TryStep[]) => ({
  id,
  ...WALLETS,
  steps: [
    ...first,
    cut,
    step(2000, pays('divya', 200)),
    step(3000, pays('kabir', 200), `try.${id}.1`),
    step(6500, repair, `try.${id}.2`),
  ],
  endings: FAMILY,
});

export const STORY: SystemStory = {
  tries: [
    bothPay('both'),
    bothPay('later-wins', under('later-wins')),
    {
      id: 'shared-out',
      ...WALLETS,
      steps: [
        under('shared-out'),
        cut,
        step(2000, pays('divya', 50)),
        step(3000, pays('kabir', 200), 'try.shared-out.1'),
        step(6500, repair),
      ],
      endings: FAMILY,
    },
    bothPay('majority', under('majority')),
    {
      id: 'card',
      ...WALLETS,
      view: { service: 'cards', key: CARD },
      steps: [
        realTime,
        cut,
        step(2000, pays('divya-card', 400)),
        step(3000, pays('kabir-card', 300), 'try.card.1'),
        step(8500, repair, 'try.card.2'),
      ],
      endings: [
        { if: [['family-card-declined-rupees', '>=', 1]], say: 'end.card-declined' },
        { say: 'end.card' },
      ],
    },
    {
      id: 'neft',
      // This start time makes the demo's two bank transfers settle in different batches, at 10 s and 20 s.
      from: ms(6000),
      view: { service: 'neft', key: ACCOUNT },
      host: 'delhi',
      steps: [
        realTime,
        cut,
        step(1500, pays('divya-neft', 400)),
        step(2000, pays('kabir-neft', 300), 'try.neft.1'),
        step(7000, repair, 'try.neft.2'),
        step(10_000),
      ],
      endings: [
        { if: [['family-neft-delay', '>=', 0]], say: 'end.neft-late' },
        { say: 'end.neft' },
      ],
    },
    {
      id: 'crowd',
      ...WALLETS,
      // With the default seed, clients in Delhi and Bengaluru jointly overdraw this wallet.
      view: { service: 'wallet', key: `${WALLET}-32` },
      from: CUT.from,
      steps: [
        step(0, { kind: 'speed', factor: 4 }),
        cut,
        step((CUT.to - CUT.from) / 1000, repair, 'try.crowd.1'),
        // Keep playing past 60 s, when a batch settles the remaining bank transfers.
        step(36_000),
      ],
      endings: WALLET_ENDINGS,
    },
  ],
  endings: [...WALLET_ENDINGS, { if: [['minority-requests', '>=', 1]], say: 'end.minority' }],
};
