/** Determines which replicas are primaries or followers of a replicated log, and each follower's lag. */
import type { OperationRecord } from '../history/history.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import { parentOperationId } from '../model.ts';
import type { Micros, OperationId } from '../model.ts';
import { branchRankOf } from './branches.ts';

export interface ReplicationLag {
  /** The number of committed entries that the follower has not applied. */
  readonly entries: number;
  /** The age of the oldest write that the follower has not applied, counted from its acknowledgement. */
  readonly time: Micros;
}

interface ObservedReplicas {
  readonly now: Micros;
  operation(id: OperationId): OperationRecord | undefined;
}

const leads = ({ state, protocol }: ReplicaView): boolean =>
  state !== undefined && protocol.facts(state).role === 'leader';

/**
 * Detects a split brain. If forced failovers have left a service with leaders on different forks of
 * the log, returns those leaders. Otherwise returns an empty list. Two leaders on the same fork do
 * not count, because only one of them can commit.
 */
export function splitBrainLeadersOf(replicas: readonly ReplicaView[]): readonly ReplicaView[] {
  const leaders = replicas.filter((replica) => leads(replica) && !replica.paused);
  return new Set(leaders.map(branchRankOf)).size > 1 ? leaders : [];
}

/**
 * Returns how far a replica lags behind its leader, even if the leader is unreachable. In a split
 * brain, it uses the leader on the replica's own fork of the log. Returns null if the replica is
 * down or has no leader.
 */
export function replicationLagOf(
  replica: ReplicaView,
  replicas: readonly ReplicaView[],
  run: ObservedReplicas,
): ReplicationLag | null {
  const commitOf = ({ protocol, state }: ReplicaView): number => protocol.facts(state!).commitIndex;
  const [primary] = replicas
    .filter((other) => leads(other) && branchRankOf(other) === branchRankOf(replica))
    .toSorted((a, b) => commitOf(b) - commitOf(a));
  if (!replica.state || !primary?.protocol.branches) return null;
  const { lastApplied } = replica.protocol.facts(replica.state);
  const entries = Math.max(0, commitOf(primary) - lastApplied);
  const missing = primary.protocol.branches.operations(primary, lastApplied + 1).slice(0, entries);
  const oldest = run.operation(parentOperationId(missing.find((id) => id > 0) ?? 0));
  if (!oldest?.outcome) return { entries, time: 0 };
  return {
    entries,
    time: run.now - (oldest.outcome === 'unknown' ? oldest.invokedAt : oldest.finishedAt),
  };
}
