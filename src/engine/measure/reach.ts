/** Which replicas can ask each other now. Wanted at every request, and changed by faults alone. */
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { components } from './world.ts';
import type { World } from './world.ts';

export class Reach {
  private readonly world: World;
  readonly cut: Set<number>;
  /** The component of each site. */
  labels: readonly number[];
  /** Pairs of hosts that are blocked or held, as "fault from/to". */
  private readonly parted: Set<string>;
  /** By slot, what `from` has said since the last fault. */
  private known: (readonly ReplicaView[] | undefined)[] = [];

  constructor(world: World, original?: Reach) {
    this.world = world;
    this.cut = new Set(original?.cut);
    this.labels = original?.labels ?? components(world, this.cut);
    this.parted = new Set(original?.parted);
  }

  clone(): Reach {
    return new Reach(this.world, this);
  }

  cutChanged(fibre: number, cut: boolean): void {
    if (cut) this.cut.add(fibre);
    else this.cut.delete(fibre);
    this.labels = components(this.world, this.cut);
    this.forget();
  }

  pairChanged(fault: PairFault, pair: HostPair, on: boolean): void {
    const name = `${fault} ${pair.join('/')}`;
    if (on) this.parted.add(name);
    else this.parted.delete(name);
    this.forget();
  }

  /** A replica is live, or is no longer. */
  forget(): void {
    this.known = [];
  }

  /** The live replicas of its service that a replica can ask now, itself among them. */
  from(slot: Slot, replicas: readonly ReplicaView[]): readonly ReplicaView[] {
    return (this.known[slot] ??= this.search(slot, replicas));
  }

  private search(slot: Slot, replicas: readonly ReplicaView[]): readonly ReplicaView[] {
    const { host, site, service } = this.world.slots[slot]!;
    const all = this.world.services[service]!.slots.map((other) => replicas[other]!);
    return all.filter(({ up, paused, slot: other }) => {
      const there = this.world.slots[other]!;
      if (!up || paused || this.labels[there.site] !== this.labels[site]) return false;
      return !this.isParted(host, there.host);
    });
  }

  /** Whether a fault stands between two hosts, either way: it takes both ways to ask and be answered. */
  private isParted(a: number, b: number): boolean {
    return [`${a}/${b}`, `${b}/${a}`].some(
      (pair) => this.parted.has(`block ${pair}`) || this.parted.has(`hold ${pair}`),
    );
  }
}
