import { count, plural } from '../format.ts';

interface Count {
  count: number;
}

export interface OtherMode {
  mode: string;
  answers: string;
  /** The median, unless nobody is answered. */
  latency: string | null;
  /** True if `answers` says that everyone is answered. */
  isAll: boolean;
}

function served({ answers, latency, isAll }: OtherMode, joint: string): string {
  if (latency === null) return answers;
  return isAll ? `${answers} in ${latency}` : `${answers}${joint} take ${latency}`;
}

export const en = {
  label: 'Live metrics',
  headline: 'Headline figures',
  availability: {
    term: 'Availability',
    gloss: 'requests answered',
    of: (p: { answered: number; closed: number }) => `${count(p.answered)} of ${count(p.closed)}`,
    firstTry: (p: { answeredPercent: string }) => `${p.answeredPercent} at the first try`,
    byKind: (p: { reads: string; writes: string }) => `Reads ${p.reads}, writes ${p.writes}`,
    oneKind: { reads: 'reads only', writes: 'writes only' },
    notCounted: 'at working replicas',
    leftOut: (p: Count) =>
      `at working replicas; ${plural(p.count, 'request')} went to one that is down`,
    everywhere: 'everywhere',
    places: (p: { placeCount: number }) => `${count(p.placeCount)} places`,
    allDown: 'replica down',
    noRequests: 'not asked',
    only: (p: { service: string }) => `Only ${p.service}`,
    chart: 'Chart: share of requests answered over time',
  },
  consistency: {
    term: 'Consistency',
    gloss: 'as if one copy',
    mergingGloss: 'data that merges',
    orderedGloss: 'writes in one order',
    unchecked: 'The money is checked instead: does it add up?',
    none: 'no wrong answer',
    latest: (p: { wrong: number; count: number }) =>
      `${count(p.wrong)} of ${p.count > 1 ? 'the last ' : ''}${plural(p.count, 'answer')} wrong`,
    latestRight: (p: Count) => `last ${count(p.count)} right`,
    earlier: (p: Count) => `${count(p.count)} wrong earlier`,
    lost: {
      payments: (p: Count) => `${plural(p.count, 'payment')} lost`,
      writes: (p: Count) => `${plural(p.count, 'write')} lost`,
    },
    shouldBe: (p: { amount: string }) => `Should be ${p.amount}`,
    range: (p: { from: string; to: string }) => `${p.from} to ${p.to}`,
    whyRange:
      'A range, because some requests have an unknown outcome: each may or may not have gone through.',
    overspent: (p: { amount: string }) => `Overspent by ${p.amount}`,
    outside: 'The run has anomalies outside this window.',
    reasons: {
      unread: 'Nobody has read yet.',
      unreadInWindow: 'No read has tested it.',
      unpromised: 'Not promised: a race can break it.',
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
  invariant: { term: 'Business rule' },
  line: {
    kept: 'kept',
    broken: 'broken',
    dashboard: 'Dashboard',
  },
  latency: {
    term: 'Latency',
    gloss: 'median answer',
    median: 'median',
    byKind: (p: { payment: string }) => `read; payment ${p.payment}`,
    p50: 'p50',
    p99: 'p99',
    noAnswers: 'no answers',
    stretched: 'Mumbai’s delays are stretched',
    only: (p: { sideNames: string }) => `${p.sideNames} only`,
    without: (p: { sideNames: string }) => `without ${p.sideNames}`,
    chart: 'Chart: median latency over time',
  },
  /** What the same run gives under the other mode: who is answered and what else differs, in one of the last three sentences. */
  other: {
    all: 'answer everyone',
    none: 'answer none of these requests',
    sides: (p: { sideNames: string }) => `refuse ${p.sideNames}`,
    share: (p: { percent: string }) => `answer ${p.percent} of requests`,
    allWorking: 'answer all at live replicas',
    shareWorking: (p: { percent: string }) => `answer ${p.percent} at live replicas`,
    replicas: (p: { theirs: number; ours: number }) =>
      `${plural(p.theirs, 'replica')}, not ${p.ours}`,
    bug: 'injected bug',
    localReads: 'local reads',
    plain: (p: OtherMode) => `${p.mode} would ${served(p, ', and')}.`,
    right: (p: OtherMode) => `${p.mode} would ${served(p, ',')}, and get nothing wrong.`,
    wrong: (p: OtherMode & Count & { anomalies: string }) =>
      `${p.mode} would ${served(p, ',')}, with ${count(p.count)} wrong.`,
  },
  trend: {
    steady: (p: { now: string }) => `Steady at ${p.now}.`,
    fallen: (p: { now: string; from: string }) => `Now ${p.now}, down from ${p.from}.`,
    risen: (p: { now: string; from: string }) => `Now ${p.now}, up from ${p.from}.`,
    between: (p: { now: string; least: string; most: string }) =>
      `Now ${p.now}, after values from ${p.least} to ${p.most}.`,
  },
  axis: { now: 'now' },
  beforeFault: 'Before the fault',
  strip: {
    everyone: 'Everyone',
    others: 'Others',
    marks: {
      right: 'right',
      answered: 'answered',
      silent: 'no answer',
      wrong: 'stale',
      violation: 'stale or wrong',
      lost: 'lost',
    },
    faults: {
      partition: 'Cut',
      cut: 'Cut',
      crash: 'Crash',
      pause: 'Pause',
      storm: 'Storm',
      one: 'Fault',
      several: 'Faults',
    },
    price: {
      side: (p: { side: string; share: string }) => `${p.side} answered ${p.share}`,
      all: (p: { share: string }) => `${p.share} answered`,
      wrong: (p: Count) => `${count(p.count)} wrong`,
      unanswered: (p: Count) => `${count(p.count)} not answered`,
      none: 'all answered',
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
