import type { OperationFilter, Reading, Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import {
  CARD_KEY,
  PARTITION_PERIOD,
  PARTITION_SPENDING_LIMIT,
  NORTH_CITIES,
  WALLET_KEY,
} from './scenario.ts';

/** The largest sale, in rupees, that a card terminal may approve while it is offline. */
const FLOOR_LIMIT = 500;

const wallet = { service: 'wallet', operation: 'write' } as const;
const inCut = { from: 'partition', to: 'heal' } as const;
/** A filter for the requests that background clients in the north make during the partition. */
const cutOff = { ...inCut, client: 'customer-*', site: NORTH_CITIES };
const cards = { ...cutOff, service: 'terminals-*' };
const orders = { ...cutOff, service: 'orders-*' };
const atLimit = { reason: 'partition-limit' } as const;
const overdrafts = { measure: 'discrepancies', kind: 'overdraft', unit: 'count' } as const;
const lost = { measure: 'discrepancies', kind: 'lost', unit: 'count' } as const;
const rupees = { measure: 'discrepancyAmount', unit: 'rupees' } as const;
const crowd = { key: `${WALLET_KEY}-*` };

const ratio = (part: Reading, whole: Reading) =>
  ({ op: 'ratio', of: [part, whole], unit: 'share' }) as const;
const minus = (...of: Reading[]) => ({ op: 'minus', of, unit: 'count' }) as const;
const requests = (filter: OperationFilter) => ({ measure: 'requests', ...filter }) as const;
const ok = (filter: OperationFilter) => ({ measure: 'ok', ...filter }) as const;
const paidBy = (...client: string[]) => ({ ...ok({ client }), unit: 'count' }) as const;

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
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
  'family-balance': { measure: 'stored', key: WALLET_KEY, unit: 'rupees' },
  'family-lost-rupees': { ...rupees, kind: 'lost', key: WALLET_KEY },
  overdrafts,
  'overdrafts-beyond-limit': { ...overdrafts, above: PARTITION_SPENDING_LIMIT },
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
  'family-card-declined-rupees': { ...rupees, kind: 'declined', key: CARD_KEY },
  'orders-accepted': ratio(ok(orders), requests(orders)),
  'orders-posted': ratio({ measure: 'posted', ...orders }, requests(orders)),
  convergence: { measure: 'convergenceTime', since: 'heal', unit: 'ms' },
  // Rupees that were acknowledged as paid, but are not accounted for. An amount is accounted for if
  // a debit covers it (`covered`), or if it is reported as a discrepancy.
  'unexplained-rupees': minus(
    { measure: 'amount', outcome: 'ok' },
    { measure: 'covered' },
    { measure: 'discrepancyAmount' },
  ),
} as const satisfies Readings;

const on = claimBuilderFor<typeof READINGS>;
const merged = on({});
const lastWriteWins = on({ variant: 'wallet', strategy: 'later-wins' });
const escrow = on({ variant: 'wallet', strategy: 'shared-out' });
const majority = on({ variant: 'wallet', strategy: 'majority' });

export const EXPECTED_RESULTS = [
  // Only a payment over the partition limit (Rs 300 per wallet per city) fails, so at least 98% succeed.
  merged('merge-answered', 'wallet-availability', [0.98, 1]),
  merged('merge-failed', 'failed-below-limit', 0),
  // A payment is answered by the replica in the client's own city, 1 to 2 ms away, so nearly all finish within 5 ms.
  merged('merge-quick', 'within-5-ms', [0.99, 1]),
  lastWriteWins('lww-answered', 'wallet-availability', 1),
  lastWriteWins('lww-quick', 'within-5-ms', [0.99, 1]),
  // The two clients sharing a wallet each pay Rs 200 from its Rs 300. Both succeed, leaving -100.
  merged('merge-family-paid', 'family-paid', 2),
  merged('merge-family-left', 'family-balance', -100),
  // Under last-write-wins both payments succeed, but the balance reflects only the later one.
  lastWriteWins('lww-family-paid', 'family-paid', 2),
  lastWriteWins('lww-family-left', 'family-balance', 100),
  lastWriteWins('lww-family-lost', 'family-lost-rupees', 200),
  // Client Divya's payment succeeds, because her side of the partition (the south) has the majority.
  majority('cp-divya-paid', 'divya-paid', 1),
  majority('cp-kabir-paid', 'kabir-paid', 0),
  majority('cp-family-left', 'family-balance', 100),
  majority('cp-below-zero', 'overdrafts', 0),
  // Both sides of the partition use 20 of the wallets. Expect 1 to 16 of those to be overdrawn. The
  // number varies widely, because the average spending during the partition (Rs 360) is close to
  // the average balance (Rs 380).
  merged('merge-below-zero', 'crowd-overdrafts', [1, 16]),
  // No overdraft exceeds Rs 300. Only two cities use each wallet. During the partition, each city
  // may spend at most the wallet's balance, and never more than Rs 300. So together they overspend
  // by at most Rs 300.
  merged('merge-beyond-limit', 'overdrafts-beyond-limit', 0),
  merged('merge-forgotten', 'lost-payments', 0),
  // Last-write-wins discards one side's payments from the partition: about 20 wallets × 3 payments × Rs 60 = Rs 3,600.
  lastWriteWins('lww-rupees', 'crowd-lost-rupees', [2500, 4800]),
  lastWriteWins('lww-forgotten', 'crowd-lost-payments', [45, 75]),
  escrow('share-below-zero', 'overdrafts', 0),
  // Escrow refuses many payments in the partition: a city may spend only Rs 76 (a fifth of the wallet), and a payment
  // is about Rs 60.
  escrow('share-approved', 'approved-in-cut', [0.25, 0.55]),
  // Under escrow, availability is low because each city may spend only its own share of a wallet.
  // Most of the refused payments exceed that share, although the whole wallet could cover them.
  escrow('share-answered', 'wallet-availability', [0.5, 0.65]),
  merged('merge-approved', 'approved-in-cut', [0.88, 1]),
  // Expect about 15 offline sales: 10 card terminals make 3 sales each, and half are small enough to approve offline.
  merged('cards-offline', 'offline-sales', [5, 25]),
  merged('cards-above-floor', 'offline-above-floor', 0),
  merged('cards-need-line', 'sales-refused-at-limit', 1),
  // A card terminal approves a Rs 300 sale from a Rs 100 balance, as the sale is under its offline limit.
  merged('cards-family-paid', 'family-card-paid', 2),
  merged('cards-merchant-lacks', 'family-card-declined-rupees', 300),
  merged('neft-accepted', 'orders-accepted', 1),
  merged('neft-paid-in-cut', 'orders-posted', 0, { at: PARTITION_PERIOD.to }),
  // Bank transfers settle in batches. The first batch after the heal runs at 60 s and is done by 62 s.
  merged('neft-paid-after', 'orders-posted', 1, { at: ms(62_000) }),
  // Replicas converge within 1 s, because hinted handoff starts as soon as a replica is reachable again.
  merged('all-agree', 'convergence', [0, 1000]),
  merged('merge-unexplained', 'unexplained-rupees', 0),
  lastWriteWins('lww-unexplained', 'unexplained-rupees', 0),
  escrow('share-unexplained', 'unexplained-rupees', 0),
  majority('cp-unexplained', 'unexplained-rupees', 0),
];
