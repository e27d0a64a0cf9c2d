/**
 * Classifies the messages that arrive at a host's queue, and computes how long the host takes to
 * process each message.
 */
import type { Micros, ProtocolTypes, Request } from '../model.ts';
import { isRequestOrReply } from './envelopes.ts';
import type { WorkKind } from './offered-work.ts';
import type { Replica } from './replica.ts';
import type { TransitMessage } from './transit.ts';

/**
 * Returns true if the message is a client's request, whether it arrives directly or is forwarded by
 * another replica.
 */
const isRequest = ({ protocol }: Replica, transit: TransitMessage): boolean =>
  isRequestOrReply(transit)
    ? transit.kind === 'request'
    : Boolean(protocol.refusal?.(transit.payload as ProtocolTypes['Message']));

/**
 * Classifies a message that arrives at `replica` as a read, a write, a reply or replication
 * traffic.
 */
export function workKindOf(replica: Replica, transit: TransitMessage): WorkKind {
  if (!isRequest(replica, transit)) return isRequestOrReply(transit) ? 'replies' : 'replication';
  const payload = transit.payload as Partial<Request> & { readonly request?: Request };
  return (payload.request ?? payload).op?.f === 'read' ? 'reads' : 'writes';
}

/**
 * Returns how long the replica takes to process a message. `unit` is the time that the replica
 * takes for one client request.
 */
export function serviceTimeOf(
  { protocol }: Replica,
  transit: TransitMessage,
  unit: Micros,
): Micros {
  if (unit === 0 || isRequestOrReply(transit) || !protocol.serviceMicros) return unit;
  return protocol.serviceMicros(transit.payload as ProtocolTypes['Message'], unit);
}
