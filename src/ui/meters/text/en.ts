import { count, plural } from '../../text/format.ts';

interface Count {
  count: number;
}

interface OtherMode {
  mode: string;
  answers: string;
}

export const en = {
  label: 'Live metrics',
  headline: 'Headline figures',
  availability: {
    term: 'Availability',
    gloss: 'requests answered',
    ofFew: (p: { answered: number; closed: number }) =>
      `${count(p.answered)} of ${plural(p.closed, 'request')} answered`,
    of: (p: { answered: number; closed: number }) => `${count(p.answered)} of ${count(p.closed)}`,
    verdict: {
      guaranteed: 'Available, guaranteed',
      forNow: 'Available for now',
      failed: 'Not available',
      untested: 'No requests yet',
      waiting: 'Waiting for answers',
      allDown: 'The replicas are down',
    },
    firstTry: (p: { answeredPercent: string }) => `${p.answeredPercent} answered at the first try`,
    byKind: {
      payments: (p: { reads: string; writes: string }) => `Reads ${p.reads}, payments ${p.writes}`,
      writes: (p: { reads: string; writes: string }) => `Reads ${p.reads}, writes ${p.writes}`,
    },
    oneKind: { reads: 'reads only', writes: 'writes only' },
    leftOut: (p: Count) => `Not counting ${plural(p.count, 'request')} to a replica that is down`,
    places: (p: { placeCount: number }) => `${count(p.placeCount)} places`,
    others: 'Elsewhere',
    allDown: 'down',
    only: (p: { service: string }) => `Only ${p.service}`,
  },
  consistency: {
    term: 'Consistency',
    gloss: 'answers right',
    glossAfterLoss: 'answers not stale',
    ofFew: (p: { right: number; count: number }) =>
      `${count(p.right)} of ${plural(p.count, 'answer')} right`,
    mergingGloss: 'data that merges',
    orderedGloss: 'writes in one order',
    guaranteed: 'Linearizable, guaranteed',
    why: 'Why?',
    unchecked: 'The money is checked instead: does it add up?',
    agreed: 'Replicas agree.',
    earlier: (p: Count) => `${plural(p.count, 'answer was', 'answers were')} wrong earlier`,
    erased: {
      payments: (p: Count) => `${plural(p.count, 'payment')} erased`,
      writes: (p: Count) => `${plural(p.count, 'write')} erased`,
    },
    tooHigh: (p: { amount: string; erased: string }) => `${p.amount} too high: ${p.erased}.`,
    tooLow: (p: { amount: string; erased: string }) => `${p.amount} too low: ${p.erased}.`,
    shouldBe: (p: { amount: string }) => `Should be ${p.amount}`,
    range: (p: { from: string; to: string }) => `${p.from} to ${p.to}`,
    whyRange:
      'A range, because some requests have an unknown outcome: each may or may not have gone through.',
    overspent: (p: { amount: string }) => `Overspent by ${p.amount}`,
    outside: 'Answers were wrong at another time in this run.',
    reasons: {
      unread: 'Nobody has read yet.',
      unreadInWindow: 'No read has tested it.',
      unpromised: 'Not guaranteed when requests overlap in time.',
      unanswered: 'Nobody got an answer.',
    },
    localReads: 'Local reads may be stale',
    idle: 'Switch traffic on, or use a phone.',
    merging: 'Replicas may differ for a while; their changes merge.',
    ordered: 'A majority orders the writes; a replica that is behind catches up.',
    belowZero: 'Merging kept every write, and the total fell below zero.',
    runningTotal: 'Anomalies so far',
    behind: 'replicas behind',
    behindAnywhere: 'replicas behind, any data',
  },
  /** The label under a meter's name, which says what the figure counts and over which period. */
  counted: (p: { what: string; when: string }) => `${p.what}, ${p.when}`,
  latency: {
    term: 'Latency',
    gloss: 'median time to an answer',
    under: (p: { mode: string }) => `under ${p.mode}`,
    toRead: 'to read',
    toPay: 'to pay',
    p50: 'p50',
    p99: 'p99',
    noAnswers: 'no recent answer to measure',
    india: 'See real delays across India',
  },
  /**
   * The text that describes how the same run would go in the other replication mode. The last four
   * entries are sentence templates. The entries before them are phrases for those templates, which
   * say who would be answered and what else would differ.
   */
  other: {
    all: 'answer everyone',
    none: 'answer none of these requests',
    sides: (p: { sideNames: string }) => `refuse ${p.sideNames}`,
    share: (p: { percent: string }) => `answer ${p.percent} of requests`,
    allWorking: 'answer everyone at a working replica',
    shareWorking: (p: { percent: string }) => `answer ${p.percent} at working replicas`,
    replicas: (p: { theirs: number; ours: number }) =>
      `${plural(p.theirs, 'replica')}, not ${p.ours}`,
    bug: 'injected bug',
    localReads: 'local reads',
    plain: (p: OtherMode) => `${p.mode} would ${p.answers}.`,
    same: (p: OtherMode) => `${p.mode} would ${p.answers} too.`,
    right: (p: OtherMode) => `${p.mode} would ${p.answers}, and get nothing wrong.`,
    wrong: (p: OtherMode & Count) =>
      `${p.mode} would ${p.answers}, with ${plural(p.count, 'wrong answer')}.`,
  },
  replayed: 'Same run, replayed',
  axis: { now: 'now' },
  beforeFault: 'Before the fault',
  timeLine: {
    everyone: 'Everyone',
    others: 'Others',
    faults: {
      partition: 'Cut',
      cut: 'Cut',
      crash: 'Crash',
      pause: 'Pause',
      storm: 'Storm',
      one: 'Fault',
      several: 'Faults',
    },
  },
  totals: 'Totals',
  showTotals: 'Show the totals',
  showRequests: 'Show these requests',
  wholeRun: 'Count the whole run',
  compare: (p: { mode?: string }) => `Same run under ${p.mode ?? 'the other mode'}`,
  table: {
    title: 'The charts as a table',
    means: 'Each row is one second of the run, the newest first.',
    empty: 'No request has ended yet.',
    time: 'From',
    seek: 'Go to the end of this second',
    earlier: 'Show earlier seconds',
  },
};

export type DashboardMessages = typeof en;
