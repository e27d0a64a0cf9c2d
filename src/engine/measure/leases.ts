/**
 * Tracks the Raft lease reads that are unsafe because clock drift exceeds the configured bound
 * (Ongaro's Raft dissertation, §6.4.1). A stale result from such a read is not a bug in Raft.
 */
import { SECOND } from '../model.ts';
import { OperationMap } from '../history/by-operation.ts';
import type { Slot } from '../kernel/ports.ts';
import type { OperationId, ReplicaId } from '../model.ts';
import type { LiveRunState, IndexedScenario } from './world.ts';

export class LeaseReadTracker {
  private readonly world: IndexedScenario;
  /** For each read served under an expired lease, the leader that served it. */
  private leaderByExpiredRead = new OperationMap<ReplicaId>();

  constructor(world: IndexedScenario) {
    this.world = world;
  }

  clone(): LeaseReadTracker {
    const copy = new LeaseReadTracker(this.world);
    copy.leaderByExpiredRead = this.leaderByExpiredRead.clone();
    return copy;
  }

  recordLeaseRead(slot: Slot, read: OperationId, { replicas }: LiveRunState): void {
    const { service, replica } = this.world.slots[slot]!;
    const others = this.world.services[service]!.slots.filter((other) => other !== slot);
    if (!others.some((other) => this.hasFasterClock(other, slot))) return;
    const termOf = (at: Slot): number => {
      const { state, protocol } = replicas[at]!;
      return state ? protocol.facts(state).term : 0;
    };
    if (others.some((other) => termOf(other) > termOf(slot)))
      this.leaderByExpiredRead.set(read, replica);
  }

  expiredLeaderOf(read: OperationId): ReplicaId | undefined {
    return this.leaderByExpiredRead.get(read);
  }

  private hasFasterClock(follower: Slot, leader: Slot): boolean {
    const { slots, services } = this.world;
    const { service, drift } = slots[leader]!;
    const { driftBound } = services[service]!;
    const allowed = (SECOND - driftBound) / (SECOND + driftBound);
    return (SECOND + drift) / (SECOND + slots[follower]!.drift) < allowed;
  }
}
