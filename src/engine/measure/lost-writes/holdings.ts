/**
 * Tracks which version of each key each replica holds. Together with the ancestry of those
 * versions, this shows which writes the replicas still include. Replicas are identified by their
 * "slot", an index over the replicas of all services.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { Slot } from '../../kernel/ports.ts';
import type { Key, VersionId } from '../../model.ts';
import type { IndexedScenario } from '../world.ts';
import { VersionAncestry } from './ancestry.ts';
import { UpdateAttempts } from './attempts.ts';
import { CrashedReplicaVersions } from './crashed-state.ts';

const NO_SLOTS: readonly Slot[] = [];

export class ReplicaHoldings {
  ancestry = new VersionAncestry();
  attempts: UpdateAttempts;
  crashed = new CrashedReplicaVersions();
  /**
   * The replicas of each tracked service. A service that starts with a replicated log is tracked
   * only from its first mode switch.
   */
  private slotsByService: ReadonlyMap<string, readonly Slot[]>;
  private bySlot: Map<Key, VersionId>[];

  constructor({ slots, services, clientSlots }: IndexedScenario) {
    this.attempts = new UpdateAttempts(clientSlots.length);
    this.bySlot = slots.map(() => new Map());
    const followed = services.filter(({ agreesBy }) => agreesBy === 'versions');
    this.slotsByService = new Map(followed.map((service) => [service.name, service.slots]));
  }

  clone(world: IndexedScenario): ReplicaHoldings {
    const copy = new ReplicaHoldings(world);
    copy.ancestry = this.ancestry.clone();
    copy.attempts = this.attempts.clone();
    copy.crashed = this.crashed.clone();
    copy.slotsByService = this.slotsByService;
    copy.bySlot = this.bySlot.map((held) => new Map(held));
    return copy;
  }

  follow(service: string, slots: readonly Slot[]): void {
    this.slotsByService = new Map([...this.slotsByService, [service, slots]]);
  }

  /** Returns the replicas of a service, or an empty list if the service is not tracked. */
  slotsOf({ service }: { readonly service: string }): readonly Slot[] {
    return this.slotsByService.get(service) ?? NO_SLOTS;
  }

  /** Returns the versions that a replica holds, by key. The caller may update the returned map. */
  on(slot: Slot): Map<Key, VersionId> {
    return this.bySlot[slot]!;
  }

  /** Clears the versions of a replica that has crashed, and returns the versions that it held. */
  crash(slot: Slot): ReadonlyMap<Key, VersionId> {
    const held = this.on(slot);
    this.bySlot[slot] = new Map();
    this.crashed.crashed(slot, held);
    return held;
  }

  heldVersions(slots: readonly Slot[], key: Key): VersionId[] {
    return slots.map((slot) => this.on(slot).get(key)).filter((held) => held !== undefined);
  }

  /** Returns true if a live replica holds the write, or a version that was built on it. */
  include(write: OperationRecord): boolean {
    return this.attempts.of(write.id).some((version) => this.includeAttempt(write, version));
  }

  includeAttempt(write: OperationRecord, version: VersionId): boolean {
    let searched: VersionId | undefined;
    for (const slot of this.slotsOf(write)) {
      const held = this.bySlot[slot]!.get(write.op.key);
      // Do not search the ancestry of the same version twice in a row. Replicas usually hold the
      // same version, so this saves most searches.
      if (held === undefined || held === searched) continue;
      if (this.ancestry.isAncestor(version, held)) return true;
      searched = held;
    }
    return false;
  }

  /** Returns true if a replica that is now down included the write when it crashed. */
  crashedWith({ id, op }: OperationRecord): boolean {
    const had = this.crashed.versionsOnCrashed(op.key);
    return this.attempts
      .of(id)
      .some((own) => had.some((held) => this.ancestry.isAncestor(own, held)));
  }
}
