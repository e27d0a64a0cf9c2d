/** English: a wallet, cards and NEFT that say yes first, and the list of what that cost. */
import { plural } from '../counted/en.ts';
import { count, moment, rupees } from '../format.ts';

interface Amount {
  readonly amount: number;
}

export const en = {
  ways: { ask: 'Pay by', wallet: 'Wallet', card: 'Card', neft: 'NEFT' },
  rules: {
    ask: 'The wallet’s mode',
    cutOff: 'In a partition',
    merge: 'CRDT: merge',
    'later-wins': 'Last write wins',
    'shared-out': 'Escrow: city shares',
    majority: 'CP: majority',
    floor: (p: Amount) => `Floor limit ${rupees(p.amount)}`,
    batch: (p: { every: string }) => `A batch every ${p.every}`,
  },
  caption: {
    card: 'A terminal asks the bank first. Cut a cable, and pay by card.',
    cardCut: (p: Amount) =>
      `A terminal that can’t reach the bank approves up to ${rupees(p.amount)} offline.`,
    neft: 'Here an order is debited with the next batch. Real NEFT debits at once.',
    neftCut: 'Network partition: orders are accepted everywhere, and queue where cut off.',
    share: 'Escrow: each replica pays only from its own share of the wallet.',
  },
  /** Of a side that has no majority. */
  chips: {
    card: { full: 'offline', brief: 'offline' },
    neft: { full: 'orders wait', brief: 'waits' },
  },
  phone: {
    last: { card: 'last sale', neft: 'last order' },
    asksBank: 'asking the bank',
    byBank: 'approved by the bank',
    paidOffline: 'Paid offline',
    offline: 'the bank timed out',
    needsLine: 'Needs network',
    tooMuch: 'above the offline limit',
    notEnough: 'not enough money',
    accepted: 'Accepted',
    withBatch: 'goes with a batch',
    // What only we know.
    unheard: 'the bank hasn’t heard yet',
    taken: 'the bank has debited it',
    shopLacks: 'declined: the shop’s loss',
    inCity: 'waits in its city',
    queued: 'waits for the batch',
    paidAt: (p: { at: number }) => `paid at ${moment(p.at)}`,
    returned: 'declined at the batch',
  },
  board: {
    right: 'The ledger balances.',
    'below-zero': (p: Amount) => `${rupees(p.amount)} below zero.`,
    forgotten: (p: Amount) => `${rupees(p.amount)} paid, never debited.`,
    declined: (p: Amount) => `${rupees(p.amount)} declined afterwards.`,
    waiting: (p: Amount) => `${rupees(p.amount)} not posted yet.`,
    untold: (p: Amount) => `${rupees(p.amount)} debited, payer not told.`,
    overwritten: (p: Amount) => `${rupees(p.amount)} may be overwritten.`,
    sum: (p: { told: number; covered: number }) =>
      `Approved: ${rupees(p.told)}. Covered: ${rupees(p.covered)}.`,
    approved: 'Approved in all',
    conflicts: 'Conflicts',
    open: 'See the list',
  },
  list: {
    title: 'Reconciliation',
    lead: 'Each conflict between what people were told and what the ledger says. We see all replicas at once; they find out only after the repair.',
    none: 'No conflict so far.',
    heads: { what: 'Who, where, when', rupees: 'Rupees' },
    kinds: {
      'below-zero': 'Below zero: owed to the wallet',
      forgotten: 'Lost write: told “Paid”, never debited',
      declined: 'Declined afterwards: the payee’s loss',
      waiting: 'Not posted yet',
      untold: 'Posted, and the payer was not told',
      late: 'Paid late: nothing is owed',
    },
    one: (p: Amount & { name: string; place: string; at: number }) =>
      `${p.name}, ${p.place}, ${moment(p.at)}: ${rupees(p.amount)}`,
    several: (p: Amount & { name: string; place: string; at: number; n: number }) =>
      `${p.name}, ${p.place}, from ${moment(p.at)}: ${rupees(p.amount)} in ${plural(p.n, 'payment', 'payments')}`,
    from: (p: Amount) => `The wallet had ${rupees(p.amount)}.`,
    paidAt: (p: { at: number }) => `Paid with the batch at ${moment(p.at)}.`,
    more: (p: { n: number }) => `Show ${count(p.n)} more`,
    fewer: 'Show fewer',
    sum: 'Sum',
    check: (p: { told: number; covered: number }) =>
      `Counted apart from the list: ${rupees(p.told)} was approved, and the accounts covered ${rupees(p.covered)}. The difference is ${rupees(p.told - p.covered)}.`,
  },
};

export type BillMessages = typeof en;
