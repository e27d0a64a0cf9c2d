import { SECOND } from '../model.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { isServed } from './availability.ts';
import { nearestRankQuantile } from './latency.ts';
import type { Measures, Period, SecondSummary } from './measures.ts';
import { siteComponents } from './world.ts';
import type { World } from './world.ts';

interface RequestCount {
  answered: number;
  closed: number;
}

interface OpenSecond {
  readonly at: Micros;
  violations: number;
  readonly writeLatencies: Micros[];
  readonly requests: (RequestCount & { readonly period: number; readonly side: number })[];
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
}

const openSecond = (at: Micros): OpenSecond => ({
  at,
  violations: 0,
  writeLatencies: [],
  requests: [],
});

const shallowCopies = <T extends object>(list: readonly T[]): T[] =>
  list.map((one) => ({ ...one }));

function count(into: RequestCount, yes: boolean): void {
  into.closed++;
  if (yes) into.answered++;
}

function closedSecond({ at, violations, writeLatencies, requests }: OpenSecond): SecondSummary {
  const writeP50 = nearestRankQuantile(new Float64Array(writeLatencies).sort(), 0.5);
  return { at, violations, writeP50, requests: shallowCopies(requests) };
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
  private readonly seconds: ChunkedList<SecondSummary>;
  private period: OpenPeriod;
  private second: OpenSecond;

  constructor(world: World, original?: SeriesMeter) {
    this.world = world;
    this.periods = original?.periods.clone() ?? new ChunkedList();
    this.seconds = original?.seconds.clone() ?? new ChunkedList();
    const period = original?.period ?? this.openPeriod(0, [], siteComponents(world, new Set()));
    const second = original?.second ?? openSecond(0);
    this.period = {
      ...period,
      sides: shallowCopies(period.sides),
      byPlace: shallowCopies(period.byPlace),
    };
    this.second = {
      ...second,
      writeLatencies: second.writeLatencies.slice(),
      requests: shallowCopies(second.requests),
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
    const isEmpty = !this.second.requests.some(({ period }) => period === this.periods.length);
    if (this.period.since < now || !isEmpty) this.periods.push(closedPeriod(this.period, now));
    this.period = this.openPeriod(now, [...fibres], sideOf);
  }

  finished(record: OperationRecord): void {
    const { finishedAt, invokedAt, outcome, op } = record;
    const { requests, writeLatencies } = this.secondAt(finishedAt);
    const yes = isServed(record);
    const side = this.sideOf(record);
    const period = this.periods.length;
    if (invokedAt >= this.period.since) {
      count(side, yes);
      count(this.period.byPlace[record.place]!, yes);
    }
    let own = requests.find((one) => one.side === side.id && one.period === period);
    if (!own) requests.push((own = { period, side: side.id, answered: 0, closed: 0 }));
    count(own, yes);
    if (outcome === 'ok' && op.f !== 'read') writeLatencies.push(finishedAt - invokedAt);
  }

  violated(at: Micros): void {
    this.secondAt(at).violations++;
  }

  measures(): Pick<Measures, 'periods' | 'seconds'> {
    const { periods, seconds, period, second } = this;
    return {
      periods: [...periods.items, closedPeriod(period, null)],
      seconds:
        second.requests.length > 0 ? [...seconds.items, closedSecond(second)] : seconds.items,
    };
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

  private secondAt(time: Micros): OpenSecond {
    if (time >= this.second.at + SECOND) {
      if (this.second.requests.length > 0) this.seconds.push(closedSecond(this.second));
      this.second = openSecond(time - (time % SECOND));
    }
    return this.second;
  }
}

/** Recomputes the per-period and per-second counts for a subset of the operations and violations. */
export function subsetSeries(
  world: World,
  periods: readonly Period[],
  closed: readonly OperationRecord[],
  violations: readonly { readonly blame: number }[],
): Pick<Measures, 'periods' | 'seconds'> {
  const meter = new SeriesMeter(world);
  const blamed = new Set(violations.map(({ blame }) => blame));
  let next = 0;
  const beginUntil = (time: Micros): void => {
    for (; next < periods.length && periods[next]!.since <= time; next++)
      meter.onConnectivityChange(periods[next]!.since, periods[next]!.cut);
  };
  for (const record of closed.toSorted((a, b) => a.finishedIndex - b.finishedIndex)) {
    beginUntil(record.finishedAt);
    meter.finished(record);
    if (blamed.has(record.id)) meter.violated(record.finishedAt);
  }
  beginUntil(Infinity);
  return meter.measures();
}
