import {
  count,
  duration,
  simTimeToHundredths,
  list,
  formatSimTime,
  plural,
} from '../../../../ui/text/format.ts';
import { valueNounsFor, MONEY_NOUNS } from '../../../../ui/text/datatypes/en.ts';
import type { ValueSubject } from '../../../../ui/text/datatypes/record.ts';
import type { ValueNounsEn } from '../../../../ui/text/datatypes/en.ts';

const meterMessages = (nouns: ValueNounsEn) => ({
  answeredTerm: 'Availability',
  answeredMeans:
    'Available means that every request to a running replica gets an answer. “Not enough left” is an answer; “Refused” and “Pending” are not.',
  row: (p: { place: string; answered: number; requestCount: number }) =>
    `${p.place}: ${count(p.answered)} of ${count(p.requestCount)} answered. Show these operations.`,
  formal: 'By definition, since the start',
  definitions: {
    total: 'Total availability: every running replica answers every request (the A of CAP)',
    sticky: 'Sticky availability: a client that keeps to one running replica is answered',
    majority: 'Majority availability: a client that can reach a majority is answered',
  },
  unreached: (p: { requestCount: number }) =>
    `${plural(p.requestCount, 'request')} reached no running replica. The definitions leave those out.`,
  holds: (p: { answered: number; requestCount: number }) =>
    `${count(p.answered)} of ${count(p.requestCount)} answered: ${p.answered === p.requestCount ? 'yes, so far' : 'not each time'}`,
  inViolations: 'Answers that are part of a violation',
  notTried: 'not tried yet',
  fresh: (p: { fresh: number; readCount: number }) =>
    `${count(p.fresh)} of ${plural(p.readCount, 'read', 'reads')} of the last 10 seconds were fresh, not stale.`,
  sinceAgreed: (p: { since: number; switched: boolean; violationCount: number }) =>
    `Since ${p.switched ? 'the mode changed' : 'the replicas converged'} at ${formatSimTime(p.since)}: ${p.violationCount === 0 ? 'no violation' : plural(p.violationCount, 'violation', 'violations')}.`,
  show: (p: { operationCount: number }) =>
    p.operationCount === 1
      ? 'Show this operation'
      : `Show these ${count(p.operationCount)} operations`,

  means: 'Measured from this run, from its start to the moment on screen.',

  latency: 'how long an answer took: half came within p50, 99 of 100 within p99',
  latencyTerm: 'Latency',
  kind: 'Operation',
  check: 'Read',
  payment: 'Write',
  many: 'Answered',
  through: 'Succeeded',
  declinedToo: (p: { declinedCount: number }) =>
    `${plural(p.declinedCount, `${nouns.changeSingular} was`, `${nouns.changePlural} were`)} told no: an answer as well, but not one of these.`,
  half: 'p50',
  most: 'p99',
  slowest: 'Max',
  noneYet: 'none yet',
  slower: (p: { operationKind: string; minLatency: number }) =>
    `${p.operationKind}, ${duration(p.minLatency)} or longer`,

  stale: 'reads that returned an old value',
  staleTerm: 'Stale reads',
  staleNone: 'None so far.',
  staleWorst: (p: { staleness: number; writesBehind: number }) =>
    `At worst ${duration(p.staleness)} old, and ${plural(p.writesBehind, 'write', 'writes')} behind.`,
  old: 'How old',
  versions: 'Writes missed',

  apart: 'replicas that differ now',
  apartTerm: 'Divergence',
  apartNone: 'None: every running replica holds the newest version of every key.',
  apartNow: (p: { laggingCount: number; totalReplicas: number; divergentKeyCount: number }) =>
    `${count(p.laggingCount)} of ${plural(p.totalReplicas, 'replica is', 'replicas are')} behind, on ${plural(p.divergentKeyCount, 'key', 'keys')}.`,
  apartRow: (p: { keyName: string; laggingPlaces: string }) =>
    `${p.keyName}: behind at ${p.laggingPlaces}`,
  list: (p: { items: readonly string[] }) => list(p.items, 'and'),

  healed: 'replicas agreeing again after the repair',
  healedTerm: 'Convergence',
  noRepair: 'No repair so far.',
  stillCut: 'The network is still partitioned: convergence is measured from the repair.',
  notYet: (p: { after: number }) =>
    `Not yet: repaired ${duration(p.after)} ago, and some replicas still lack writes.`,
  converged: (p: { duration: number; at: number }) =>
    p.duration === 0
      ? `At the repair, at ${simTimeToHundredths(p.at)}, no replica lacked anything.`
      : `${duration(p.duration)} after the repair the replicas had converged, at ${simTimeToHundredths(p.at)}.`,
  seek: 'Look at that moment',

  hints: 'writes kept for unreachable replicas, until hinted handoff',
  hintsTerm: 'Hints',
  hintsNone: 'None are waiting.',
  hintRow: (p: { holder: string; intendedReplica: string; hintCount: number }) =>
    `${p.holder} keeps ${plural(p.hintCount, 'hint', 'hints')} for ${p.intendedReplica}`,
  /** Shown after a mode switch, while the replica `holder` has acknowledged writes that a majority does not have yet. */
  hintOwn: (p: { holder: string }) =>
    `${p.holder} keeps what it had confirmed until a majority has it`,
  inspect: (p: { place: string }) => `Inspect ${p.place}`,

  lostTerm: 'Lost writes',

  messages: 'Messages per answer',
  messagesNone: 'Nobody was answered yet.',
  messagesAll: (p: { messageCount: number; answerCount: number; messagesPerAnswer: string }) =>
    `${p.messagesPerAnswer} of every kind: ${count(p.messageCount)} messages for ${plural(p.answerCount, 'answer', 'answers')}`,
  messagesServing: (p: { messageCount: number; messagesPerAnswer: string }) =>
    `${p.messagesPerAnswer} that served a client’s request: ${plural(p.messageCount, 'message', 'messages')}`,
  messagesRest: 'The rest are heartbeats, votes and repair.',

  sessions: 'for each phone',
  sessionsTerm: 'Session guarantees',
  sessionsMean:
    'What one client may rely on, whatever the others see. The phone itself cannot tell.',
  guarantee: 'Guarantee',
  standing: 'So far',
  guarantees: {
    'read-your-writes': {
      description: nouns === MONEY_NOUNS ? 'what you paid, you see' : 'what you changed, you see',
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
  held: (p: { heldCount: number; checkCount: number }) =>
    p.heldCount === p.checkCount
      ? `Held, ${p.checkCount === 1 ? 'the one time' : `all ${count(p.checkCount)} times`} it was put to the test`
      : `Held ${count(p.heldCount)} of ${plural(p.checkCount, 'time', 'times')}; of the rest nobody can tell`,
  guaranteeViolated: (p: { violationCount: number; checkCount: number }) =>
    `Violated, ${count(p.violationCount)} of the ${plural(p.checkCount, 'time', 'times')} it was put to the test`,
  vacuous: 'Not put to the test yet, so this says nothing',
  evidence: {
    'read-your-writes': (p: {
      clientName: string;
      answeredAt: number;
      valueShown: string;
      writerName: string;
    }) =>
      `${p.clientName} had been told “${nouns.successText}”. At ${simTimeToHundredths(p.answeredAt)} the answer was ${p.valueShown}, from before that.`,
    'monotonic-reads': (p: {
      clientName: string;
      answeredAt: number;
      valueShown: string;
      writerName: string;
    }) =>
      `${p.clientName} had seen something newer. At ${simTimeToHundredths(p.answeredAt)} the answer was the older ${p.valueShown}.`,
    'monotonic-writes': (p: {
      clientName: string;
      answeredAt: number;
      valueShown: string;
      writerName: string;
    }) =>
      `${p.clientName} had seen ${nouns.nounWithArticle} by ${p.writerName}. At ${simTimeToHundredths(p.answeredAt)} the answer was ${p.valueShown}, from before an earlier one by ${p.writerName}.`,
    'writes-follow-reads': (p: {
      clientName: string;
      answeredAt: number;
      valueShown: string;
      writerName: string;
    }) =>
      `${p.clientName} had seen ${nouns.nounWithArticle} by ${p.writerName}. At ${simTimeToHundredths(p.answeredAt)} the answer was ${p.valueShown}, older than what ${p.writerName} had seen before ${nouns === MONEY_NOUNS ? 'paying' : 'that'}.`,
  },
  nothing: 'nothing',
  answersOf: (p: { clientName: string; answerCount: number }) =>
    `Show ${p.clientName}’s ${plural(p.answerCount, 'answer', 'answers')}`,

  charts: {
    foot: {
      latency:
        'Up: the median of the answered requests, in ms. A gap means that nobody was answered. Across: seconds of the run.',
      apart: 'Up: the most at once. Across: seconds of the run.',
      messages: 'Up: messages a second. Across: seconds of the run.',
    },
    latency: 'Latency over time',
    apart: 'Divergence over time',
    messages: 'Messages, per second',
    table: 'Read as a table',
    chart: 'Show as a chart',
    newest: 'Back to now',
    when: 'When',
    faults: 'Faults',
    span: (p: { startSeconds: number; endSeconds: number }) =>
      `${p.startSeconds}–${p.endSeconds} s`,
    named: (p: { seriesName: string; value: string }) => `${p.seriesName} ${p.value}`,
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

export type MeterMessages = ReturnType<typeof meterMessages>;
/** Returns the messages, worded for the kind of value that the run stores, such as rupees. */
export const forValueKind = (subject: ValueSubject): MeterMessages =>
  meterMessages(valueNounsFor(subject));
export const en = forValueKind('rupees');
