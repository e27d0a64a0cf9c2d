/** Determines which replicas are on the surviving branch of a log that has forked (split brain). */
import type { ReplicaView } from '../kernel/ports.ts';

type Replica = Pick<ReplicaView, 'protocol' | 'state' | 'journal'>;

export const branchOf = (replica: Replica): number => replica.protocol.branches?.rank(replica) ?? 0;

/** If a service's log has forked (split brain), keeps only the replicas on the surviving, highest-ranked fork. */
export function onSurvivingBranch<R extends Replica>(replicas: readonly R[]): readonly R[] {
  const ranks = replicas.map(branchOf);
  const highest = Math.max(0, ...ranks);
  return highest === 0 ? replicas : replicas.filter((_, at) => ranks[at] === highest);
}
