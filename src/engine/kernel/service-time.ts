/** Which inputs wait in a host's queue, and for how long they keep the host busy. */
import type { Micros, ProtocolTypes } from '../model.ts';
import { isClientLeg } from './envelopes.ts';
import type { Replica } from './replica.ts';
import type { Transit } from './transit.ts';

/** True for a client's request, whether it arrives directly or is forwarded by another replica. */
export const isRequest = ({ protocol }: Replica, transit: Transit): boolean =>
  isClientLeg(transit)
    ? transit.kind === 'request'
    : Boolean(protocol.refusal?.(transit.payload as ProtocolTypes['Message']));

/** `unit` is the replica's service time for a client's request. */
export function serviceTimeOf({ protocol }: Replica, transit: Transit, unit: Micros): Micros {
  if (unit === 0 || isClientLeg(transit) || !protocol.serviceMicros) return unit;
  return protocol.serviceMicros(transit.payload as ProtocolTypes['Message'], unit);
}
