/** English: payments between banks. Its shape is the type of the other languages. */
import { plural } from '../counted/en.ts';
import { count, duration, moment, rupees, wholeSeconds } from '../format.ts';
import type { Naming } from './names.ts';

/** A payment: its people, their banks, and its rupees. */
export interface Paying {
  readonly payer: string;
  readonly payee: string;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}
type Amount = Pick<Paying, 'amount'>;
interface Bank {
  readonly bank: string;
}

const naming: Naming = {
  bank: (city) => `${city} bank`,
  switchAt: (city) => `Switch, ${city}`,
  customer: (city, n) => `${city} customer ${n}`,
  answersLost: 'Bengaluru bank’s replies',
  others: 'All others',
};

export const en = {
  naming,
  switch: 'Switch',
  notPaid: 'Not paid',
  flows: {
    ask: 'If a bank times out',
    payments: { name: 'Retry', term: 'UPI' },
    saga: { name: 'Compensate', term: 'saga' },
    'two-phase': { name: 'Prepare first', term: '2PC' },
    more: 'Retries, circuit breaker',
    moreShort: 'Settings',
  },
  breaker: {
    states: { closed: 'closed', open: 'open', 'half-open': 'half-open' },
    note: {
      closed: (() => 'Circuit breaker closed: payments pass') as (p: Bank) => string,
      open: (p: Bank) => `Circuit breaker open: ${p.bank}`,
      'half-open': (p: Bank) => `Circuit breaker half-open: one trial, ${p.bank}`,
    },
    with: 'With circuit breaker',
    without: 'No circuit breaker',
  },
  phone: {
    idle: 'No payment yet.',
    pay: (p: Pick<Paying, 'payee' | 'amount'>) => `Pay ${p.payee} ${rupees(p.amount)}`,
    choose: 'Whom to pay, and how much',
    status: 'Status',
    statusLabel: (p: { name: string }) => `${p.name}: Status. Ask what became of the payment`,
    what: (p: Paying) => `${rupees(p.amount)} to ${p.payee}`,
    paying: 'Paying',
    paidAfter: (p: { took: number }) => `Paid after ${duration(p.took)}`,
    returnedAfter: (p: { took: number }) => `Reversed after ${duration(p.took)}`,
    tooLittle: 'There is not enough in the account.',
    comesBack: 'Any debit will be reversed.',
    isBack: 'Any debit has been reversed.',
    notTaken: 'Nothing was debited.',
    turnedAway: 'Nothing was debited. The circuit breaker for a bank refused it.',
    busy: 'Nothing was debited. The switch is overloaded.',
    full: 'Nothing was debited. This customer has as many payments as the simulator keeps.',
    notAgain: 'don’t pay again',
    unknown: 'It may or may not have happened.',
    unheardOf: 'The switch has not heard of it.',
    taken: (p: Paying) => `Debited. The credit to ${p.payee} is not confirmed.`,
    decided: 'Committed. The banks have yet to confirm it.',
    next: (p: { wait: number }) => `Next check in ${wholeSeconds(p.wait)}.`,
    earlier: (p: { n: number }) => `Earlier and still Pending: ${count(p.n)}.`,
  },
  way: {
    title: 'What the phone cannot see',
    idle: { from: 'debits the payer', switch: 'logs each step', to: 'credits the payee' },
    roles: { from: 'Payer’s bank', to: 'Payee’s bank' },
    took: (p: Amount) => `debited ${rupees(p.amount)}`,
    holds: (p: Amount) => `holds ${rupees(p.amount)}`,
    gaveBack: (p: Amount) => `reversed ${rupees(p.amount)}`,
    tookNothing: 'debited nothing',
    gave: (p: Amount) => `credited ${rupees(p.amount)}`,
    ready: 'is prepared',
    gaveNothing: 'credited nothing',
    cancelled: 'rolled it back',
    unread: 'cannot be read now',
    unheard: 'has not heard of it',
    turnedAway: 'has not begun it',
    waits: 'waits for an answer',
    again: (p: { wait: number }) => `timeout; retry in ${wholeSeconds(p.wait)}`,
    knowsPaid: (p: { since: number }) => `heard at ${moment(p.since)}: paid`,
    knowsUnpaid: (p: { since: number }) => `heard at ${moment(p.since)}: not paid`,
    dropped: 'aborted it',
  },
  caption: {
    idle: 'One bank debits, another credits. The switch logs each step.',
    cutOff: (p: Bank) => `Network partition: ${p.bank} is cut off. The others go on.`,
    unheard: (p: Bank) => `One-way partition: ${p.bank} gets calls, but its replies are lost.`,
    sent: (p: Paying) => `${p.payer}’s phone asks the switch.`,
    taking: (p: Paying) => `The switch asks ${p.from} to debit ${rupees(p.amount)}.`,
    giving: (p: Paying) => `Debited. Now it asks ${p.to} to credit ${p.payee}.`,
    deemed: (p: Paying) => `${p.to} timed out. Credited or not? The switch cannot know.`,
    cancelling: (p: Paying) => `${p.to} timed out. Compensation: cancel the credit, then refund.`,
    returning: (p: Paying) => `${p.from} is to reverse the debit, if it made one.`,
    preparing: '2PC, phase 1: the switch asks both banks to prepare.',
    settling: '2PC, phase 2: both voted yes, so both must commit.',
    freeing: '2PC: not both voted yes. The switch tells the banks to abort.',
    tells: 'It is over. The switch tells the phone.',
    severalCutOff: 'Several banks are cut off.',
    repaired: 'All is repaired. The switch learns that at its next retry.',
    parted: 'The switch is partitioned. Its majority goes on, the minority refuses.',
    noMajority: 'No side has a majority of the switch’s replicas. No payment begins.',
    known: 'The switch knows how it ended. The phone has yet to ask.',
  },
  map: {
    account: (p: { name: string }) => `${p.name}’s account`,
    open: 'unfinished',
    swamped: 'overloaded',
    calls: (p: { n: number }) => `${count(p.n)} unanswered`,
    asks: {
      take: (p: Amount) => `debit ${rupees(p.amount)}`,
      give: (p: Amount) => `credit ${rupees(p.amount)}`,
      ready: 'prepare',
      settle: 'commit',
      undo: 'roll back',
    },
    status: 'status?',
  },
  board: {
    right: 'Every rupee adds up.',
    made: (p: Amount) => `${rupees(p.amount)} came from nowhere.`,
    gone: (p: Amount) => `${rupees(p.amount)} is gone.`,
    noIsolation: (p: { name: string }) =>
      `A saga has no isolation: ${p.name} spent a credit that was then cancelled.`,
    unread: 'A bank has no leader: its ledger cannot be read now.',
    sum: (p: { onAccounts: number; onTheWay: number; atFirst: number }) =>
      `${rupees(p.onAccounts)} on accounts, ${rupees(p.onTheWay)} in flight. At first: ${rupees(p.atFirst)}.`,
    pending: 'Pending?',
    now: (p: { ever: number }) => `now, of ${count(p.ever)} so far`,
    lane: (p: { answered: number; asked: number; werePending: number; turnedAway: number }) =>
      `Answered: ${count(p.answered)} of ${count(p.asked)}. Were Pending: ${count(p.werePending)}.` +
      (p.turnedAway > 0 ? ` Refused at once: ${count(p.turnedAway)}.` : ''),
    bystanders: (p: Bank & { answered: number; asked: number }) =>
      `Payments that don’t need ${p.bank}: ${count(p.answered)} of ${count(p.asked)} answered.`,
  },
  panel: {
    title: 'Where the money is',
    pending:
      'Pending means that the outcome is unknown. The payer may already be debited, and the switch has logged who is owed the money. A timeout does not say whether the request was lost, or only the reply.',
    so: {
      payments:
        'So the switch does not guess: it retries until the bank answers. Each retry has the same idempotency key, an id that the bank acts on only once.',
      saga: 'So the saga runs compensations, steps that undo earlier ones: it cancels the credit, and refunds only once that is confirmed. A saga has no isolation: until then the payee can spend the credit.',
      'two-phase':
        'So in two-phase commit (2PC) nothing is credited until both banks are prepared. A prepared bank is then blocked until it hears commit or abort.',
      hasty: 'This switch refunds all the same, and may pay the same rupees twice.',
    },
    way: (p: Paying) => `${p.payer}’s ${rupees(p.amount)} to ${p.payee}, step by step`,
    heads: { when: 'When', asked: 'The switch asked', said: 'Answer' },
    asked: (p: Bank & { what: string }) => `${p.bank}: ${p.what}`,
    said: (p: { yes: boolean; at: number }) => `${p.yes ? 'yes' : 'no'}, at ${moment(p.at)}`,
    nothing: 'none yet',
    times: (p: { n: number }) => `asked ${plural(p.n, 'time', 'times')}`,
    tally: {
      title: 'All payments so far',
      answered: 'Answered in time',
      turnedAway: 'Refused by a circuit breaker',
      werePending: 'Were Pending',
      paidLate: 'Of these, paid later',
      returnedLate: 'Of these, reversed or never debited',
      pending: 'Phones that say Pending now',
    },
    banks: { title: 'Banks', bank: 'Bank', calls: 'Unanswered calls', breaker: 'Circuit breaker' },
    settings: 'Change something, and the run is played again',
    checks: {
      ask: 'A Pending phone checks the status',
      rule: 'After 90 s, three times at most, as reported for UPI (180 and 360 s are our choice)',
      growing: 'Exponential backoff: after 1, 2, 4, 8 … s',
      storm: 'Retry storm: twice a second',
    },
    breaker: (p: { after: number; pause: number }) =>
      `Circuit breaker: opens after ${plural(p.after, 'timeout', 'timeouts')} in a row, and refuses new payments for that bank; those under way still call it. Half-open ${duration(p.pause)} after the last timeout: one trial. An answer closes it`,
    hasty: 'Injected bug: refund at once on a timeout',
    slow: (p: Bank & { capacity: number }) =>
      `${p.bank} is slow: ${plural(p.capacity, 'posting', 'postings')} a second`,
    limit: (p: Bank & { limit: number }) =>
      `Rate limit: the switch lets in ${plural(p.limit, 'payment', 'payments')} a second for ${p.bank}`,
    compare: 'With and without circuit breaker, side by side',
    model:
      'A simplified model, inspired by what is public about UPI. Not affiliated with NPCI or any bank.',
  },
};

/** What every language must provide: a missing key or parameter does not compile. */
export type PaymentMessages = typeof en;
