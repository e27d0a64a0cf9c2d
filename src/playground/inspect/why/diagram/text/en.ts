import { count, duration, simTimeToMillis } from '../../../../../ui/text/format.ts';
import { valueNounsFor } from '../../../../../ui/text/datatypes/en.ts';
import type { ValueSubject } from '../../../../../ui/text/datatypes/record.ts';
import type { ValueNounsEn } from '../../../../../ui/text/datatypes/en.ts';

interface MessageEndpoints {
  readonly sender: string;
  readonly receiver: string;
}
interface OperationParams extends MessageEndpoints {
  /** The operation's name, e.g. "Asha's payment of ₹400". */
  readonly operationName: string;
}
/** Text parameters for a message that carries a version: its `value`, and the operation that wrote it (`version`). */
interface VersionParams extends MessageEndpoints {
  readonly value: number | null;
  readonly version: string;
}
interface ReplicaParams {
  readonly place: string;
}

const spaceTimeMessages = (nouns: ValueNounsEn) => ({
  means: 'Press a message or a request, or use the arrow keys, to see what caused it.',
  subject: 'What the diagram is about',
  subjects: {
    latest: 'What happened last',
    chosen: 'The chosen request',
    election: 'The latest election',
  },
  options: { times: 'To scale', logs: 'Logs', all: 'All messages', table: 'Table' },
  farther: 'Zoom out',
  nearer: 'Zoom in',
  wide: 'Larger',
  between: (p: MessageEndpoints) => `${p.sender} to ${p.receiver}`,
  headers: { when: 'When', what: 'What' },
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
    hand: (p: { clientName: string; operationName: string; startedAt: number }) =>
      `${simTimeToMillis(p.startedAt)}: somebody pressed a button on ${p.clientName}’s phone. That is ${p.operationName}.`,
    workload: (p: { clientName: string; operationName: string; startedAt: number }) =>
      `${simTimeToMillis(p.startedAt)}: ${p.clientName} sent a request. That is ${p.operationName}.`,
    again: (p: { attemptNumber: number }) =>
      `This is attempt ${p.attemptNumber}: the one before was refused.`,
    boot: (p: ReplicaParams) => `${p.place} started.`,
    unknown: 'A timer fired.',
    timers: {
      election: (p: ReplicaParams) =>
        `Election timeout: ${p.place} had not heard from a leader for too long.`,
      heartbeat: (p: ReplicaParams) => `A timer fired: ${p.place} was due to send a heartbeat.`,
      gather: (p: ReplicaParams) => `Timeout: ${p.place} had probed for a leader long enough.`,
      call: (p: ReplicaParams) =>
        `Timeout: ${p.place} had waited long enough for another service’s reply.`,
      request: (p: ReplicaParams) =>
        `Timeout: a request at ${p.place} had waited long enough for a leader.`,
      batch: (p: ReplicaParams) => `A timer fired: by ${p.place}’s clock the next batch is due.`,
      policy: (p: ReplicaParams) => `A timer fired: ${p.place} evaluated its policy.`,
      ship: (p: ReplicaParams) => `A timer fired: ${p.place} was due to ship its log to a learner.`,
      'health-check': (p: ReplicaParams) =>
        `A timer fired: ${p.place} was due to send health checks.`,
      mine: (p: ReplicaParams) => `A timer fired: ${p.place} found the proof of work for a block.`,
      announce: (p: ReplicaParams) => `A timer fired: ${p.place} was due to announce its height.`,
      propose: (p: ReplicaParams) => `Timeout: ${p.place} had waited long enough for a proposal.`,
      prevote: (p: ReplicaParams) => `Timeout: the prevotes at ${p.place} did not agree in time.`,
      precommit: (p: ReplicaParams) =>
        `Timeout: the precommits at ${p.place} did not agree in time.`,
      gossip: (p: ReplicaParams) => `A timer fired: ${p.place} was due to pass on its votes.`,
      tend: (p: ReplicaParams) =>
        `A timer fired: ${p.place} gives part of its share to replicas that have less.`,
      hints: (p: ReplicaParams) =>
        `A timer fired: ${p.place} tries hinted handoff for the hints it holds.`,
      paxos: (p: ReplicaParams) =>
        `A timer fired: ${p.place} had lost to a higher ballot, and its random wait was over.`,
      'anti-entropy': (p: ReplicaParams) =>
        `A timer fired: it was ${p.place}’s turn for anti-entropy with another replica.`,
      operation: (p: ReplicaParams) =>
        `Timeout: coordinator ${p.place} had waited long enough for replies.`,
    },
    earlier: (p: { messageCount: number }) =>
      p.messageCount === 1
        ? 'Then one message that is no longer kept.'
        : `Then ${count(p.messageCount)} messages that are no longer kept.`,
  },
  delivery: {
    flying: (p: { dueAt: number }) => `In flight, due at ${simTimeToMillis(p.dueAt)}.`,
    waiting: (p: { receiver: string }) => `It has reached ${p.receiver}, and waits there.`,
    delivered: (p: { deliveredAt: number; latency: number }) =>
      `Delivered at ${simTimeToMillis(p.deliveredAt)}, after ${duration(p.latency)}.`,
    cut: (p: { lostAt: number; cable: string }) =>
      `Lost at ${simTimeToMillis(p.lostAt)} on ${p.cable}, which was cut.`,
    loss: (p: { lostAt: number }) => `Lost on the way at ${simTimeToMillis(p.lostAt)}.`,
    resent: (p: { lostAt: number }) =>
      `Lost on the way at ${simTimeToMillis(p.lostAt)}. Its sender notices, and retransmits it.`,
    down: (p: { lostAt: number; receiver: string }) =>
      `Reached ${p.receiver} at ${simTimeToMillis(p.lostAt)}, while it was down.`,
    overload: (p: { lostAt: number; receiver: string }) =>
      `Rejected by ${p.receiver} at ${simTimeToMillis(p.lostAt)}: its queue was full.`,
    block: (p: { lostAt: number }) =>
      `Lost in a one-way partition at ${simTimeToMillis(p.lostAt)}.`,
    switch: (p: { lostAt: number }) =>
      `Came too late, at ${simTimeToMillis(p.lostAt)}: the mode had changed, and nobody could read it.`,
  },
  payloads: {
    request: (p: OperationParams) => `${p.sender} asks ${p.receiver} for ${p.operationName}.`,
    reply: (p: MessageEndpoints & { reply: string }) =>
      `${p.sender} answers ${p.receiver}: ${p.reply}.`,
    tooLate: 'The client has stopped waiting for this answer.',
    statusCheck: (p: OperationParams) =>
      `${p.sender} asks ${p.receiver} what became of ${p.operationName}.`,
    callOff: (p: OperationParams) =>
      `${p.sender} asks ${p.receiver} to cancel ${p.operationName}, which has not arrived there.`,
    replyUnknown: (p: MessageEndpoints) =>
      `${p.sender} cannot tell ${p.receiver} whether it happened.`,
    forward: (p: OperationParams) =>
      `${p.sender} takes ${p.receiver} for the leader, and forwards ${p.operationName}.`,
    forwardReply: (p: OperationParams & { ok: boolean }) =>
      p.ok
        ? `${p.sender} tells ${p.receiver}: yes to ${p.operationName}.`
        : `${p.sender} tells ${p.receiver}: no to ${p.operationName}.`,
    readIndex: (p: OperationParams & { logIndex: number }) =>
      `ReadIndex: ${p.sender} is still leader. ${p.receiver} may answer ${p.operationName} itself, once it has log entry ${p.logIndex}.`,
    timeoutNow: (p: MessageEndpoints) =>
      `TimeoutNow: leader ${p.sender} tells ${p.receiver} to start an election at once.`,
    notLeader: (p: OperationParams) =>
      `${p.sender} tells ${p.receiver} that it is not the leader. It did nothing with ${p.operationName}.`,
    append: (
      p: MessageEndpoints & {
        operationNames: string;
        firstIndex: number;
        lastIndex: number;
        term: number;
      },
    ) =>
      `AppendEntries: leader ${p.sender} (term ${p.term}) sends ${p.receiver} log ${p.firstIndex === p.lastIndex ? `entry ${p.lastIndex}` : `entries ${p.firstIndex} to ${p.lastIndex}`}: ${p.operationNames}.`,
    heartbeat: (p: MessageEndpoints & { term: number; commitIndex: number }) =>
      `Heartbeat: ${p.sender} tells ${p.receiver} that it is still leader (term ${p.term}), and that the commit index is ${p.commitIndex}.`,
    snapshot: (p: MessageEndpoints & { logIndex: number }) =>
      `InstallSnapshot: ${p.sender} no longer has the log entries that ${p.receiver} lacks, and sends a snapshot up to entry ${p.logIndex}.`,
    appended: (p: MessageEndpoints & { logIndex: number }) =>
      `${p.sender} tells ${p.receiver} that their logs match up to entry ${p.logIndex}.`,
    notAppended: (p: MessageEndpoints & { logIndex: number }) =>
      `${p.sender} rejects AppendEntries from ${p.receiver}: its log does not match at entry ${p.logIndex}.`,
    vote: (p: MessageEndpoints & { term: number }) =>
      `RequestVote: candidate ${p.sender} (term ${p.term}) asks ${p.receiver} for its vote.`,
    voted: (p: MessageEndpoints & { term: number; granted: boolean }) =>
      `${p.sender} ${p.granted ? 'grants' : 'denies'} ${p.receiver} its vote (term ${p.term}).`,
    preVote: (p: MessageEndpoints) =>
      `PreVote: ${p.sender} hears no leader, and asks ${p.receiver} whether it could win an election.`,
    preVoted: (p: MessageEndpoints & { granted: boolean }) =>
      `${p.sender} ${p.granted ? 'grants' : 'denies'} ${p.receiver} its PreVote.`,
    healthCheck: (p: MessageEndpoints) =>
      `${p.sender} tells ${p.receiver} that it is alive: a health check for the policy.`,
    canYouHear: (p: MessageEndpoints) =>
      `${p.sender} knows no leader, and probes whether it can reach ${p.receiver}.`,
    hearYou: (p: MessageEndpoints) => `${p.sender} answers the probe from ${p.receiver}.`,
    alive: (p: MessageEndpoints) => `Heartbeat: ${p.sender} tells ${p.receiver} that it is alive.`,
    passOn: (p: OperationParams) =>
      `${p.sender} is not a replica of this key, and forwards to ${p.receiver}: ${p.operationName}.`,
    readRequest: (p: OperationParams) =>
      `${p.sender} asks ${p.receiver} for its version, for ${p.operationName}.`,
    readReply: (p: VersionParams) =>
      p.value === null
        ? `${p.sender} tells ${p.receiver} that it holds nothing.`
        : `${p.sender} tells ${p.receiver} that it holds ${nouns.formatAmount(p.value)}, written by ${p.version}.`,
    copy: (p: VersionParams) =>
      `${p.sender} replicates a write to ${p.receiver}: ${nouns.formatAmount(p.value ?? 0)}, written by ${p.version}.`,
    hint: (p: VersionParams & { intendedReplica: string }) =>
      `${p.sender} leaves a hint with ${p.receiver} for ${p.intendedReplica}, which does not answer: ${nouns.formatAmount(p.value ?? 0)}, written by ${p.version}.`,
    copied: (p: OperationParams) =>
      `${p.sender} acknowledges to ${p.receiver} that it has stored ${p.operationName}.`,
    repair: (p: VersionParams) =>
      `Read repair: ${p.sender} saw that ${p.receiver} is stale, and sends it ${nouns.formatAmount(p.value ?? 0)}, written by ${p.version}.`,
    repaired: (p: MessageEndpoints) => `${p.sender} acknowledges the read repair to ${p.receiver}.`,
    handoff: (p: MessageEndpoints & { operationNames: string }) =>
      `Hinted handoff: ${p.sender} delivers to ${p.receiver} the hints it kept for it: ${p.operationNames}.`,
    handedOff: (p: MessageEndpoints & { operationNames: string }) =>
      `${p.sender} has the hints, and ${p.receiver} may delete them: ${p.operationNames}.`,
    compare: (p: MessageEndpoints) =>
      `Anti-entropy: ${p.sender} compares Merkle trees with ${p.receiver}.`,
    exchange: (p: MessageEndpoints & { operationNames: string }) =>
      `Anti-entropy: ${p.sender} and ${p.receiver} differ, so ${p.sender} sends its versions: ${p.operationNames}.`,
    entries: { 'no-op': 'the no-op of its term', configuration: 'the membership' },
    nothing: 'nothing',
  },
});

export type SpaceTimeMessages = ReturnType<typeof spaceTimeMessages>;
/** Returns the messages, worded for the kind of value that the run stores, such as rupees. */
export const forValueKind = (subject: ValueSubject): SpaceTimeMessages =>
  spaceTimeMessages(valueNounsFor(subject));
export const en = forValueKind('rupees');
