/**
 * Records what each replica last did for a client, and when it last heard from each other replica.
 * The map's signs report these facts.
 */
import type { CloneableObserver, Slot } from '../kernel/ports.ts';
import type { Micros, OperationId, ProtocolTypes, ReplicaInput, Reply } from '../model.ts';

export class ReplicaContacts implements CloneableObserver {
  /** The time of the latest message from each other replica of the service, by slot and then by sender. */
  heardAt: (Micros | undefined)[][] = [];
  /**
   * The replicas that have refused a request, and have answered none since, each with its reason.
   * A repair empties the map, because a refusal from before it says nothing about the present.
   */
  refusing = new Map<Slot, Reply['why']>();

  stepped(now: Micros, slot: Slot, input: ReplicaInput<ProtocolTypes>): void {
    if (input.kind === 'deliver') (this.heardAt[slot] ??= [])[input.from] = now;
  }

  responded(_now: Micros, slot: Slot, _id: OperationId, { outcome, why }: Reply): void {
    if (outcome === 'failed') this.refusing.set(slot, why);
    else if (outcome !== 'unknown') this.refusing.delete(slot);
  }

  cutChanged(_now: Micros, _fibre: number, isCut: boolean): void {
    if (!isCut) this.refusing.clear();
  }

  pairChanged(_now: Micros, _fault: unknown, _pair: unknown, isOn: boolean): void {
    if (!isOn) this.refusing.clear();
  }

  restarted(): void {
    this.refusing.clear();
  }

  resumed(): void {
    this.refusing.clear();
  }

  switched(): void {
    this.refusing.clear();
  }

  clone(): ReplicaContacts {
    const copy = new ReplicaContacts();
    copy.heardAt = this.heardAt.map((row) => row.slice());
    copy.refusing = new Map(this.refusing);
    return copy;
  }
}
