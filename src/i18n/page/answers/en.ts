import {
  count,
  duration,
  exactMoment,
  moment,
  rupees,
  wholeSeconds,
  plural,
} from '../../format.ts';
import { inWords } from '../../grammar/en.ts';

export const en = {
  phone: {
    whose: 'Whose phone',
    of: (p: { name: string; place: string }) => `${p.name}’s phone, ${p.place}`,
    notAsked: 'not asked yet',
    fromStart: 'from the start',
    now: 'just now',
    ago: (p: { age: number }) => `as of ${wholeSeconds(p.age)} ago`,
    fromStartShort: 'at start',
    agoShort: (p: { age: number }) => `${wholeSeconds(p.age)} ago`,
    payLabel: (p: { name: string; amount: number }) => `${p.name}: pay ${rupees(p.amount)}`,
    check: 'Check',
    checkLabel: (p: { name: string }) => `${p.name}: check the balance`,
    amount: 'Amount to pay',
    outOfDate: (p: { behind: number }) => `stale for ${wholeSeconds(p.behind)}`,
    broken: 'A session guarantee was violated',
    behindBalance: (p: { name: string; balance: number }) =>
      `${p.name} was told ${rupees(p.balance)}. Show the operations behind it.`,
  },
  outcome: {
    paying: (p: { amount: number }) => `Paying ${rupees(p.amount)} …`,
    checking: 'Checking …',
    sent: 'waiting for an answer',
    paid: 'Paid',
    left: (p: { remaining: number }) => `${rupees(p.remaining)} left`,
    added: (p: { item: string }) => `added ${p.item}`,
    removed: (p: { item: string }) => `removed ${p.item}`,
    checked: 'Checked',
    sees: (p: { valueSeen: number }) => rupees(p.valueSeen),
    failed: 'Failed',
    failedPay: 'nothing was paid',
    'partition-limit': 'at the partition limit',
    'share-limit': 'over this replica’s share',
    'size-limit': 'size limit reached',
    failedCheck: 'nothing was shown',
    refusedBy: (p: { place: string }) => `refused by ${p.place}`,
    declined: 'Declined',
    /**
     * Explains why a request for the amount `asked` was declined. `left` can exceed `asked` under escrow, where each
     * replica may sell only its own share of the stock.
     */
    onlyLeft: (p: { remaining: number; asked: number }) => `only ${rupees(p.remaining)} left`,
    undone: 'Undone',
    wasConfirmed: 'had been confirmed',
    pending: 'Pending',
    pendingPay: 'may or may not have happened',
    pendingCheck: 'no answer came',
    absent: 'nothing stored',
  },
  verdict: {
    label: 'Verdict',
    fits: 'Linearizable: as if there were one copy.',
    nothingYet: 'No answers yet.',
    nobodyAnswered: 'Nobody got an answer.',
    notKnown: 'Not known yet.',
    notKnownWhy: (p: { pending: number }) =>
      `${plural(p.pending, 'payment', 'payments')} still pending`,
    checked: (p: { answers: number }) => `${plural(p.answers, 'answer', 'answers')} checked`,
    contradicts: 'Violation: no single order explains this.',
    paidFrom: (p: { sold: number; available: number }) =>
      `${rupees(p.sold)} was paid from ${rupees(p.available)}.`,
    paidFromWhy: (p: { startBalance: number; n: number }) =>
      `${p.n === 2 ? 'Both' : `All ${p.n}`} payments started from the same ${rupees(p.startBalance)}, and ${p.n === 2 ? 'both' : 'all'} were told yes. No single order of payments explains that.`,
    several: (p: { n: number; startBalance: number }) =>
      `${inWords(p.n)} payments started from the same ${rupees(p.startBalance)}; all were told yes.`,
    double: (p: { a: string; b: string; startBalance: number }) =>
      `${p.a} and ${p.b} both paid from the same ${rupees(p.startBalance)}; both were told yes.`,
    doubleSame: (p: { a: string; startBalance: number }) =>
      `${p.a} paid twice from the same ${rupees(p.startBalance)}; both were told yes.`,
    stale: (p: { b: string; valueShown: number; after: number; a: string; valueWritten: number }) =>
      `${p.b} was shown ${rupees(p.valueShown)}, ${duration(p.after)} after ${p.a}’s payment made it ${rupees(p.valueWritten)}.`,
    backwards: (p: { b: string; valueSeen: number; laterValue: number }) =>
      `${p.b} saw ${rupees(p.valueSeen)}, later the older ${rupees(p.laterValue)}.`,
    backwardsTwo: (p: { a: string; valueSeen: number; b: string; laterValue: number }) =>
      `${p.a} saw ${rupees(p.valueSeen)}, later ${p.b} saw the older ${rupees(p.laterValue)}.`,
    own: (p: { a: string }) => `${p.a} paid, looked again: the payment was gone.`,
    lost: (p: { a: string; amount: number; repaired: boolean }) =>
      `${p.a}’s ${rupees(p.amount)} was confirmed; ${p.repaired ? 'after the repair' : 'now'} no replica has it.`,
    thinAir: (p: { b: string; valueShown: number }) =>
      `${p.b} was shown ${rupees(p.valueShown)}, a number nobody had made.`,
    order: (p: { b: string }) => `No order of the answers explains what ${p.b} was told.`,
    nowAgree: (p: { since: number }) => `Now: the replicas agree again since ${moment(p.since)}.`,
    nowAgreeShort: 'Now: the replicas agree.',
    nowDiffer: 'Now: the replicas differ.',
    thisRun: (p: { violationCount: number; first: number }) =>
      `This run: ${plural(p.violationCount, 'violation', 'violations')}, first at ${moment(p.first)}.`,
    seeWhy: 'See why',
    steps: {
      paid: (p: { name: string; amount: number }) => `${p.name} paid ${rupees(p.amount)}`,
      saw: (p: { name: string; valueSeen: number }) => `${p.name} saw ${rupees(p.valueSeen)}`,
      declined: (p: { name: string; remaining: number }) =>
        `${p.name} had only ${rupees(p.remaining)}`,
    },
    story: 'One order that explains every answer',
    noOrder: 'No single order explains these answers.',
  },
  meters: {
    answered: 'Availability',
    sinceStart: 'since the start',
    ratio: (p: { answered: number; total: number }) => `${count(p.answered)}/${count(p.total)}`,
  },
  operations: {
    earlier: (p: { n: number; total: number }) =>
      `Show ${count(p.n)} of ${count(p.total)} earlier ones`,
    who: 'Who',
    asked: 'Asked',
    got: 'Was told',
    when: 'When',
    pay: (p: { amount: number }) => `pay ${rupees(p.amount)}`,
    add: (p: { amount: number }) => `add ${rupees(p.amount)}`,
    write: (p: { amount: number }) => `write ${rupees(p.amount)}`,
    check: 'check',
    at: (p: { from: number; to: number }) =>
      `at ${exactMoment(p.from)}, took ${duration(p.to - p.from)}`,
    open: (p: { from: number }) => `at ${exactMoment(p.from)}, still open`,
    saw: (p: { valueSeen: number }) => `started from ${rupees(p.valueSeen)}`,
    customer: (p: { n: number }) => `Customer ${p.n}`,
  },
};

export type AnswerMessages = typeof en;
