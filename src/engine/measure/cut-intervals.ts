import type { Slot } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { IndexedScenario } from './world.ts';

/** A period with a fixed set of cut links. It ends when the next period begins. */
interface CutInterval {
  readonly since: Micros;
  /** For each site, the id of its connected component. Sites with equal ids can reach each other in this interval. */
  readonly componentOfSite: readonly number[];
  readonly cutLinks: readonly number[];
}

/**
 * Records which sites were connected at each time of the run, to answer whether two replicas were
 * partitioned during a given period.
 */
export class CutIntervals {
  private readonly world: IndexedScenario;
  private intervals: readonly CutInterval[];

  constructor(world: IndexedScenario, intervals: readonly CutInterval[] = []) {
    this.world = world;
    this.intervals = intervals;
  }

  began(since: Micros, componentOfSite: readonly number[], cut: ReadonlySet<number>): void {
    this.intervals = [...this.intervals, { since, componentOfSite, cutLinks: [...cut] }];
  }

  partitionBetween(a: Slot, b: Slot, from: Micros, to: Micros): CutInterval | undefined {
    const here = this.world.slots[a]!.site;
    const there = this.world.slots[b]!.site;
    return this.intervals.find(
      ({ since, componentOfSite }, i) =>
        since <= to &&
        (this.intervals[i + 1]?.since ?? Infinity) >= from &&
        componentOfSite[here] !== componentOfSite[there],
    );
  }

  clone(): CutIntervals {
    return new CutIntervals(this.world, this.intervals);
  }
}
