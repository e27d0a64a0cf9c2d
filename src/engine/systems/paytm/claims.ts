/** What the wallet, cards and NEFT must show, and why a run comes to such numbers. */
import type { Filter, Reading, Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { claimsOn } from '../system.ts';
import { CARD, CUT, LIMIT, NORTH, WALLET } from './scenario.ts';

/** Rupees, of one sale. */
const FLOOR_LIMIT = 500;

const wallet = { service: 'wallet', operation: 'write' } as const;
const inCut = { from: 'partition', to: 'heal' } as const;
/** Of the crowd, in the north, while that is cut off. */
const cutOff = { ...inCut, client: 'customer-*', site: NORTH };
const cards = { ...cutOff, service: 'terminals-*' };
const orders = { ...cutOff, service: 'orders-*' };
const atLimit = { reason: 'partition-limit' } as const;
const overdrafts = { measure: 'discrepancies', kind: 'overdraft', unit: 'count' } as const;
const lost = { measure: 'discrepancies', kind: 'lost', unit: 'count' } as const;
const rupees = { measure: 'discrepancyAmount', unit: 'rupees' } as const;
const crowd = { key: `${WALLET}-*` };

const ratio = (part: Reading, whole: Reading) =>
  ({ op: 'ratio', of: [part, whole], unit: 'share' }) as const;
const minus = (...of: Reading[]) => ({ op: 'minus', of, unit: 'count' }) as const;
const requests = (filter: Filter) => ({ measure: 'requests', ...filter }) as const;
const ok = (filter: Filter) => ({ measure: 'ok', ...filter }) as const;
const paidBy = (...client: string[]) => ({ ...ok({ client }), unit: 'count' }) as const;

export const READINGS = {
  'wallet-availability': { measure: 'availability', ...wallet, unit: 'share' },
  'failed-below-limit': minus(
    { measure: 'unanswered', ...wallet },
    { measure: 'unanswered', ...wallet, ...atLimit },
  ),
  'within-5-ms': ratio(requests({ ...wallet, within: ms(5) }), requests(wallet)),
  'approved-in-cut': ratio(ok({ ...wallet, ...inCut }), requests({ ...wallet, ...inCut })),
  'family-paid': paidBy('kabir', 'divya'),
  'divya-paid': paidBy('divya'),
  'kabir-paid': paidBy('kabir'),
  'family-balance': { measure: 'stored', key: WALLET, unit: 'rupees' },
  'family-lost-rupees': { ...rupees, kind: 'lost', key: WALLET },
  overdrafts,
  'overdrafts-beyond-limit': { ...overdrafts, above: LIMIT },
  'crowd-overdrafts': { ...overdrafts, ...crowd },
  'lost-payments': lost,
  'crowd-lost-payments': { ...lost, ...crowd },
  'crowd-lost-rupees': { ...rupees, kind: 'lost', ...crowd },
  'offline-sales': { ...requests({ ...cards, offline: true }), unit: 'count' },
  'offline-above-floor': {
    ...requests({ ...cards, offline: true, above: FLOOR_LIMIT }),
    unit: 'count',
  },
  'sales-refused-at-limit': ratio(requests({ ...cards, ...atLimit }), {
    op: 'minus',
    of: [requests(cards), ok(cards)],
  }),
  'family-card-paid': paidBy('kabir-card', 'divya-card'),
  'family-card-declined-rupees': { ...rupees, kind: 'declined', key: CARD },
  'orders-accepted': ratio(ok(orders), requests(orders)),
  'orders-posted': ratio({ measure: 'posted', ...orders }, requests(orders)),
  convergence: { measure: 'convergenceTime', since: 'heal', unit: 'ms' },
  // Each of the three is counted apart: from answers, from balances, and payment by payment.
  'unexplained-rupees': minus(
    { measure: 'amount', outcome: 'ok' },
    { measure: 'covered' },
    { measure: 'discrepancyAmount' },
  ),
} as const satisfies Readings;

const on = claimsOn<typeof READINGS>;
const merged = on({});
const lastWriteWins = on({ variant: 'wallet', strategy: 'later-wins' });
const escrow = on({ variant: 'wallet', strategy: 'shared-out' });
const majority = on({ variant: 'wallet', strategy: 'majority' });

export const CLAIMS = [
  // A city refuses at its limit: of some 440 payments, the few that take one wallet past Rs 300 during the cut.
  merged('merge-answered', 'wallet-availability', [0.98, 1]),
  merged('merge-failed', 'failed-below-limit', 0),
  // Its own city answers: 1 to 2 ms there, and as much back.
  merged('merge-quick', 'within-5-ms', [0.99, 1]),
  lastWriteWins('lww-answered', 'wallet-availability', 1),
  lastWriteWins('lww-quick', 'within-5-ms', [0.99, 1]),
  // 300 - 200 - 200.
  merged('merge-family-paid', 'family-paid', 2),
  merged('merge-family-left', 'family-balance', -100),
  // The newer clock knows only its own payment.
  lastWriteWins('lww-family-paid', 'family-paid', 2),
  lastWriteWins('lww-family-left', 'family-balance', 100),
  lastWriteWins('lww-family-lost', 'family-lost-rupees', 200),
  // Only the south is a majority.
  majority('cp-divya-paid', 'divya-paid', 1),
  majority('cp-kabir-paid', 'kabir-paid', 0),
  majority('cp-family-left', 'family-balance', 100),
  majority('cp-below-zero', 'overdrafts', 0),
  // Only 20 are shared across the cut; each has some Rs 380 at 20 s, and two people spend some Rs 180 each.
  merged('merge-below-zero', 'crowd-overdrafts', [1, 16]),
  // Two cities pay from each.
  merged('merge-beyond-limit', 'overdrafts-beyond-limit', 0),
  merged('merge-forgotten', 'lost-payments', 0),
  // 20 wallets x 3 payments x Rs 60, less what was declined; some more cross on their way.
  lastWriteWins('lww-rupees', 'crowd-lost-rupees', [2500, 4800]),
  lastWriteWins('lww-forgotten', 'crowd-lost-payments', [45, 75]),
  escrow('share-below-zero', 'overdrafts', 0),
  // A fifth of Rs 380 is one payment of Rs 60, seldom two.
  escrow('share-approved', 'approved-in-cut', [0.25, 0.55]),
  // Most refusals are for want of a share, not of money.
  escrow('share-answered', 'wallet-availability', [0.5, 0.65]),
  merged('merge-approved', 'approved-in-cut', [0.88, 1]),
  // 10 terminals x 3 sales, half of them up to the floor limit.
  merged('cards-offline', 'offline-sales', [5, 25]),
  merged('cards-above-floor', 'offline-above-floor', 0),
  merged('cards-need-line', 'sales-refused-at-limit', 1),
  // 500 - 400 < 300, and 300 is below the floor limit.
  merged('cards-family-paid', 'family-card-paid', 2),
  merged('cards-merchant-lacks', 'family-card-declined-rupees', 300),
  merged('neft-accepted', 'orders-accepted', 1),
  merged('neft-paid-in-cut', 'orders-posted', 0, { at: CUT.to }),
  // The first batch after the repair is that of 60 s.
  merged('neft-paid-after', 'orders-posted', 1, { at: ms(62_000) }),
  // Hints for an absent replica go out once it is heard again.
  merged('all-agree', 'convergence', [0, 1000]),
  merged('merge-unexplained', 'unexplained-rupees', 0),
  lastWriteWins('lww-unexplained', 'unexplained-rupees', 0),
  escrow('share-unexplained', 'unexplained-rupees', 0),
  majority('cp-unexplained', 'unexplained-rupees', 0),
];
