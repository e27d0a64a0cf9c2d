/** Tells which replicas are on the branch of a forked log that will survive. */
import type { ReplicaView } from '../kernel/ports.ts';

type Replica = Pick<ReplicaView, 'protocol' | 'state' | 'journal'>;

export const branchOf = (replica: Replica): number => replica.protocol.branches?.rank(replica) ?? 0;

/** Those of one service's replicas that are on the highest-ranking branch. All of them if the log has not forked. */
export function onSurvivingBranch<R extends Replica>(replicas: readonly R[]): readonly R[] {
  const ranks = replicas.map(branchOf);
  const highest = Math.max(0, ...ranks);
  return highest === 0 ? replicas : replicas.filter((_, at) => ranks[at] === highest);
}
