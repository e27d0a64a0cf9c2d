/**
 * Faults that drop (`block`) or queue (`hold`) the messages from one host to another. They are
 * applied when a message arrives, and not while it is in transit.
 */

export type HostPair = readonly [from: number, to: number];
/**
 * A fault that affects the messages from one host to another. `block` drops them, and `hold` queues
 * them until the fault ends.
 */
export type PairFault = 'block' | 'hold';

const BIT: Readonly<Record<PairFault, number>> = { block: 1, hold: 2 };

/** Records which faults (`block` or `hold`) are active from each host to each other host. */
export class HostPairFaults {
  private readonly hostCount: number;
  private readonly faultFlags: Uint8Array;
  /** Number of active faults, for a fast path when there are none. */
  private activeFaultCount = 0;

  constructor(hostCount: number, original?: HostPairFaults) {
    this.hostCount = hostCount;
    this.faultFlags = original?.faultFlags.slice() ?? new Uint8Array(hostCount * hostCount);
    this.activeFaultCount = original?.activeFaultCount ?? 0;
  }

  get any(): boolean {
    return this.activeFaultCount > 0;
  }

  has(fault: PairFault, from: number, to: number): boolean {
    return (this.faultFlags[from * this.hostCount + to]! & BIT[fault]) !== 0;
  }

  /** Turns a fault on or off. Returns false if nothing changed. */
  set(fault: PairFault, [from, to]: HostPair, on: boolean): boolean {
    if (this.has(fault, from, to) === on) return false;
    this.faultFlags[from * this.hostCount + to]! ^= BIT[fault];
    this.activeFaultCount += on ? 1 : -1;
    return true;
  }

  list(fault: PairFault): HostPair[] {
    const pairs: HostPair[] = [];
    if (!this.any) return pairs;
    this.faultFlags.forEach((bits, place) => {
      if ((bits & BIT[fault]) === 0) return;
      pairs.push([Math.floor(place / this.hostCount), place % this.hostCount]);
    });
    return pairs;
  }

  clone(): HostPairFaults {
    return new HostPairFaults(this.hostCount, this);
  }
}
