import { SECOND } from '../../engine/internal.ts';
import type { Availability, Micros, SecondSummary } from '../../engine/index.ts';
import type { Metrics, ShownSide } from '../../store/state/state.ts';
import { sumAvailability } from './figures.ts';

/** Length in seconds of the window that the dashboard treats as recent. */
const RECENT = 3;

export interface ChartPoint {
  readonly at: Micros;
  readonly value: number;
}

export interface SideLine {
  /** Index into `Metrics.periods`. */
  readonly period: number;
  /** The partition side that this chart line is for. Null when there is no partition. */
  readonly side: ShownSide | null;
  readonly points: readonly ChartPoint[];
}

/** Counts the requests that finished in one second: per side during a partition, otherwise in total. */
export function requestsIn(
  { periods }: Metrics,
  { requests }: SecondSummary,
): (Availability & Omit<SideLine, 'points'>)[] {
  return [...new Set(requests.map(({ period }) => period))].flatMap((period) => {
    const own = requests.filter((one) => one.period === period);
    const { sides } = periods[period]!;
    return (sides.length > 1 ? sides : [null])
      .map((side) => ({
        period,
        side,
        ...sumAvailability(own.filter((one) => !side || one.side === side.id)),
      }))
      .filter(({ closed }) => closed > 0);
  });
}

/** The summaries of roughly the last `RECENT` seconds, one for each second that had any activity. */
export const recentSeconds = ({ seconds, time }: Metrics): SecondSummary[] =>
  seconds.slice(-RECENT - 1).filter(({ at }) => at + SECOND > time - RECENT * SECOND);

/** Counts the recent requests on `side` of the current partition. Pass null if there is no partition. */
export function recentRequests(metrics: Metrics, side: ShownSide | null): Availability {
  const { periods } = metrics;
  const counts = recentSeconds(metrics).flatMap((second) => requestsIn(metrics, second));
  return sumAvailability(
    counts.filter((one) => one.period === periods.length - 1 && one.side === side),
  );
}

/** The availability chart's lines: one per side during a partition, and a single one otherwise. */
export function availabilityLines(metrics: Metrics): SideLine[] {
  const { periods, seconds, time } = metrics;
  const lines = periods.map(() => new Map<ShownSide | null, ChartPoint[]>());
  for (const second of seconds) {
    for (const { period, side, answered, closed } of requestsIn(metrics, second)) {
      const points = lines[period]!.get(side) ?? [];
      const at = Math.min(second.at + SECOND, periods[period]!.until ?? time);
      points.push({ at, value: answered / closed });
      lines[period]!.set(side, points);
    }
  }
  return lines.flatMap((bySide, period) =>
    [...bySide].map(([side, points]) => {
      const before = (side && lines[period - 1]?.get(null)?.slice(-1)) ?? [];
      const after = (side && lines[period + 1]?.get(null)?.slice(0, 1)) ?? [];
      return { period, side, points: [...before, ...points, ...after] };
    }),
  );
}

/** Returns violations per second as a step series: each value holds until the next point. */
export function violationSteps({ seconds, time }: Metrics): ChartPoint[] {
  const points: ChartPoint[] = [];
  let end = 0;
  for (const { at, violations } of seconds) {
    if (at > end) points.push({ at: end, value: 0 });
    points.push({ at, value: violations });
    end = at + SECOND;
  }
  if (end < time) points.push({ at: end, value: 0 });
  return [...points, { at: time, value: points.at(-1)?.value ?? 0 }];
}

export function divergenceSteps({ samples, time }: Metrics, service: string): ChartPoint[] {
  const points = samples.list.map(({ at, behind, behindByService }) => ({
    at,
    value: behindByService?.[service] ?? behind,
  }));
  return [{ at: 0, value: 0 }, ...points, { at: time, value: points.at(-1)?.value ?? 0 }];
}

export const latencyPoints = ({ seconds, time }: Metrics): ChartPoint[] =>
  seconds.flatMap(({ at, writeP50 }) =>
    writeP50 === null ? [] : { at: Math.min(at + SECOND, time), value: writeP50 },
  );
