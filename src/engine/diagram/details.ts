/**
 * Computes the details of the message or request that the user has selected in a space-time
 * diagram: its contents, its causes and its effects.
 */
import type { OperationRecord } from '../history/history.ts';
import { decodeChainOrigin } from '../kernel/chains.ts';
import type { ChainOrigin } from '../kernel/chains.ts';
import type { ReplyMessage } from '../kernel/envelopes.ts';
import type { Flight } from '../kernel/ports.ts';
import { contentInReply } from '../model.ts';
import type { Micros, OperationId, Request } from '../model.ts';
import { paymentStageIn } from '../money/flow-state.ts';
import type { PaymentSnapshot } from '../money/flows-seen.ts';
import type { CustomMessage } from '../protocol/custom/types.ts';
import { hedgeTimerNames } from '../protocol/dynamo/hedging.ts';
import type { DynamoMessage, DynamoTimer } from '../protocol/dynamo/types.ts';
import type { NakamotoMessage, NakamotoTimer } from '../protocol/nakamoto/messages.ts';
import type { HealthCheck, PolicyTimer } from '../protocol/policy/notes.ts';
import type { CallNote, RaftMessage, RaftTimer } from '../protocol/raft/messages.ts';
import type { TendermintMessage, TendermintTimer } from '../protocol/tendermint/messages.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';
import { causalFutureOf, isInCausalFuture, isInCausalPast, causalPastOf } from './cone.ts';
import type { CausalHop } from './cone.ts';
import { hasReachedReceiver } from './run-log.ts';
import type { LoggedMessage } from './run-log.ts';
import type { DiagramTrace } from './trace.ts';
import type { Diagram, DiagramPart } from './types.ts';

type Payload =
  | RaftMessage
  | DynamoMessage
  | HealthCheck
  | NakamotoMessage
  | TendermintMessage
  | CustomMessage
  | Request
  | ReplyMessage;

export interface TracedMessage extends Pick<
  Flight,
  | 'id'
  | 'from'
  | 'to'
  | 'kind'
  | 'messageClass'
  | 'serves'
  | 'sentAt'
  | 'dueAt'
  | 'status'
  | 'death'
> {
  /**
   * When the message was delivered, rejected or lost. It is Infinity while the message is in
   * flight.
   */
  readonly endedAt: Micros;
}

export interface MessageDetails {
  readonly kind: 'message';
  readonly message: TracedMessage;
  readonly payload: Payload;
  /** The request, timer or boot that started the chain of `causes`, or null if it is unknown. */
  readonly origin: ChainOrigin | null;
  /** The chain of messages that caused this message, oldest first. */
  readonly causes: readonly TracedMessage[];
  /** The number of older causes that are left out of `causes`. */
  readonly omittedCauseCount: number;
  /** The messages that were sent in response to this message's delivery. */
  readonly effects: readonly TracedMessage[];
  readonly operations: readonly OperationRecord[];
  /**
   * True if this message is a call to another service that the caller has sent before. It is absent
   * for messages that are not such calls.
   */
  readonly isRepeatedCall?: boolean;
  /**
   * What the client learns about its payment from this message. It is present only for the reply to
   * a status check.
   */
  readonly status?: Pick<PaymentSnapshot, 'heard' | 'lateReply'>;
}

/** The details of the message or request that the user has selected in a diagram. */
export type DiagramPartDetails = (
  | MessageDetails
  | { readonly kind: 'request'; readonly record: OperationRecord }
) & {
  /**
   * How each drawn message relates to the user's selection, by message id. `own` means that the
   * message is part of the selection. `past` and `future` mean that it lies in the selection's
   * causal past or future. Unrelated messages have no entry.
   */
  readonly related: Readonly<Record<number, 'own' | 'past' | 'future'>>;
};

const MAX_LISTED = 40;

type NamedTimer = Exclude<
  RaftTimer | DynamoTimer | PolicyTimer | NakamotoTimer | TendermintTimer,
  `${'operation' | 'paxos'}/${string}`
>;
/** The timers that have fixed names. All other timers are named after the operation that they belong to. */
const TIMERS: Readonly<Record<NamedTimer, true>> = {
  election: true,
  heartbeat: true,
  gather: true,
  call: true,
  batch: true,
  request: true,
  ship: true,
  hints: true,
  'anti-entropy': true,
  tend: true,
  policy: true,
  'health-check': true,
  mine: true,
  announce: true,
  propose: true,
  prevote: true,
  precommit: true,
  gossip: true,
};

function toTracedMessage({ flight, endedAt }: LoggedMessage): TracedMessage {
  const { id, from, to, kind, messageClass, serves, sentAt, dueAt, status, death } = flight;
  return { id, from, to, kind, messageClass, serves, sentAt, dueAt, status, death, endedAt };
}

/** Returns the chain of logged messages that caused the given message, oldest first. */
function chainTo({ messages }: DiagramTrace, { causedBy }: LoggedMessage): LoggedMessage[] {
  const chain: LoggedMessage[] = [];
  for (let cause = messages.get(causedBy ?? -1); cause; cause = messages.get(cause.causedBy ?? -1))
    chain.push(cause);
  return chain.toReversed();
}

/**
 * Returns true if a call to another service is a retry. For each attempt, the caller records a
 * `called` annotation that says so; the event log reads the same annotation. The annotation may be
 * older than the message, because the caller syncs its disk before sending. So this function uses
 * the latest annotation up to the time of sending.
 */
function isRepeatedCall(
  { notes }: DiagramTrace,
  { from, sentAt }: Flight,
  { id }: Request,
): boolean {
  const attempts = notes.flatMap(({ slot, time, note: anyNote }) => {
    const note = anyNote as CallNote;
    return note.kind === 'called' && note.call === id && slot === from && time <= sentAt
      ? note
      : [];
  });
  return attempts.at(-1)?.again ?? false;
}

function statusIn(
  { simulation }: DiagramTrace,
  { serves, dueAt }: Flight,
  { reply }: ReplyMessage,
) {
  const { service, op } = simulation.operation(serves)!;
  const content = contentInReply(reply);
  if (!content || op.f !== 'update') return {};
  const { storedResult } = dataKindLookupFor(simulation.scenario.services[service]!)(op.key);
  // `at` is when the client heard the payment's status. That is normally when this reply arrives,
  // but it is earlier if the client had already learned the outcome.
  const inquiry = simulation.flows?.inquiry(serves);
  const at = Math.min(dueAt, inquiry?.outcome ? inquiry.seen!.at : Infinity);
  const lateReply = storedResult?.(content, serves, op.change) ?? null;
  return { status: { heard: { stage: paymentStageIn(content, serves), at }, lateReply } };
}

/**
 * Returns extra details for two kinds of message in a multi-step payment: a call to another
 * service, and the reply to a status check.
 */
function stepDetailsOf(trace: DiagramTrace, flight: Flight, payload: Payload) {
  if ('client' in payload && flight.from >= 0)
    return { isRepeatedCall: isRepeatedCall(trace, flight, payload) };
  const isStatus = 'reply' in payload && flight.to < 0 && payload.id !== flight.serves;
  return isStatus ? statusIn(trace, flight, payload) : {};
}

export function messageDetailsOf(trace: DiagramTrace, message: LoggedMessage): MessageDetails {
  const { simulation, messages } = trace;
  const { id, cause, serves, depth } = message.flight;
  const chain = chainTo(trace, message).slice(-MAX_LISTED);
  const effects = [...messages.values()]
    .filter(({ causedBy }) => causedBy === id)
    .slice(0, MAX_LISTED);
  // The cast is safe, because payloads come only from protocols and clients.
  const payload = message.flight.payload as Payload;
  const timers = [
    ...Object.keys(TIMERS),
    `operation/${serves}`,
    `operation/${serves}/more`,
    ...hedgeTimerNames(serves),
    `paxos/back-off/${serves}`,
  ];
  const origin = decodeChainOrigin(cause, timers, simulation.replicas.length);
  const ids = new Set([
    ...(origin?.kind === 'attempt' ? [origin.id] : []),
    ...[...chain, message, ...effects].map(({ flight }) => flight.serves),
    ...operationIdsIn(payload),
  ]);
  return {
    kind: 'message',
    message: toTracedMessage(message),
    payload,
    origin,
    causes: chain.map(toTracedMessage),
    omittedCauseCount: depth - chain.length,
    effects: effects.map(toTracedMessage),
    operations: [...ids].flatMap((operationId) =>
      operationId === 0 ? [] : (simulation.operation(operationId) ?? []),
    ),
    ...stepDetailsOf(trace, message.flight, payload),
  };
}

const hopOf = (message: LoggedMessage): CausalHop => ({
  from: message.flight.from,
  to: message.flight.to,
  sent: { eventIndex: message.sendOrder, at: message.flight.sentAt },
  delivered: hasReachedReceiver(message)
    ? { eventIndex: message.endOrder, at: message.endedAt }
    : null,
});

/**
 * Classifies each drawn message as one of the selected messages (`own`), or as part of their causal
 * past or future. The past is measured from the sending of `first`, and the future from the arrival
 * of the last message in `own`.
 */
function relatedTo(
  trace: DiagramTrace,
  diagram: Diagram,
  own: readonly LoggedMessage[],
  first?: LoggedMessage,
) {
  const hops = [...trace.messages.values()].map(hopOf);
  const start = first && hopOf(first);
  const end = own.at(-1) && hopOf(own.at(-1)!);
  const past = start ? causalPastOf(hops, start.from, start.sent) : new Map();
  const future = end?.delivered ? causalFutureOf(hops, end.to, end.delivered) : new Map();
  const related: Record<number, 'own' | 'past' | 'future'> = {};
  for (const message of diagram.messages.flatMap(({ id }) => trace.messages.get(id) ?? [])) {
    const hop = hopOf(message);
    const relation = own.includes(message)
      ? 'own'
      : isInCausalPast(past, hop)
        ? 'past'
        : isInCausalFuture(future, hop) && 'future';
    if (relation) related[message.flight.id] = relation;
  }
  return related;
}

/**
 * Returns the details of the selected message or request, or null if the trace does not contain it.
 */
export function diagramPartDetailsOf(
  trace: DiagramTrace,
  diagram: Diagram,
  { kind, id }: DiagramPart,
): DiagramPartDetails | null {
  const message = kind === 'message' && trace.messages.get(id);
  if (message) {
    const related = relatedTo(trace, diagram, [...chainTo(trace, message), message], message);
    return { ...messageDetailsOf(trace, message), related };
  }
  const record = kind === 'request' && trace.requests.find((request) => request.id === id);
  if (!record) return null;
  const own = diagram.messages.flatMap((drawn) =>
    drawn.request === id ? (trace.messages.get(drawn.id) ?? []) : [],
  );
  const answer = own.findLast(({ flight }) => flight.to < 0) ?? [];
  return {
    kind: 'request',
    record,
    related: relatedTo(trace, diagram, [...own, answer].flat(), own[0]),
  };
}

/**
 * Returns the ids of the writes and other operations that a replica's message carries or refers to.
 */
function operationIdsIn(payload: Payload): readonly OperationId[] {
  if ('version' in payload) return [payload.version.value.id];
  if ('proposal' in payload) return [payload.proposal.version?.value.id ?? 0];
  if ('versions' in payload) return payload.versions.map(({ value }) => value.id);
  if ('ids' in payload) return payload.ids;
  if (!('entries' in payload)) return [];
  return payload.entries.flatMap((entry) => (entry.kind === 'command' ? [entry.request.id] : []));
}
