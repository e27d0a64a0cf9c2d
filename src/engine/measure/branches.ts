/** Determines which replicas are on the surviving branch of a log that has forked (split brain). */
import type { ReplicaView } from '../kernel/ports.ts';

type Replica = Pick<ReplicaView, 'protocol' | 'state' | 'journal'>;

/**
 * Returns the rank of the log branch that a replica is on. The rank is 0 if the log has not forked,
 * and the branch with the highest rank survives.
 */
export const branchRankOf = (replica: Replica): number =>
  replica.protocol.branches?.rank(replica) ?? 0;

/**
 * Returns the replicas that are on the surviving, highest-ranked branch of a service's log. That is
 * all of them unless the log has forked (split brain).
 */
export function replicasOnSurvivingBranch<R extends Replica>(replicas: readonly R[]): readonly R[] {
  const ranks = replicas.map(branchRankOf);
  const highest = Math.max(0, ...ranks);
  return highest === 0 ? replicas : replicas.filter((_, at) => ranks[at] === highest);
}
