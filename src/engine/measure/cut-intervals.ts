import type { Slot } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';
import type { World } from './world.ts';

/** A period with a fixed set of cut links. It ends when the next one begins. */
interface CutInterval {
  readonly since: Micros;
  /** For each site, the id of its connected component. Sites with equal ids can reach each other in this interval. */
  readonly labels: readonly number[];
  readonly cut: readonly number[];
}

export class CutIntervals {
  private readonly world: World;
  private list: readonly CutInterval[];

  constructor(world: World, list: readonly CutInterval[] = []) {
    this.world = world;
    this.list = list;
  }

  began(since: Micros, labels: readonly number[], cut: ReadonlySet<number>): void {
    this.list = [...this.list, { since, labels, cut: [...cut] }];
  }

  apart(a: Slot, b: Slot, from: Micros, to: Micros): CutInterval | undefined {
    const [here, there] = [this.world.slots[a]!.site, this.world.slots[b]!.site];
    return this.list.find(
      ({ since, labels }, i) =>
        since <= to &&
        (this.list[i + 1]?.since ?? Infinity) >= from &&
        labels[here] !== labels[there],
    );
  }

  clone(): CutIntervals {
    return new CutIntervals(this.world, this.list);
  }
}
