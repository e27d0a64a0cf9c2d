import { count, plural } from '../format.ts';

export const en = {
  label: 'Live metrics',
  availability: {
    term: 'Availability',
    gloss: 'requests answered',
    glossSinceCut: 'answered since the cut',
    glossInPartition: 'answered in this partition',
    glossSinceRepair: 'answered since repair',
    grades: { good: 'available', partial: 'degraded', bad: 'unavailable' },
    now: (p: { grade: string }) => `${p.grade} now`,
    all: 'All clients',
    noRequests: 'no requests yet',
    noNewRequests: 'no new requests',
    inPartition: 'in the partition',
    everySide: (p: { sides: number }) => `on ${p.sides === 2 ? 'both' : 'all'} sides`,
    chart: 'Chart: share of requests answered each second, a line for each side',
  },
  consistency: {
    term: 'Consistency',
    gloss: 'as if one copy',
    mergingGloss: 'data that merges',
    orderedGloss: 'writes in one order',
    linearizable: 'Linearizable',
    notLinearizable: 'Not linearizable',
    notChecked: 'Not checked',
    unchecked: 'The scoreboard checks the money instead: does it add up?',
    undecided: 'Not decided',
    noAnswers: 'No answers yet',
    converged: 'Converged',
    oversold: 'Oversold',
    overdrawn: 'Overdrawn',
    diverged: (p: { n: number }) =>
      p.n === 0 ? 'Diverged' : `${plural(p.n, 'replica', 'replicas')} behind`,
    violations: (p: { n: number }) => plural(p.n, 'violation', 'violations'),
    staleReads: (p: { n: number }) => plural(p.n, 'stale read', 'stale reads'),
    lostWrites: (p: { n: number }) => plural(p.n, 'lost write', 'lost writes'),
    /** The metrics' names without a count. */
    names: { violations: 'violations', staleReads: 'stale reads', lostWrites: 'lost writes' },
    explained: (p: { answers: number }) =>
      p.answers === 1
        ? 'The one answer is consistent.'
        : `One order explains all ${count(p.answers)} answers.`,
    idle: 'Switch traffic on, or use a phone.',
    merging: 'Replicas may differ for a while; their changes merge.',
    ordered: 'A majority orders the writes; a replica that is behind catches up.',
    belowZero: 'Merging kept every write, and the total fell below zero.',
    perSecond: 'violations/s',
    behind: 'replicas behind',
    behindAnywhere: 'replicas behind, any data',
    chart: 'Chart: violations each second',
    mergingChart: 'Chart: replicas that lack the newest version',
  },
  latency: {
    term: 'Latency',
    gloss: 'of writes',
    p50: 'p50',
    p99: 'p99',
    noRecentWrites: 'of earlier writes; none now',
    noneInTime: 'no write succeeded in time',
    noWrites: 'no successful write yet',
    chart: 'Chart: p50 latency of writes each second',
  },
  partition: 'partition',
  showOperations: 'Show these operations.',
  compare: (p: { mode?: string }) => `${p.mode ?? 'Other mode'}, dashed`,
  table: {
    open: 'Table',
    title: 'The charts as a table',
    means: 'Each row is one second of the run, the newest first.',
    empty: 'No request has ended yet.',
    time: 'From',
    seek: 'Go to the end of this second',
    earlier: 'Show earlier seconds',
  },
};

export type DashboardMessages = typeof en;
