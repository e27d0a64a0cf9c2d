/**
 * Chooses the messages that a space-time diagram draws as arrows. All other messages are hidden,
 * and only counted.
 */
import { clientOf } from '../model.ts';
import type { Micros, OperationId } from '../model.ts';
import { isRequestOrReply } from '../kernel/envelopes.ts';
import type { Flight } from '../kernel/ports.ts';
import { MAX_TIMED_ATTEMPTS } from '../measure/call-paths.ts';
import type { DynamoNote } from '../protocol/dynamo/notes.ts';
import type { DiagramParticipant, ParticipantLookup } from './lanes.ts';
import type { LoggedMessage } from './run-log.ts';
import type { DiagramTrace } from './trace.ts';
import type { DiagramMessage } from './types.ts';

/**
 * The maximum number of similar delivered messages to draw, such as retries. A message that is lost
 * repeatedly is drawn only once.
 */
const MAX_SIMILAR_MESSAGES = 3;
/** The maximum number of consecutive lost elections to draw. */
const MAX_DEFEATS = 2;

/**
 * A message to draw. Its ends refer to participants, because the lanes (the participants'
 * timelines) have no positions yet.
 */
export type MessageArrow = Omit<DiagramMessage, 'from' | 'to'> & {
  readonly from: DiagramParticipant;
  readonly to: DiagramParticipant;
};

export const isReplyOrAck = ({ messageClass, kind }: Flight): boolean =>
  messageClass === 'answer' || /-(reply|ack)$/.test(kind);

const endOf = ({ flight: { death, status } }: LoggedMessage): DiagramMessage['end'] =>
  death?.why ?? (status === 'delivered' ? 'arrived' : status === 'waiting' ? status : 'flying');

/**
 * Maps the id of each message to the id of the diagram's request that it belongs to. A message
 * belongs to a request if it was sent on that request's behalf, contains its write, or replies to
 * such a message.
 */
export function requestsOfMessages({ messages, requests }: DiagramTrace): Map<number, OperationId> {
  const ids = new Set(requests.map(({ id }) => id));
  const served = new Map<number, OperationId>();
  for (const [id, { flight, causedBy }] of messages) {
    const parent = messages.get(causedBy ?? -1)?.flight;
    // A reply belongs to the same request as the message that it answers. The reply's own `serves`
    // field can be misleading: Raft may batch the write of request A into a message whose `serves`
    // names request B, and the reply to that batch still belongs to A.
    const answered = isReplyOrAck(flight) && parent?.from === flight.to ? served.get(parent.id) : 0;
    const isOthers = flight.serves !== 0 && flight.kind !== 'append-entries';
    const carried = isReplyOrAck(flight) || isOthers ? [] : flight.carries;
    const own = [flight.serves, ...carried, answered ?? 0].find((candidate) => ids.has(candidate));
    const isOthersLeg = [flight.from, flight.to].some(
      (end) => end < 0 && -1 - end !== clientOf(own ?? 0),
    );
    if (own && !isOthersLeg) served.set(id, own);
  }
  return served;
}

function kindOf(trace: DiagramTrace, flight: Flight, request: OperationId): DiagramMessage['kind'] {
  const { messageClass, payload, carries, from } = flight;
  const { granted, refused } = payload as {
    readonly granted?: boolean;
    readonly refused?: object | null;
  };
  if (messageClass === 'vote' && flight.serves === 0)
    return granted === undefined ? 'ask' : granted ? 'yes' : 'no';
  if (trace.shows.has('appends')) {
    if (flight.kind === 'append-entries-reply' && refused) return 'no';
    if (flight.kind === 'append-entries' && messageClass === 'copy' && carries.length === 0)
      return 'entries';
  }
  if (messageClass === 'beat' && !request) return 'heartbeat';
  if (isReplyOrAck(flight)) return 'reply';
  if (messageClass === 'repair') return 'repair';
  const isWrite = trace.requests.some(({ id, op }) => id === request && op.f !== 'read');
  if (carries.length > 0 || (from < 0 && isWrite)) return 'write';
  return messageClass === 'copy' && !request ? 'heartbeat' : 'request';
}

/** Converts a logged message to the arrow that the diagram draws for it. */
export function arrowOf(
  trace: DiagramTrace,
  partyOf: ParticipantLookup,
  message: LoggedMessage,
  request = 0,
): MessageArrow {
  const { flight, endedAt } = message;
  return {
    id: flight.id,
    from: partyOf(flight.from),
    to: partyOf(flight.to),
    kind: kindOf(trace, flight, request),
    request,
    sentAt: flight.sentAt,
    end: endOf(message),
    endsAt: endedAt === Infinity ? flight.dueAt : endedAt,
  };
}

/**
 * Returns an arrow for each write that a Dynamo coordinator did not send to a replica, because it
 * considered that replica unreachable.
 */
export function unsentWriteArrows(
  { notes, requests, simulation }: DiagramTrace,
  partyOf: ParticipantLookup,
): MessageArrow[] {
  const { replicas, scenario } = simulation;
  // Cache each key's owners, because every call of `replicaHosts` rebuilds the service's hash ring.
  const known = new Map<string, readonly string[]>();
  const ownersOf = (service: string, key: string): readonly string[] => {
    const id = `${service} ${key}`;
    return known.get(id) ?? known.set(id, simulation.replicaHosts(service, key)).get(id)!;
  };
  const arrows = notes.flatMap(({ time, slot, note: any }) => {
    const note = any as DynamoNote;
    if (note.kind !== 'coordinated' || note.phase !== 'write') return [];
    const request = requests.find(({ id }) => id === note.operation);
    const owners = request ? ownersOf(request.service, note.key) : [];
    return replicas
      .filter(
        ({ service, host }) =>
          service === replicas[slot]!.service && owners.includes(scenario.hosts[host]!.id),
      )
      .filter(
        (replica) => !note.asked.includes(replica.id) && partyOf(replica.slot) !== partyOf(slot),
      )
      .map((replica) => ({
        from: partyOf(slot),
        to: partyOf(replica.slot),
        request: note.operation,
        sentAt: time,
        endsAt: time,
      }));
  });
  return arrows.map((arrow, at) => ({ ...arrow, id: -1 - at, kind: 'write', end: 'unsent' }));
}

/**
 * Returns the ids of the messages to draw for the requests. A message is drawn if it led to a
 * request's answer, was lost on the way to that answer, or replicates a write. Only a limited
 * number of similar messages is drawn.
 */
export function selectRequestMessages(
  trace: DiagramTrace,
  served: ReadonlyMap<number, OperationId>,
): Set<number> {
  const { messages, requests } = trace;
  const own = [...served.keys()].map((id) => messages.get(id)!);
  const answers = new Map(
    own
      .filter(({ flight }) => flight.to < 0)
      .map((message) => [served.get(message.flight.id), message]),
  );
  const relays = own.filter(({ flight }) => flight.kind === 'forward-reply');
  const decidedAt = new Map<OperationId, Micros>(
    requests.map(({ id, outcome, finishedAt }) => {
      const answer = answers.get(id);
      const isWaiting = outcome === null || outcome === 'unknown';
      return [id, answer?.flight.sentAt ?? (isWaiting ? Infinity : finishedAt)];
    }),
  );
  const wanted = new Set<number>();
  const answered = new Set<number | null>();
  const needed = new Set<number | null>();
  for (const message of own.toReversed()) {
    const { flight, endedAt, causedBy } = message;
    const request = served.get(flight.id)!;
    // If the request was forwarded, the leader's work ends when it answers the forwarding replica.
    // Ignore the replies that reach the leader after that.
    const relayed = relays.findLast(
      ({ flight: relay }) => relay.from === flight.to && served.get(relay.id) === request,
    );
    const decided = Math.min(
      decidedAt.get(request)!,
      (isReplyOrAck(flight) && relayed?.flight.sentAt) || Infinity,
    );
    const isInTime = endOf(message) === 'arrived' ? endedAt <= decided : flight.sentAt <= decided;
    const isUseless = answered.has(flight.id) || (endedAt === Infinity && decided < Infinity);
    const isCopy =
      !isReplyOrAck(flight) && flight.messageClass !== 'repair' && flight.carries.includes(request);
    const isBetweenServices = flight.kind === 'request' || flight.kind === 'reply';
    if (isBetweenServices || isCopy || needed.has(flight.id) || (isInTime && !isUseless)) {
      wanted.add(flight.id);
      needed.add(causedBy);
    }
    if (isReplyOrAck(flight)) answered.add(causedBy);
  }
  const counts = new Map<string, number>();
  for (const message of own.filter(({ flight }) => wanted.has(flight.id))) {
    const { id, from, to, kind, payload } = message.flight;
    const end = endOf(message);
    const alike = [from, to, kind, served.get(id), end, (payload as { id?: number }).id].join();
    counts.set(alike, 1 + (counts.get(alike) ?? 0));
    const isResent = kind === 'append-entries' && message.flight.carries.length > 0;
    const isOfCall = isRequestOrReply(message.flight) && from >= 0 && to >= 0;
    const usualLimit = end === 'arrived' && !isResent ? MAX_SIMILAR_MESSAGES : 1;
    if (counts.get(alike)! > (isOfCall ? MAX_TIMED_ATTEMPTS : usualLimit)) wanted.delete(id);
  }
  return wanted;
}

/** One replica's attempt to be elected leader. */
export interface Candidacy {
  /**
   * The candidate's vote requests and their replies. Pre-votes are included only if no real
   * election followed them.
   */
  readonly messages: readonly LoggedMessage[];
  readonly isWon: boolean;
  readonly isDrawn: boolean;
}

/**
 * Groups the trace's vote messages into candidacies, and decides which candidacies to draw. A
 * candidacy is the chain of messages that one election timeout starts.
 */
export function candidaciesOf(trace: DiagramTrace): Candidacy[] {
  const { messages, changes, shows, timeline, keys } = trace;
  const chains = new Map<string, LoggedMessage[]>();
  for (const message of messages.values()) {
    const { messageClass, serves, cause, service, sentAt } = message.flight;
    if (messageClass !== 'vote' || serves !== 0 || !keys[service] || sentAt < trace.from) continue;
    chains.set(`${cause}`, [...(chains.get(`${cause}`) ?? []), message]);
  }
  const winning = new Set(changes.flatMap(({ role, by }) => (role === 'leader' ? by : [])));
  const isPreVote = ({ flight }: LoggedMessage): boolean => flight.kind.startsWith('pre-vote');
  const hasRealElection = [...chains.values()].flat().some((message) => !isPreVote(message));
  let defeats = 0;
  let since = 0;
  // If a real election took place, leave out the pre-vote rounds that led to no election.
  const all = [...chains.values()].filter(
    (chain) => !hasRealElection || shows.has('heartbeats') || !chain.every(isPreVote),
  );
  return all.map((chain) => {
    const { sentAt } = chain[0]!.flight;
    const isWon = chain.some(({ flight }) => winning.has(flight.id));
    if (isWon || timeline.faultChangeTimes.some((at) => since < at && at <= sentAt)) defeats = 0;
    since = sentAt;
    const isDrawn =
      shows.has('heartbeats') ||
      (isWon ? shows.has('elections') : shows.has('defeats') && ++defeats <= MAX_DEFEATS);
    const real = chain.filter((message) => !isPreVote(message));
    return { messages: real.length > 0 ? real : chain, isWon, isDrawn };
  });
}
