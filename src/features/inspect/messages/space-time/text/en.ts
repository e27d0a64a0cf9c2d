import { count, duration, fineMoment } from '../../../../../i18n/format.ts';
import { valueNouns } from '../../../../../i18n/datatypes/en.ts';
import type { ValueKind } from '../../../../../i18n/datatypes/record.ts';
import type { ValueNounsEn } from '../../../../../i18n/datatypes/en.ts';

interface Ends {
  readonly from: string;
  readonly to: string;
}
interface About extends Ends {
  /** The operation's name, e.g. "Asha's payment of ₹400". */
  readonly what: string;
}
/** Text parameters for a message that carries a version: its `value`, and the operation that wrote it (`version`). */
interface Version extends Ends {
  readonly value: number | null;
  readonly version: string;
}
interface At {
  readonly place: string;
}

const written = (nouns: ValueNounsEn) => ({
  means:
    'Time runs to the right. Each slanted line is a message: press one to see why it was sent.',
  label: 'Space-time diagram',
  farther: 'Show a longer time span',
  nearer: 'Show a shorter time span',
  follow: 'Follow',
  wide: 'Larger',
  table: 'Table',
  show: 'What is shown',
  kinds: {
    request: 'Requests',
    copy: 'Replication',
    answer: 'Replies',
    vote: 'Votes',
    repair: 'Repairs',
    beat: 'Heartbeats',
  },
  fold: 'Without repeats',
  line: 'Whose messages',
  everybody: 'Everybody',
  whole: 'Show everything again',
  cut: 'partition',
  /** `a` and `b` name the two conflicting operations, e.g. "Asha's payment of ₹400". */
  clash: (p: { a: string; b: string }) => `${p.a} and ${p.b} cannot both be right.`,
  /** Says that the replica at `place` had not yet received the first of two conflicting operations. */
  unheard: (p: At) => `${p.place} had not heard of the first.`,
  neverArrived: 'never arrived',
  neverSent: 'never sent',
  faults: {
    blocked: 'one-way partition',
    held: 'held back',
    storm: 'storm',
    slow: 'slow or lossy',
    skew: 'clock skew',
  },
  down: 'down',
  paused: 'paused',
  quiet: (p: { duration: number }) => `${duration(p.duration)} skipped`,
  empty: 'Nothing of this was sent so far.',
  /** Shown during playback when nothing new has happened, so the diagram still shows earlier events. */
  since: 'Nothing was done since: this is what happened last.',
  reading: (p: { at: number }) => `Playing the run again, up to ${fineMoment(p.at)}`,
  failed: 'This run could not be played again. Close the picture and open it once more.',
  leftOut: {
    hiddenClients: (p: { n: number }) =>
      `${count(p.n)} messages of clients without a line are hidden.`,
    hiddenKinds: (p: { n: number }) => `${count(p.n)} messages are hidden: their kind is off.`,
    repeats: (p: { n: number }) => `${count(p.n)} repeats are hidden.`,
    overLimit: (p: { n: number }) => `${count(p.n)} more did not fit.`,
  },
  marks: (p: { n: number }) => `${count(p.n)} marks. The arrow keys go from one to the next.`,
  between: (p: Ends) => `${p.from} to ${p.to}`,
  headers: { when: 'When', what: 'What' },
  more: (p: { n: number }) => `Show ${count(p.n)} more`,
  go: 'Go to this moment',
  only: 'Only what belongs to it',
  release: 'Clear the selection',
  why: 'Why it was sent',
  led: 'What it led to',
  ledNone: 'To no further message.',
  legend: 'Thick: the chain that caused it. Solid: its causal past. Dashed: its causal future.',
  term: 'happens-before',
  save: {
    title: 'For other tools',
    json: 'Save the whole run for Perfetto',
    log: 'Save this picture for ShiViz',
    means:
      'Perfetto draws every message by time, ShiViz by vector clocks. Both read these files as they are.',
    writing: 'Writing the file …',
    failed: 'It could not be written. Try it once more.',
  },
  began: {
    hand: (p: { who: string; what: string; at: number }) =>
      `${fineMoment(p.at)}: somebody pressed a button on ${p.who}’s phone. That is ${p.what}.`,
    workload: (p: { who: string; what: string; at: number }) =>
      `${fineMoment(p.at)}: ${p.who} sent a request. That is ${p.what}.`,
    again: (p: { n: number }) => `This is attempt ${p.n}: the one before was refused.`,
    boot: (p: At) => `${p.place} started.`,
    unknown: 'A timer fired.',
    timers: {
      election: (p: At) => `Election timeout: ${p.place} had not heard from a leader for too long.`,
      heartbeat: (p: At) => `A timer fired: ${p.place} was due to send a heartbeat.`,
      gather: (p: At) => `Timeout: ${p.place} had probed for a leader long enough.`,
      call: (p: At) => `Timeout: ${p.place} had waited long enough for another service’s reply.`,
      request: (p: At) => `Timeout: a request at ${p.place} had waited long enough for a leader.`,
      batch: (p: At) => `A timer fired: by ${p.place}’s clock the next batch is due.`,
      policy: (p: At) => `A timer fired: ${p.place} evaluated its policy.`,
      ship: (p: At) => `A timer fired: ${p.place} was due to ship its log to a learner.`,
      'health-check': (p: At) => `A timer fired: ${p.place} was due to send health checks.`,
      mine: (p: At) => `A timer fired: ${p.place} found the proof of work for a block.`,
      announce: (p: At) => `A timer fired: ${p.place} was due to announce its height.`,
      propose: (p: At) => `Timeout: ${p.place} had waited long enough for a proposal.`,
      prevote: (p: At) => `Timeout: the prevotes at ${p.place} did not agree in time.`,
      precommit: (p: At) => `Timeout: the precommits at ${p.place} did not agree in time.`,
      gossip: (p: At) => `A timer fired: ${p.place} was due to pass on its votes.`,
      tend: (p: At) =>
        `A timer fired: ${p.place} gives part of its share to replicas that have less.`,
      hints: (p: At) => `A timer fired: ${p.place} tries hinted handoff for the hints it holds.`,
      paxos: (p: At) =>
        `A timer fired: ${p.place} had lost to a higher ballot, and its random wait was over.`,
      'anti-entropy': (p: At) =>
        `A timer fired: it was ${p.place}’s turn for anti-entropy with another replica.`,
      operation: (p: At) => `Timeout: coordinator ${p.place} had waited long enough for replies.`,
    },
    earlier: (p: { n: number }) =>
      p.n === 1
        ? 'Then one message that is no longer kept.'
        : `Then ${count(p.n)} messages that are no longer kept.`,
  },
  delivery: {
    flying: (p: { due: number }) => `In flight, due at ${fineMoment(p.due)}.`,
    waiting: (p: { to: string }) => `It has reached ${p.to}, and waits there.`,
    delivered: (p: { at: number; duration: number }) =>
      `Delivered at ${fineMoment(p.at)}, after ${duration(p.duration)}.`,
    cut: (p: { at: number; cable: string }) =>
      `Lost at ${fineMoment(p.at)} on ${p.cable}, which was cut.`,
    loss: (p: { at: number }) => `Lost on the way at ${fineMoment(p.at)}.`,
    resent: (p: { at: number }) =>
      `Lost on the way at ${fineMoment(p.at)}. Its sender notices, and retransmits it.`,
    down: (p: { at: number; to: string }) =>
      `Reached ${p.to} at ${fineMoment(p.at)}, while it was down.`,
    overload: (p: { at: number; to: string }) =>
      `Rejected by ${p.to} at ${fineMoment(p.at)}: its queue was full.`,
    block: (p: { at: number }) => `Lost in a one-way partition at ${fineMoment(p.at)}.`,
    switch: (p: { at: number }) =>
      `Came too late, at ${fineMoment(p.at)}: the mode had changed, and nobody could read it.`,
  },
  /** A message's outcome in a word or two, for lists. */
  shortDelivery: {
    flying: 'in flight',
    waiting: 'waits',
    delivered: 'arrived',
    cut: 'lost at a cut cable',
    loss: 'lost',
    resent: 'lost, retransmitted',
    down: 'receiver down',
    overload: 'queue full',
    block: 'blocked',
    switch: 'too late',
  },
  payloads: {
    request: (p: About) => `${p.from} asks ${p.to} for ${p.what}.`,
    reply: (p: Ends & { reply: string }) => `${p.from} answers ${p.to}: ${p.reply}.`,
    replyUnknown: (p: Ends) => `${p.from} cannot tell ${p.to} whether it happened.`,
    forward: (p: About) => `${p.from} takes ${p.to} for the leader, and forwards ${p.what}.`,
    forwardReply: (p: About & { ok: boolean }) =>
      p.ok
        ? `${p.from} tells ${p.to}: yes to ${p.what}.`
        : `${p.from} tells ${p.to}: no to ${p.what}.`,
    readIndex: (p: About & { index: number }) =>
      `ReadIndex: ${p.from} is still leader. ${p.to} may answer ${p.what} itself, once it has log entry ${p.index}.`,
    timeoutNow: (p: Ends) =>
      `TimeoutNow: leader ${p.from} tells ${p.to} to start an election at once.`,
    notLeader: (p: About) =>
      `${p.from} tells ${p.to} that it is not the leader. It did nothing with ${p.what}.`,
    append: (p: Ends & { operationNames: string; first: number; last: number; term: number }) =>
      `AppendEntries: leader ${p.from} (term ${p.term}) sends ${p.to} log ${p.first === p.last ? `entry ${p.last}` : `entries ${p.first} to ${p.last}`}: ${p.operationNames}.`,
    heartbeat: (p: Ends & { term: number; committed: number }) =>
      `Heartbeat: ${p.from} tells ${p.to} that it is still leader (term ${p.term}), and that the commit index is ${p.committed}.`,
    snapshot: (p: Ends & { index: number }) =>
      `InstallSnapshot: ${p.from} no longer has the log entries that ${p.to} lacks, and sends a snapshot up to entry ${p.index}.`,
    appended: (p: Ends & { index: number }) =>
      `${p.from} tells ${p.to} that their logs match up to entry ${p.index}.`,
    notAppended: (p: Ends & { index: number }) =>
      `${p.from} rejects AppendEntries from ${p.to}: its log does not match at entry ${p.index}.`,
    vote: (p: Ends & { term: number }) =>
      `RequestVote: candidate ${p.from} (term ${p.term}) asks ${p.to} for its vote.`,
    voted: (p: Ends & { term: number; granted: boolean }) =>
      `${p.from} ${p.granted ? 'grants' : 'denies'} ${p.to} its vote (term ${p.term}).`,
    preVote: (p: Ends) =>
      `PreVote: ${p.from} hears no leader, and asks ${p.to} whether it could win an election.`,
    preVoted: (p: Ends & { granted: boolean }) =>
      `${p.from} ${p.granted ? 'grants' : 'denies'} ${p.to} its PreVote.`,
    healthCheck: (p: Ends) =>
      `${p.from} tells ${p.to} that it is alive: a health check for the policy.`,
    canYouHear: (p: Ends) => `${p.from} knows no leader, and probes whether it can reach ${p.to}.`,
    hearYou: (p: Ends) => `${p.from} answers the probe from ${p.to}.`,
    alive: (p: Ends) => `Heartbeat: ${p.from} tells ${p.to} that it is alive.`,
    passOn: (p: About) =>
      `${p.from} is not a replica of this key, and forwards to ${p.to}: ${p.what}.`,
    readRequest: (p: About) => `${p.from} asks ${p.to} for its version, for ${p.what}.`,
    readReply: (p: Version) =>
      p.value === null
        ? `${p.from} tells ${p.to} that it holds nothing.`
        : `${p.from} tells ${p.to} that it holds ${nouns.formatAmount(p.value)}, written by ${p.version}.`,
    copy: (p: Version) =>
      `${p.from} replicates a write to ${p.to}: ${nouns.formatAmount(p.value ?? 0)}, written by ${p.version}.`,
    hint: (p: Version & { owner: string }) =>
      `${p.from} leaves a hint with ${p.to} for ${p.owner}, which does not answer: ${nouns.formatAmount(p.value ?? 0)}, written by ${p.version}.`,
    copied: (p: About) => `${p.from} acknowledges to ${p.to} that it has stored ${p.what}.`,
    repair: (p: Version) =>
      `Read repair: ${p.from} saw that ${p.to} is stale, and sends it ${nouns.formatAmount(p.value ?? 0)}, written by ${p.version}.`,
    repaired: (p: Ends) => `${p.from} acknowledges the read repair to ${p.to}.`,
    handoff: (p: Ends & { operationNames: string }) =>
      `Hinted handoff: ${p.from} delivers to ${p.to} the hints it kept for it: ${p.operationNames}.`,
    handedOff: (p: Ends & { operationNames: string }) =>
      `${p.from} has the hints, and ${p.to} may delete them: ${p.operationNames}.`,
    compare: (p: Ends) => `Anti-entropy: ${p.from} compares Merkle trees with ${p.to}.`,
    exchange: (p: Ends & { operationNames: string }) =>
      `Anti-entropy: ${p.from} and ${p.to} differ, so ${p.from} sends its versions: ${p.operationNames}.`,
    entries: { 'no-op': 'the no-op of its term', configuration: 'the membership' },
    nothing: 'nothing',
  },
});

export type SpaceTimeMessages = ReturnType<typeof written>;
export const about = (name: ValueKind): SpaceTimeMessages => written(valueNouns[name]);
export const en = about('rupees');
