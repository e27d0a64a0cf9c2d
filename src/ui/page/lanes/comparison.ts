/** What is compared of each system, and which of them come out best: the rows and the headline share it. */
import type { Availability, Micros } from '../../../engine/index.ts';
import { mistakesIn } from '../../../store/run/broken.ts';
import { lookedAt } from '../../../store/run/looked.ts';
import { metricsOf } from '../../../store/run/metrics.ts';
import type { Metrics, ShownSide, State } from '../../../store/state/state.ts';
import { shortTime } from '../../../words/format.ts';
import type { DashboardMessages } from '../../../words/load-dashboard.ts';
import { availabilityGrade, consistencyOf, total } from '../../told/figures.ts';

export type System = Pick<State, 'scenario' | 'slice' | 'replaying' | 'trouble'>;

export interface AvailabilityBars {
  /** Of the latest partition; none if there has not been one. */
  readonly sides: readonly ShownSide[];
  /** All clients: since that partition ended, or since the start. Null while it lasts. */
  readonly all: Availability | null;
}

export function availabilityBars({ periods, byPlace }: Metrics): AvailabilityBars {
  const latest = periods.findLastIndex(({ sides }) => sides.length > 1);
  const partition = periods[latest];
  if (!partition) return { sides: [], all: total(byPlace) };
  const since = periods.slice(latest + 1).flatMap(({ sides }) => sides);
  return { sides: partition.sides, all: partition.until === null ? null : total(since) };
}

const hasRun = ({ replaying, trouble }: System): boolean =>
  replaying !== 'blank' && trouble === null;

const largest = (systems: readonly System[], of: (metrics: Metrics) => number[]): number =>
  Math.max(1, ...systems.filter(hasRun).flatMap(({ slice }) => of(metricsOf(slice))));

/** The count that fills a bar of the consistency rows, in every system. */
export const countScale = (systems: readonly System[]): number =>
  largest(systems, ({ violations, staleReads, lostWrites }) => [
    violations,
    staleReads,
    lostWrites,
  ]);

export const latencyScale = (systems: readonly System[]): Micros =>
  largest(systems, ({ writeLatency }) => [writeLatency.p99 ?? 0]);

/** Each list holds positions of systems. */
export interface Winners {
  /** The number of sides in the latest partition; 0 without one, or while a side has had no request. */
  readonly sides: number;
  readonly available: readonly number[];
  /** The lowest figure among those that are available. */
  readonly worstAvailable: Availability | null;
  /** Among the systems whose data is a register, and those whose data merges. Null: there are none. */
  readonly linearizable: readonly number[] | null;
  readonly converged: readonly number[] | null;
  readonly fastest: readonly number[];
  readonly bestP50: Micros | null;
}

const positions = <T>(all: readonly T[], holds: (one: T) => boolean): number[] =>
  all.flatMap((one, index) => (holds(one) ? [index] : []));

/** The figures by which a system's availability is judged; a side without requests proves nothing. */
function judged(metrics: Metrics): Availability[] {
  const { sides, all } = availabilityBars(metrics);
  return (sides.length > 0 ? sides : [all!]).filter(({ closed }) => closed > 0);
}

/** Null until every system has finished a request. One with an injected bug says nothing about its mode. */
export function winnersOf(says: DashboardMessages, systems: readonly System[]): Winners | null {
  const isSound = (system: System) => hasRun(system) && mistakesIn(system.scenario).length === 0;
  if (systems.length === 0 || !systems.every(isSound)) return null;
  const metrics = systems.map(({ slice }) => metricsOf(slice));
  const figures = metrics.map(judged);
  if (figures.some((each) => each.length === 0)) return null;
  const available = positions(figures, (each) =>
    each.every((figure) => availabilityGrade(figure) === 'good'),
  );
  const worstFirst = available
    .flatMap((index) => figures[index]!)
    .sort((a, b) => a.answered / a.closed - b.answered / b.closed);
  const medians = metrics.map(({ writeLatency }) => writeLatency.p50);
  const measured = medians.filter((p50) => p50 !== null);
  const bestP50 = measured.length === 0 ? null : Math.min(...measured);
  const { sides } = availabilityBars(metrics[0]!);
  const consistentAmong = (kind: 'isRegister' | 'merges'): number[] | null => {
    const among = positions(systems, ({ scenario }) => lookedAt(scenario)[kind]);
    const isGood = (index: number): boolean =>
      consistencyOf(says, systems[index]!.scenario, metrics[index]!).grade === 'good';
    return among.length === 0 ? null : among.filter(isGood);
  };
  return {
    // "On both sides" is claimed only once each has been asked.
    sides: figures.every((each) => each.length === sides.length) ? sides.length : 0,
    available,
    worstAvailable: worstFirst[0] ?? null,
    linearizable: consistentAmong('isRegister'),
    converged: consistentAmong('merges'),
    // Equal as printed is a tie.
    fastest: positions(medians, (p50) => p50 !== null && shortTime(p50) === shortTime(bestP50!)),
    bestP50,
  };
}
