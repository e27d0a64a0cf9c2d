import type { ReplicaView } from '../kernel/ports.ts';
import { branchRankOf } from './branches.ts';

const termOf = ({ protocol, state }: ReplicaView): number => protocol.facts(state!).term;

/**
 * Returns the replicas that consider themselves leader, in the given service or in all services.
 * There can be several, because a deposed leader may not know that it was deposed. The most recent
 * leader comes first. Leaders are compared first by the forced failover that they belong to, and
 * then by term.
 */
export const selfDeclaredLeaders = (
  replicas: readonly ReplicaView[],
  service?: number,
): ReplicaView[] =>
  replicas
    .filter(
      (replica) =>
        replica.service === (service ?? replica.service) &&
        replica.state !== undefined &&
        replica.protocol.facts(replica.state).role === 'leader',
    )
    .sort((a, b) => branchRankOf(b) - branchRankOf(a) || termOf(b) - termOf(a));
