import { SECOND } from '../engine/internal.ts';
import type { OutcomeSecond } from '../engine/internal.ts';
import type { Availability, Micros } from '../engine/index.ts';
import type { Metrics } from '../app/state/state.ts';
import { availabilityGrade, sumAvailability } from './figures.ts';

/** How many whole seconds count as "now". */
const RECENT = 2;

export interface ChartPoint {
  readonly at: Micros;
  readonly value: number;
}

/** Drops the inner points of level stretches, which are most of a long run's. */
const corners = (points: readonly ChartPoint[]): ChartPoint[] =>
  points.filter(({ value }, i) => value !== points[i - 1]?.value || value !== points[i + 1]?.value);

const heldUntil = (time: Micros, points: readonly ChartPoint[]): ChartPoint[] =>
  points.length === 0 ? [] : corners([...points, { at: time, value: points.at(-1)!.value }]);

/**
 * Under steady traffic, leaves out the newest seconds until their requests have settled. Answers come before timeouts,
 * so a line's end would jump. What follows a fault or repair is drawn at once, as the figure counts it.
 */
function chartedSeconds({ series, time, outcomes: { window } }: Metrics): readonly OutcomeSecond[] {
  const from = Math.max(window.until ?? window.since, time - (RECENT + 1) * SECOND);
  const unsettled = series.findIndex(
    ({ at, hasPendingRequests }, i) =>
      i > 0 &&
      series[i - 1]!.at >= Math.max(from, at - SECOND) &&
      (hasPendingRequests || at + SECOND > time),
  );
  return unsettled < 0 ? series : series.slice(0, unsettled);
}

const requestsOf = (second: OutcomeSecond, side: number | undefined): Availability =>
  side === undefined ? second : (second.sides[side] ?? { answered: 0, closed: 0 });

/**
 * The share answered in each second, as steps, on one side of the window's partition or everywhere. During a fault it is
 * the running share, like the figure, but starts again when the grade changes, so that a later outage shows at once.
 */
export function availabilitySteps(metrics: Metrics, side: number | undefined): ChartPoint[] {
  const { kind, since, until } = metrics.outcomes.window;
  const asked = chartedSeconds(metrics).filter((second) => requestsOf(second, side).closed > 0);
  let running: Availability | null = null;
  const shareAt = (second: OutcomeSecond): Availability => {
    const own = requestsOf(second, side);
    if (kind !== 'fault' || second.at + SECOND <= since || second.at >= (until ?? Infinity))
      return own;
    // In the part of a second before the fault, one interrupted request would look like an outage.
    if (second.at < since)
      return sumAvailability(
        asked
          .filter(({ at }) => at <= second.at && at >= second.at - RECENT * SECOND)
          .map((each) => requestsOf(each, side)),
      );
    running =
      running && availabilityGrade(running) === availabilityGrade(own)
        ? sumAvailability([running, own])
        : own;
    return running;
  };
  const points = asked.map((second, i) => {
    const { answered, closed } = shareAt(second);
    // The level from before a fault or repair must not reach past it for want of a request.
    const change = [until, since].find(
      (at) => at !== null && i > 0 && asked[i - 1]!.at < at && at < second.at,
    );
    return { at: change ?? second.at, value: answered / closed };
  });
  return heldUntil(metrics.time, points);
}

/** The running total of the run's anomalies, so that a new window takes nothing off the chart. */
export const anomalyPoints = ({ wholeRun, time }: Metrics): ChartPoint[] =>
  heldUntil(time, [
    { at: 0, value: 0 },
    ...wholeRun.anomalySeries.map((value, second) => ({
      at: Math.min((second + 1) * SECOND, time),
      value,
    })),
  ]);

export function divergenceSteps({ samples, time }: Metrics, service: string): ChartPoint[] {
  const points = samples.list.map(({ at, behind, behindByService }) => ({
    at,
    value: behindByService?.[service] ?? behind,
  }));
  return heldUntil(time, [{ at: 0, value: 0 }, ...points]);
}
