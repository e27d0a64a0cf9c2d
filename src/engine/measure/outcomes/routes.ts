import type { Availability } from '../measures.ts';

/** The side of a partition for which a request counts, given the sites of its client and of the replica it asked. */
export type SideOf = (place: number, site: number) => number;

interface RouteCount {
  readonly clientSite: number;
  readonly replicaSite: number;
  answered: number;
  closed: number;
  down: number;
}

/**
 * Availability for each pair of client site and replica site, so that it can be summed by the sides of any partition.
 */
export class RouteCounts {
  private readonly counts = new Map<number, RouteCount>();

  add(clientSite: number, replicaSite: number, isAnswered: boolean, isDown: boolean): void {
    const route = (clientSite << 15) | replicaSite;
    let count = this.counts.get(route);
    if (!count)
      this.counts.set(
        route,
        (count = { clientSite, replicaSite, answered: 0, closed: 0, down: 0 }),
      );
    if (isDown) count.down++;
    else count.closed++;
    if (isAnswered) count.answered++;
  }

  sum(has?: (place: number, site: number) => boolean): Availability & { readonly down: number } {
    const sum = { answered: 0, closed: 0, down: 0 };
    for (const { clientSite, replicaSite, answered, closed, down } of this.counts.values()) {
      if (has && !has(clientSite, replicaSite)) continue;
      sum.answered += answered;
      sum.closed += closed;
      sum.down += down;
    }
    return sum;
  }

  /** Omits sides without requests. */
  bySide(sideOf: SideOf | undefined): Record<number, Availability> {
    const sides: Record<number, { answered: number; closed: number }> = {};
    for (const { clientSite, replicaSite, answered, closed } of this.counts.values()) {
      if (!sideOf || closed === 0) continue;
      const side = (sides[sideOf(clientSite, replicaSite)] ??= { answered: 0, closed: 0 });
      side.answered += answered;
      side.closed += closed;
    }
    return sides;
  }
}
