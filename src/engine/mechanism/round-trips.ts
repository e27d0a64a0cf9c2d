/**
 * Replays one request to find out which replicas its coordinator contacted, and which it waited
 * for.
 */
import type { OperationRecord } from '../history/history.ts';
import type { Flight } from '../kernel/ports.ts';
import { isReplyOrAck } from '../diagram/messages.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { replicasByHost, contactedHostOf } from './source.ts';
import type { MechanismSource } from './source.ts';

/** Which replicas a request's coordinator contacted, and how many of them answered. */
export interface CoordinatorContacts {
  /** True once the coordinator has sent a message to another replica. */
  readonly hasAsked: boolean;
  /** The number of replicas of the key. */
  readonly replicas: number;
  /** The number of replicas that answered in the last round before the client got its reply. */
  readonly heard: number;
  /** The hosts that took part in a Paxos Prepare round for the request. */
  readonly askedForTurn: readonly string[];
}

/** The longest time for which one request is replayed. */
const MAX_TRACED: Micros = 5 * SECOND;
/** How long the replay continues after the request has been answered. */
const AFTER_ANSWER: Micros = 200_000;

/**
 * Returns the messages that replicas sent for `record`, including the reply to the client. The
 * replay is cached, so each call simulates only the time that is new.
 */
function messagesOf(
  { simulation, replay, cached }: MechanismSource,
  record: OperationRecord,
): Flight[] {
  const { id, invokedAt, finishedAt, outcome } = record;
  const { past, flights, causes } = cached(`messages ${id}`, () => ({
    past: replay.simulationAt(invokedAt),
    flights: new Map<number, Flight>(),
    causes: new Set<number>(),
  }));
  const end = Math.min(
    simulation.now,
    invokedAt + MAX_TRACED,
    outcome ? finishedAt + AFTER_ANSWER : Infinity,
  );
  while (past.now < end) {
    replay.advance(past, Math.min(end, Math.max(past.now + 1, past.nextAt())));
    for (const flight of past.flights(1)) {
      // Besides the messages that serve the request, collect the Raft batches that carry its write,
      // and their replies. A batch's `serves` field may name another request.
      const isBatch = flight.kind === 'append-entries' && flight.carries.includes(id);
      const isBatchReply = flight.kind === 'append-entries-reply' && causes.has(flight.cause);
      if (isBatch) causes.add(flight.cause);
      if (flight.serves === id || isBatch || isBatchReply) flights.set(flight.id, { ...flight });
    }
  }
  return [...flights.values()].filter(({ sentAt, from }) => from >= 0 && sentAt <= end);
}

const isForward = ({ kind }: Flight): boolean => kind === 'forward' || kind === 'pass-on';

export function coordinatorContactsOf(
  source: MechanismSource,
  record: OperationRecord,
): CoordinatorContacts {
  const { simulation } = source;
  const { now } = simulation;
  const { service, outcome } = record;
  const messages = messagesOf(source, record);
  const replicas = replicasByHost(simulation, service);
  const entry = contactedHostOf(simulation, record);
  const coordinator =
    messages.findLast((message) => isForward(message) && !message.death)?.to ??
    replicas.get(entry)!.slot;
  const sent = messages.filter(({ from }) => from === coordinator);
  const decidedAt =
    sent.find((message) => message.to < 0 || (isReplyOrAck(message) && message.to !== coordinator))
      ?.sentAt ?? Infinity;
  const outgoing = sent.filter((message) => message.to >= 0 && !isReplyOrAck(message));
  const lastRound = outgoing.findLast(({ sentAt }) => sentAt < decidedAt)?.kind;
  const questions = outgoing.filter(({ sentAt }) => sentAt < decidedAt);
  const wasAnswered = ({ to, dueAt, death }: Flight): boolean => {
    const reply = messages.find(
      (message) =>
        message.from === to &&
        message.to === coordinator &&
        isReplyOrAck(message) &&
        message.sentAt >= dueAt,
    );
    return !death && !!reply && !reply.death && reply.dueAt <= Math.min(now, decidedAt);
  };
  const ownAt = questions.findLast(({ kind }) => kind === lastRound)?.sentAt ?? decidedAt;
  // The coordinator asks its own replica without sending a message, so the trace does not show it.
  // Assume that this happened together with the last round of messages. If the request failed
  // before any message was sent, assume that it did not happen.
  const hasAskedItself = ownAt <= now && (outcome !== 'failed' || questions.length > 0);
  const wasHeard = (host: string): boolean => {
    const { slot } = replicas.get(host)!;
    const own = questions.filter(({ to }) => to === slot);
    const last = own.findLast(({ kind }) => kind === lastRound) ?? own.at(-1);
    return last ? wasAnswered(last) : slot === coordinator && hasAskedItself;
  };
  const prepared = questions.flatMap(({ kind, from, to }) =>
    kind === 'paxos-prepare' ? [from, to] : [],
  );
  const owners = simulation.replicaHosts(service, record.op.key);
  return {
    hasAsked: questions.length > 0,
    replicas: owners.length,
    heard: owners.filter(wasHeard).length,
    askedForTurn: [...replicas].flatMap(([host, { slot }]) =>
      prepared.includes(slot) ? host : [],
    ),
  };
}
