/** What replicas write: messages to each other, and answers to clients. */
import { wishOf } from '../model.ts';
import type {
  MessageClass,
  OperationId,
  ProtocolTypes,
  ReplicaId,
  Reply,
  Request,
} from '../model.ts';
import { mix } from './draws.ts';
import type { Endpoint, Flight, ReplicaView } from './ports.ts';
import type { Replica } from './replica.ts';
import { Transit } from './transit.ts';
import type { Reason } from './transit.ts';

/** The payload of an answer to a request. */
export interface ReplyMessage {
  readonly id: OperationId;
  readonly reply: Reply;
}

const NO_VERSIONS: readonly number[] = [];

/** `ordinal` tells apart messages with the same reason, receiver and class. */
export function messageTo(
  to: ReplicaId,
  replica: Replica,
  message: ProtocolTypes['Message'],
  messageClass: MessageClass,
  reason: Reason,
  ordinal: number,
): Transit {
  const { protocol, slot } = replica;
  return new Transit(
    replica.service,
    slot,
    replica.slotOf(to),
    messageClass,
    message.kind,
    wishOf(protocol.serves(message)),
    protocol.carries(message),
    reason,
    mix(reason.index, ordinal),
    message,
    replica.gate,
  );
}

/** From a client, or from a replica of another service, whose journal must be on the disk up to `after`. */
export function requestTo(
  to: Replica,
  from: Endpoint,
  request: Request,
  reason: Reason,
  after: number,
): Transit {
  return new Transit(
    to.service,
    from,
    to.slot,
    'request',
    'request',
    wishOf(request.id),
    NO_VERSIONS,
    reason,
    reason.index,
    request,
    after,
  );
}

/** To a client, or to a replica that asked for one. */
export function answerTo(
  to: Endpoint,
  replica: Replica,
  id: OperationId,
  reply: Reply,
  reason: Reason,
): Transit {
  return new Transit(
    replica.service,
    replica.slot,
    to,
    'answer',
    'reply',
    wishOf(id),
    NO_VERSIONS,
    reason,
    reason.index,
    { id, reply },
    replica.gate,
  );
}

/** Whether it asks something of a service or answers that: what clients and callers send and get. */
export const isClientLeg = ({ kind }: Pick<Flight, 'kind'>): boolean =>
  kind === 'request' || kind === 'reply';

/** Whether one replica sends it another on behalf of a client: see `once` of its protocol. */
export function isRelayed(
  { from, to, payload }: Pick<Flight, 'from' | 'to' | 'payload'>,
  replicas: readonly Pick<ReplicaView, 'protocol'>[],
): boolean {
  if (from < 0 || to < 0) return false;
  return replicas[from]!.protocol.once?.(payload as { readonly kind: string }) ?? false;
}
