import type { ReplicaView } from '../kernel/ports.ts';
import { branchOf } from './branches.ts';

const termOf = ({ protocol, state }: ReplicaView): number => protocol.facts(state!).term;

/**
 * The replicas that believe that they lead, of one service or of all. A deposed leader may not know it yet, so the
 * latest comes first: by forced failover, and then by term.
 */
export const leadersAmong = (replicas: readonly ReplicaView[], service?: number): ReplicaView[] =>
  replicas
    .filter(
      (replica) =>
        replica.service === (service ?? replica.service) &&
        replica.state !== undefined &&
        replica.protocol.facts(replica.state).role === 'leader',
    )
    .sort((a, b) => branchOf(b) - branchOf(a) || termOf(b) - termOf(a));
