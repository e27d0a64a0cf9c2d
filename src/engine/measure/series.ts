import { ChunkedList } from '../history/chunked-list.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { isServed } from './availability.ts';
import type { Measures, Period } from './measures.ts';
import { siteComponents } from './world.ts';
import type { World } from './world.ts';

interface RequestCount {
  answered: number;
  closed: number;
}

/** The current period of unchanged connectivity. Each side of a partition is identified by its lowest site index. */
interface OpenPeriod {
  readonly since: Micros;
  readonly cutFibres: readonly number[];
  /** For each site, the id of the side of the partition that it is on. */
  readonly sideOf: readonly number[];
  readonly sides: readonly (RequestCount & {
    readonly id: number;
    readonly hasReplicas: boolean;
  })[];
  readonly byPlace: readonly RequestCount[];
  hasRequests: boolean;
}

const shallowCopies = <T extends object>(list: readonly T[]): T[] =>
  list.map((one) => ({ ...one }));

function count(into: RequestCount, yes: boolean): void {
  into.closed++;
  if (yes) into.answered++;
}

function closedPeriod(
  { since, cutFibres, sides, byPlace }: OpenPeriod,
  until: Micros | null,
): Period {
  const counts = sides.map(({ id, answered, closed }) => ({ id, answered, closed }));
  return { since, until, cut: cutFibres, sides: counts, byPlace: shallowCopies(byPlace) };
}

export class SeriesMeter {
  private readonly world: World;
  private readonly periods: ChunkedList<Period>;
  private period: OpenPeriod;

  constructor(world: World, original?: SeriesMeter) {
    this.world = world;
    this.periods = original?.periods.clone() ?? new ChunkedList();
    const period = original?.period ?? this.openPeriod(0, [], siteComponents(world, new Set()));
    this.period = {
      ...period,
      sides: shallowCopies(period.sides),
      byPlace: shallowCopies(period.byPlace),
    };
  }

  clone(): SeriesMeter {
    return new SeriesMeter(this.world, this);
  }

  /** Starts a new period if the cut or heal changed which sites are connected. */
  onConnectivityChange(now: Micros, cut: Iterable<number>): void {
    const fibres = new Set(cut);
    const sideOf = siteComponents(this.world, fibres);
    if (sideOf.every((side, site) => side === this.period.sideOf[site])) return;
    // Simultaneous cuts should start only one period, so discard a period that began just now and has no requests.
    if (this.period.since < now || this.period.hasRequests)
      this.periods.push(closedPeriod(this.period, now));
    this.period = this.openPeriod(now, [...fibres], sideOf);
  }

  finished(record: OperationRecord): void {
    this.period.hasRequests = true;
    if (record.invokedAt < this.period.since) return;
    const yes = isServed(record);
    count(this.sideOf(record), yes);
    count(this.period.byPlace[record.place]!, yes);
  }

  measures(): Pick<Measures, 'periods'> {
    return { periods: [...this.periods.items, closedPeriod(this.period, null)] };
  }

  private openPeriod(since: Micros, cutFibres: number[], sideOf: readonly number[]): OpenPeriod {
    const sides = [...new Set(sideOf)].map((id) => {
      const hasReplicas = this.world.slots.some(({ site }) => sideOf[site] === id);
      return { id, hasReplicas, answered: 0, closed: 0 };
    });
    return {
      since,
      cutFibres,
      sideOf,
      sides,
      byPlace: sideOf.map(() => ({ answered: 0, closed: 0 })),
      hasRequests: false,
    };
  }

  /**
   * Picks the side of the partition whose availability this operation counts towards. That is the side of the replica
   * that was contacted, or the client's own side if that side has no replicas.
   */
  private sideOf({ place, service, replica }: OperationRecord): OpenPeriod['sides'][number] {
    const { sides, sideOf } = this.period;
    if (sides.length === 1) return sides[0]!;
    const at = (site: number) => sides.find(({ id }) => id === sideOf[site])!;
    const own = at(place);
    const slot = this.world.services.find(({ name }) => name === service)?.slots[replica];
    return own.hasReplicas && slot !== undefined ? at(this.world.slots[slot]!.site) : own;
  }
}

/** Recomputes the counts of each period for a subset of the operations. */
export function subsetSeries(
  world: World,
  periods: readonly Period[],
  closed: readonly OperationRecord[],
): Pick<Measures, 'periods'> {
  const meter = new SeriesMeter(world);
  let next = 0;
  const beginUntil = (time: Micros): void => {
    for (; next < periods.length && periods[next]!.since <= time; next++)
      meter.onConnectivityChange(periods[next]!.since, periods[next]!.cut);
  };
  for (const record of closed.toSorted((a, b) => a.finishedIndex - b.finishedIndex)) {
    beginUntil(record.finishedAt);
    meter.finished(record);
  }
  beginUntil(Infinity);
  return meter.measures();
}
