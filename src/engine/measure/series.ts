/**
 * Splits a run into periods in which the same sites can reach each other. For every period, it
 * counts the availability of each site and of each side of the partition.
 */

import { ChunkedList } from '../history/chunked-list.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { isAnswered } from '../history/history.ts';
import type { Measures, ReachabilityPeriod } from './measures.ts';
import { connectedComponentBySite } from './world.ts';
import type { IndexedScenario } from './world.ts';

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
  readonly byPlace: readonly RequestCount[];
  hasRequests: boolean;
}

const shallowCopies = <T extends object>(list: readonly T[]): T[] =>
  list.map((item) => ({ ...item }));

/**
 * Converts an open period to its final form. A request counts for the side that its client is on,
 * so the count of a side is the sum over its sites.
 */
function closedPeriod(
  { since, cutFibres, sideOf, byPlace }: OpenPeriod,
  until: Micros | null,
): ReachabilityPeriod {
  const sides = [...new Set(sideOf)].map((id) => {
    const own = byPlace.filter((_, site) => sideOf[site] === id);
    // Do not use `sum` from d3-array here. The workers use much of d3-array, and importing it here
    // would make the bundler move all that code into the app's entry script, which would slow down
    // startup.
    const sum = (field: 'answered' | 'closed'): number =>
      own.reduce((all, count) => all + count[field], 0);
    return { id, answered: sum('answered'), closed: sum('closed') };
  });
  return { since, until, cut: cutFibres, sides, byPlace: shallowCopies(byPlace) };
}

function openPeriod(since: Micros, cutFibres: number[], sideOf: readonly number[]): OpenPeriod {
  const byPlace = sideOf.map(() => ({ answered: 0, closed: 0 }));
  return { since, cutFibres, sideOf, byPlace, hasRequests: false };
}

/** Counts availability separately for each period in which the same sites can reach each other. */
export class ReachabilityPeriodMeter {
  private readonly world: IndexedScenario;
  private readonly periods: ChunkedList<ReachabilityPeriod>;
  private period: OpenPeriod;

  constructor(world: IndexedScenario, original?: ReachabilityPeriodMeter) {
    this.world = world;
    this.periods = original?.periods.clone() ?? new ChunkedList();
    const period =
      original?.period ?? openPeriod(0, [], connectedComponentBySite(world, new Set()));
    this.period = { ...period, byPlace: shallowCopies(period.byPlace) };
  }

  clone(): ReachabilityPeriodMeter {
    return new ReachabilityPeriodMeter(this.world, this);
  }

  /** Starts a new period if the cut or heal changed which sites are connected. */
  onConnectivityChange(now: Micros, cut: Iterable<number>): void {
    const fibres = new Set(cut);
    const sideOf = connectedComponentBySite(this.world, fibres);
    if (sideOf.every((side, site) => side === this.period.sideOf[site])) return;
    // Save the current period, unless it began just now and has no requests. Otherwise several cuts
    // at the same moment would each leave an empty period.
    if (this.period.since < now || this.period.hasRequests)
      this.periods.push(closedPeriod(this.period, now));
    this.period = openPeriod(now, [...fibres], sideOf);
  }

  finished(record: OperationRecord): void {
    this.period.hasRequests = true;
    if (record.invokedAt < this.period.since) return;
    const count = this.period.byPlace[record.place]!;
    count.closed++;
    if (isAnswered(record)) count.answered++;
  }

  measures(): Pick<Measures, 'periods'> {
    return { periods: [...this.periods.items, closedPeriod(this.period, null)] };
  }
}

/** Recomputes the counts of each period for a subset of the operations. */
export function recountReachabilityPeriods(
  world: IndexedScenario,
  periods: readonly ReachabilityPeriod[],
  closed: readonly OperationRecord[],
): Pick<Measures, 'periods'> {
  const meter = new ReachabilityPeriodMeter(world);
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
