/**
 * Tracks which replicas can reach each other. The results are cached, because every request needs
 * them and only faults change them.
 */
import type { HostPair, PairFault } from '../kernel/pairs.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import { connectedComponentBySite } from './world.ts';
import type { IndexedScenario } from './world.ts';

export class ReplicaReachability {
  private readonly world: IndexedScenario;
  readonly cutLinks: Set<number>;
  componentOfSite: readonly number[];
  /** Directed host pairs whose messages are dropped or held back, e.g. "block 0/2" or "hold 0/2" (host indices). */
  private readonly blockedPairs: Set<string>;
  /** A cache of the replicas that each replica can reach. It is cleared on every fault. */
  private reachableCache: (readonly ReplicaView[] | undefined)[] = [];

  constructor(world: IndexedScenario, original?: ReplicaReachability) {
    this.world = world;
    this.cutLinks = new Set(original?.cutLinks);
    this.componentOfSite =
      original?.componentOfSite ?? connectedComponentBySite(world, this.cutLinks);
    this.blockedPairs = new Set(original?.blockedPairs);
  }

  clone(): ReplicaReachability {
    return new ReplicaReachability(this.world, this);
  }

  cutChanged(fibre: number, cut: boolean): void {
    if (cut) this.cutLinks.add(fibre);
    else this.cutLinks.delete(fibre);
    this.componentOfSite = connectedComponentBySite(this.world, this.cutLinks);
    this.clearCache();
  }

  pairChanged(fault: PairFault, pair: HostPair, on: boolean): void {
    const name = `${fault} ${pair.join('/')}`;
    if (on) this.blockedPairs.add(name);
    else this.blockedPairs.delete(name);
    this.clearCache();
  }

  /** Clears the cache. Call when a replica becomes live or stops being live. */
  clearCache(): void {
    this.reachableCache = [];
  }

  reachableFrom(slot: Slot, replicas: readonly ReplicaView[]): readonly ReplicaView[] {
    return (this.reachableCache[slot] ??= this.findReachable(slot, replicas));
  }

  private findReachable(slot: Slot, replicas: readonly ReplicaView[]): readonly ReplicaView[] {
    const { host, site, service } = this.world.slots[slot]!;
    const all = this.world.services[service]!.slots.map((other) => replicas[other]!);
    return all.filter(({ up, paused, slot: other }) => {
      const there = this.world.slots[other]!;
      if (!up || paused || this.componentOfSite[there.site] !== this.componentOfSite[site])
        return false;
      return !this.isBlocked(host, there.host);
    });
  }

  /**
   * Returns true if messages between two hosts are blocked or held in either direction, because a
   * round trip needs both directions.
   */
  private isBlocked(a: number, b: number): boolean {
    return [`${a}/${b}`, `${b}/${a}`].some(
      (pair) => this.blockedPairs.has(`block ${pair}`) || this.blockedPairs.has(`hold ${pair}`),
    );
  }
}
