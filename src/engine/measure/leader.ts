import type { ReplicaView } from '../kernel/ports.ts';
import { branchRankOf } from './branches.ts';

const termOf = ({ protocol, state }: ReplicaView): number => protocol.facts(state!).term;

/**
 * Returns the replicas that consider themselves leader, in the given service or in all services.
 * There can be several, because a deposed leader may not know that it was deposed.
 *
 * The most recent leader comes first. A forced failover starts a new branch of the log, with a
 * higher rank. So the leaders are sorted by the rank of their branch first, and then by term.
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
