import { count, duration, exactMoment, list, moment, plural } from '../format.ts';
import { valueNouns, money } from '../datatypes/en.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsEn } from '../datatypes/en.ts';

const written = (nouns: ValueNounsEn) => ({
  answeredTerm: 'Availability',
  answeredMeans:
    'Available means that every request to a running replica gets an answer. “Declined” is an answer; “Failed” and “Pending” are not.',
  row: (p: { place: string; answered: number; total: number }) =>
    `${p.place}: ${count(p.answered)} of ${count(p.total)} answered. Show these operations.`,
  formal: 'By definition, since the start',
  definitions: {
    total: 'Total availability: every running replica answers every request (the A of CAP)',
    sticky: 'Sticky availability: a client that keeps to one running replica is answered',
    majority: 'Majority availability: a client that can reach a majority is answered',
  },
  holds: (p: { answered: number; total: number }) =>
    `${count(p.answered)} of ${count(p.total)} answered: ${p.answered === p.total ? 'yes, so far' : 'not each time'}`,
  sinceCut: 'since the partition began',
  inViolations: 'Answers that are part of a violation',
  notTried: 'not tried yet',
  fresh: (p: { fresh: number; total: number }) =>
    `${count(p.fresh)} of ${plural(p.total, 'read', 'reads')} of the last 10 seconds were fresh, not stale.`,
  sinceAgreed: (p: { since: number; switched: boolean; violationCount: number }) =>
    `Since ${p.switched ? 'the mode changed' : 'the replicas converged'} at ${moment(p.since)}: ${p.violationCount === 0 ? 'no violation' : plural(p.violationCount, 'violation', 'violations')}.`,
  show: (p: { n: number }) =>
    p.n === 1 ? 'Show this operation' : `Show these ${count(p.n)} operations`,

  means: 'Measured from this run, from its start to the moment on screen.',

  latency: 'how long an answer took: half came within p50, 99 of 100 within p99',
  latencyTerm: 'Latency',
  kind: 'Operation',
  check: 'Read',
  payment: 'Write',
  many: 'Answered',
  through: 'Succeeded',
  declinedToo: (p: { n: number }) =>
    `${plural(p.n, `${nouns.changeSingular} was`, `${nouns.changePlural} were`)} declined: an answer as well, but not one of these.`,
  half: 'p50',
  most: 'p99',
  slowest: 'Max',
  noneYet: 'none yet',
  slower: (p: { kind: string; from: number }) => `${p.kind}, ${duration(p.from)} or longer`,

  stale: 'reads that returned an old value',
  staleTerm: 'Stale reads',
  staleNone: 'None so far.',
  staleWorst: (p: { behind: number; versions: number }) =>
    `At worst ${duration(p.behind)} old, and ${plural(p.versions, 'write', 'writes')} behind.`,
  old: 'How old',
  versions: 'Writes missed',

  apart: 'replicas that differ now',
  apartTerm: 'Divergence',
  apartNone: 'None: every running replica holds the newest version of every key.',
  apartNow: (p: { replicaCount: number; total: number; records: number }) =>
    `${count(p.replicaCount)} of ${plural(p.total, 'replica is', 'replicas are')} behind, on ${plural(p.records, 'key', 'keys')}.`,
  apartRow: (p: { record: string; places: string }) => `${p.record}: behind at ${p.places}`,
  list: (p: { items: readonly string[] }) => list(p.items, 'and'),

  healed: 'replicas agreeing again after the repair',
  healedTerm: 'Convergence',
  noRepair: 'No repair so far.',
  stillCut: 'The network is still partitioned: convergence is measured from the repair.',
  notYet: (p: { after: number }) =>
    `Not yet: repaired ${duration(p.after)} ago, and some replicas still lack writes.`,
  converged: (p: { duration: number; at: number }) =>
    p.duration === 0
      ? `At the repair, at ${exactMoment(p.at)}, no replica lacked anything.`
      : `${duration(p.duration)} after the repair the replicas had converged, at ${exactMoment(p.at)}.`,
  seek: 'Look at that moment',

  hints: 'writes kept for unreachable replicas, until hinted handoff',
  hintsTerm: 'Hints',
  hintsNone: 'None are waiting.',
  hintRow: (p: { holder: string; owner: string; n: number }) =>
    `${p.holder} keeps ${plural(p.n, 'hint', 'hints')} for ${p.owner}`,
  /** Shown after a mode switch, while the replica `holder` has acknowledged writes that a majority does not have yet. */
  hintOwn: (p: { holder: string }) =>
    `${p.holder} keeps what it had confirmed until a majority has it`,
  inspect: (p: { place: string }) => `Inspect ${p.place}`,

  lostTerm: 'Lost writes',

  messages: 'Messages per answer',
  messagesNone: 'Nobody was answered yet.',
  messagesAll: (p: { n: number; total: number; perAnswer: string }) =>
    `${p.perAnswer} of every kind: ${count(p.n)} messages for ${plural(p.total, 'answer', 'answers')}`,
  messagesServing: (p: { n: number; perAnswer: string }) =>
    `${p.perAnswer} that served a client’s request: ${plural(p.n, 'message', 'messages')}`,
  messagesRest: 'The rest are heartbeats, votes and repair.',

  sessions: 'for each phone',
  sessionsTerm: 'Session guarantees',
  sessionsMean:
    'What one client may rely on, whatever the others see. The phone itself cannot tell.',
  guarantee: 'Guarantee',
  standing: 'So far',
  guarantees: {
    'read-your-writes': {
      description: nouns === money ? 'what you paid, you see' : 'what you changed, you see',
      term: 'Read-your-writes',
    },
    'monotonic-reads': { description: 'what you saw never goes back', term: 'Monotonic reads' },
    'monotonic-writes': {
      description: `one client’s ${nouns.changePlural} reach you in their order`,
      term: 'Monotonic writes',
    },
    'writes-follow-reads': {
      description: `with ${nouns.nounWithArticle} you see what it started from`,
      term: 'Writes follow reads',
    },
  },
  held: (p: { held: number; total: number }) =>
    p.held === p.total
      ? `Held, ${p.total === 1 ? 'the one time' : `all ${count(p.total)} times`} it was put to the test`
      : `Held ${count(p.held)} of ${plural(p.total, 'time', 'times')}; of the rest nobody can tell`,
  broken: (p: { broken: number; total: number }) =>
    `Violated, ${count(p.broken)} of the ${plural(p.total, 'time', 'times')} it was put to the test`,
  vacuous: 'Not put to the test yet, so this says nothing',
  evidence: {
    'read-your-writes': (p: { who: string; at: number; shown: string; other: string }) =>
      `${p.who} had been told “${nouns.successText}”. At ${exactMoment(p.at)} the answer was ${p.shown}, from before that.`,
    'monotonic-reads': (p: { who: string; at: number; shown: string; other: string }) =>
      `${p.who} had seen something newer. At ${exactMoment(p.at)} the answer was the older ${p.shown}.`,
    'monotonic-writes': (p: { who: string; at: number; shown: string; other: string }) =>
      `${p.who} had seen ${nouns.nounWithArticle} by ${p.other}. At ${exactMoment(p.at)} the answer was ${p.shown}, from before an earlier one by ${p.other}.`,
    'writes-follow-reads': (p: { who: string; at: number; shown: string; other: string }) =>
      `${p.who} had seen ${nouns.nounWithArticle} by ${p.other}. At ${exactMoment(p.at)} the answer was ${p.shown}, older than what ${p.other} had seen before ${nouns === money ? 'paying' : 'that'}.`,
  },
  nothing: 'nothing',
  answersOf: (p: { who: string; n: number }) =>
    `Show ${p.who}’s ${plural(p.n, 'answer', 'answers')}`,

  charts: {
    foot: {
      apart: 'Up: the most at once. Across: seconds of the run.',
      messages: 'Up: messages a second. Across: seconds of the run.',
    },
    apart: 'Divergence over time',
    messages: 'Messages, per second',
    table: 'Read as a table',
    chart: 'Show as a chart',
    newest: 'Back to now',
    when: 'When',
    faults: 'Faults',
    span: (p: { from: number; to: number }) => `${p.from}–${p.to} s`,
    named: (p: { name: string; value: string }) => `${p.name} ${p.value}`,
    none: 'none',
    notYet: 'not measured yet',
    whole: 'nothing',
    half: 'p50 latency',
    most: 'p99 latency',
    replicas: 'replicas behind',
    records: 'keys that differ',
    sent: 'all sent',
    serving: 'for requests',
    died: 'lost',
    short: {
      replicas: 'replicas',
      records: 'keys',
      sent: 'all',
      serving: 'to answer',
      died: 'lost',
    },
    contradiction: 'violation',
    bands: {
      cut: 'partition',
      down: 'replica down',
      paused: 'replica paused',
      blocked: 'one-way partition',
      held: 'messages held',
      storm: 'storm',
      slow: 'slow or lossy',
      skew: 'clock skew',
    },
  },
});

export type MeterMessages = ReturnType<typeof written>;
export const about = (name: ValueKind): MeterMessages => written(valueNouns[name]);
export const en = about('rupees');
