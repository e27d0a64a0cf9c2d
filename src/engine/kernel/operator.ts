/** Converts administrative interventions (changes of voters or leader) into inputs for a service's replicas. */
import type { ReplicaInput, Micros, ProtocolTypes, ReplicaId } from '../model.ts';
import type { ReplicaView } from './ports.ts';
import type { ResolvedIntervention } from './spec.ts';

/**
 * An administrator's request to change a service's members, force a takeover or transfer
 * leadership.
 */
export type OperatorRequest = Extract<
  ResolvedIntervention,
  { kind: 'members' | 'takeover' | 'transfer' }
>;

/**
 * Returns the highest epoch on any of the service's replicas. An epoch numbers a period of
 * leadership, like a Raft term. A forced failover uses this to choose an epoch that is higher
 * still.
 */
export const highestEpoch = (replicas: readonly ReplicaView[], service: number): number =>
  Math.max(
    ...replicas.map(
      (replica) => (replica.service === service && replica.protocol.branches?.rank(replica)) || 0,
    ),
  );

/**
 * Converts an administrative request (a membership change, a forced takeover or a leadership
 * transfer) to an input for `replica`. Returns null if the request does not concern that replica.
 * `after` is the service's highest epoch so far.
 */
export function toOperatorInput(
  request: OperatorRequest,
  replica: ReplicaId,
  times: { readonly now: Micros; readonly steady: Micros; readonly order: number },
  after: number,
): ReplicaInput<ProtocolTypes> | null {
  if (request.kind === 'members') return { kind: 'configure', ...times, members: request.members };
  const { kind, to, members, delay } = request;
  if (kind === 'transfer') return { kind, ...times, to, ...(members && { members }) };
  return replica === to ? { kind, ...times, members: members ?? [to], delay, after } : null;
}
