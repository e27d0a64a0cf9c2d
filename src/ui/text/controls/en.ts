import { count, formatSimTime, rupees } from '../format.ts';

export const en = {
  views: 'What replicas and phones show',
  sliders: {
    lead: 'Change something, and the run is replayed.',
    compare: 'Compare side by side',
  },
  readings: { label: 'Results', must: 'invariant broken', goal: 'the price', soFar: 'so far' },
  cases: {
    title: 'Cases',
    /**
     * The next three entries are default names for a reading (a number measured from the run). They
     * are used if the system gives none.
     */
    reconciliation: 'Reconciliation',
    moneyCreated: 'Rupees created',
    reading: 'Reading',
    nothing: 'This run has no readings of its own.',
    none: 'No cases so far.',
    notItemised: 'This reading is a total: it has no single cases.',
    headers: { what: 'Who, where, when', amount: 'Amount' },
    kinds: {
      overdraft: 'Below zero: owed to the wallet',
      lost: 'Lost write: told “Paid”, never debited',
      declined: 'Declined afterwards: the payee’s loss',
      unposted: 'Not posted yet',
      unacknowledged: 'Posted, and the payer was not told',
      late: 'Paid late: nothing is owed',
      unanswered: 'Refused or timed out',
    },
    read: 'read',
    write: 'write',
    outcomes: { ok: 'ok', declined: 'declined', failed: 'refused', unknown: 'timed out' },
    before: (p: { balanceBefore: number }) => `The wallet had ${rupees(p.balanceBefore)}.`,
    postedAt: (p: { batchTime: number }) => `Paid with the batch at ${formatSimTime(p.batchTime)}.`,
    seek: 'Go to this moment',
    show: (p: { key: string }) => `Show ${p.key} on the map`,
    /**
     * The label of a button that reveals `moreCount` more items. `hiddenCount` is the total number
     * of items that are still hidden.
     */
    more: (p: { moreCount: number; hiddenCount: number }) =>
      p.moreCount === p.hiddenCount
        ? `Show ${count(p.moreCount)} more`
        : `Show ${count(p.moreCount)} of ${count(p.hiddenCount)} more`,
    fewer: 'Show fewer',
    unlisted: (p: { moreCount: number }) => `${count(p.moreCount)} more, not listed`,
    sum: 'Sum',
    rate: 'Assumed cost of each, in ₹',
    related: 'Related readings',
  },
};

export type ControlMessages = typeof en;
