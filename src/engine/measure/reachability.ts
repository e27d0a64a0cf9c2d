/** Tracks which replicas can reach each other. Cached: every request needs it, and only faults change it. */
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { siteComponents } from './world.ts';
import type { World } from './world.ts';

export class ReplicaReachability {
  private readonly world: World;
  readonly cut: Set<number>;
  labels: readonly number[];
  /** Directed host pairs whose messages are dropped or held back, e.g. "block 0/2" or "hold 0/2" (host indices). */
  private readonly parted: Set<string>;
  /** Cache of the replicas that each replica can reach. Cleared on every fault. */
  private known: (readonly ReplicaView[] | undefined)[] = [];

  constructor(world: World, original?: ReplicaReachability) {
    this.world = world;
    this.cut = new Set(original?.cut);
    this.labels = original?.labels ?? siteComponents(world, this.cut);
    this.parted = new Set(original?.parted);
  }

  clone(): ReplicaReachability {
    return new ReplicaReachability(this.world, this);
  }

  cutChanged(fibre: number, cut: boolean): void {
    if (cut) this.cut.add(fibre);
    else this.cut.delete(fibre);
    this.labels = siteComponents(this.world, this.cut);
    this.forget();
  }

  pairChanged(fault: PairFault, pair: HostPair, on: boolean): void {
    const name = `${fault} ${pair.join('/')}`;
    if (on) this.parted.add(name);
    else this.parted.delete(name);
    this.forget();
  }

  /** Clears the cache. Call when a replica becomes live or stops being live. */
  forget(): void {
    this.known = [];
  }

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

  /** True if either direction between two hosts is blocked or held: a round trip needs both. */
  private isParted(a: number, b: number): boolean {
    return [`${a}/${b}`, `${b}/${a}`].some(
      (pair) => this.parted.has(`block ${pair}`) || this.parted.has(`hold ${pair}`),
    );
  }
}
