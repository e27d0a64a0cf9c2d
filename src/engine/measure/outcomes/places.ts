import type { Availability } from '../measures.ts';

/** A function that returns the side of a partition that a site is on. */
export type SideOfSite = (site: number) => number;

/**
 * Counts answered and finished requests for each client site, so that availability can be summed by
 * the sides of any partition.
 */
export class AvailabilityBySite {
  private readonly counts = new Map<number, { answered: number; closed: number; down: number }>();

  add(place: number, isAnswered: boolean, isDown: boolean): void {
    let count = this.counts.get(place);
    if (!count) this.counts.set(place, (count = { answered: 0, closed: 0, down: 0 }));
    if (isDown) count.down++;
    else count.closed++;
    if (isAnswered) count.answered++;
  }

  sum(has?: (place: number) => boolean): Availability & { readonly down: number } {
    const sum = { answered: 0, closed: 0, down: 0 };
    for (const [place, { answered, closed, down }] of this.counts) {
      if (has && !has(place)) continue;
      sum.answered += answered;
      sum.closed += closed;
      sum.down += down;
    }
    return sum;
  }

  /** Sums the counts for each side of a partition. Sides without requests are omitted. */
  bySide(sideOf: SideOfSite | undefined): Record<number, Availability> {
    const sides: Record<number, { answered: number; closed: number }> = {};
    for (const [place, { answered, closed }] of this.counts) {
      if (!sideOf || closed === 0) continue;
      const side = (sides[sideOf(place)] ??= { answered: 0, closed: 0 });
      side.answered += answered;
      side.closed += closed;
    }
    return sides;
  }
}
