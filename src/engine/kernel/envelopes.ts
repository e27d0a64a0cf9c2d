/**
 * Functions that wrap a payload (a protocol message, a request or a reply) in a `TransitMessage`, the
 * kernel's record of a message on the network.
 */

import { parentOperationId } from '../model.ts';
import type {
  MessageClass,
  OperationId,
  ProtocolTypes,
  ReplicaId,
  Reply,
  Request,
} from '../model.ts';
import { mixHash } from './random.ts';
import type { Endpoint, Flight, ReplicaView } from './ports.ts';
import type { Replica } from './replica.ts';
import { TransitMessage } from './transit.ts';
import type { CausalContext } from './transit.ts';

/** The payload of a reply message: the reply, and the id of the operation that it answers. */
export interface ReplyMessage {
  readonly id: OperationId;
  readonly reply: Reply;
}

const NO_VERSIONS: readonly number[] = [];

/** Builds a protocol message. `ordinal` distinguishes messages with the same cause, receiver and class. */
export function createProtocolTransit(
  to: ReplicaId,
  replica: Replica,
  message: ProtocolTypes['Message'],
  messageClass: MessageClass,
  reason: CausalContext,
  ordinal: number,
): TransitMessage {
  const { protocol, slot } = replica;
  return new TransitMessage(
    replica.service,
    slot,
    replica.slotOf(to),
    messageClass,
    message.kind,
    parentOperationId(protocol.serves(message)),
    protocol.carries(message),
    reason,
    mixHash(reason.index, ordinal),
    message,
    replica.gate,
  );
}

/** Builds a request message. It is not sent until the sender's journal is synced up to position `after`. */
export function createRequestTransit(
  to: Replica,
  from: Endpoint,
  request: Request,
  reason: CausalContext,
  after: number,
): TransitMessage {
  return new TransitMessage(
    to.service,
    from,
    to.slot,
    'request',
    'request',
    parentOperationId(request.id),
    NO_VERSIONS,
    reason,
    reason.index,
    request,
    after,
  );
}

/** Builds the message that carries `reply` from `replica` back to the sender of a request. */
export function createReplyTransit(
  to: Endpoint,
  replica: Replica,
  id: OperationId,
  reply: Reply,
  reason: CausalContext,
): TransitMessage {
  return new TransitMessage(
    replica.service,
    replica.slot,
    to,
    'answer',
    'reply',
    parentOperationId(id),
    NO_VERSIONS,
    reason,
    reason.index,
    { id, reply },
    replica.gate,
  );
}

/**
 * Returns true if the message is a request or a reply, and not a protocol message between replicas.
 */
export const isRequestOrReply = ({ kind }: Pick<Flight, 'kind'>): boolean =>
  kind === 'request' || kind === 'reply';

/**
 * Returns true if the message is a client's request, or the reply to one, that one replica is
 * relaying to another.
 */
export function isRelayed(
  { from, to, payload }: Pick<Flight, 'from' | 'to' | 'payload'>,
  replicas: readonly Pick<ReplicaView, 'protocol'>[],
): boolean {
  if (from < 0 || to < 0) return false;
  return replicas[from]!.protocol.once?.(payload as { readonly kind: string }) ?? false;
}
