import { SECOND } from '../engine/internal.ts';
import type { Availability, Micros, OutcomeSecond, Outcomes } from '../engine/internal.ts';
import type { Metrics } from '../app/state/state.ts';
import { availabilityGrade, sumAvailability } from './figures.ts';
import { availabilityByKind } from './outcomes.ts';

/** How many whole seconds count as "now". */
const RECENT = 2;
/** A second that begins this shortly before a fault may have requests in flight when it strikes. */
const INTERRUPTED: Micros = 1.5 * SECOND;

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
  const { faultyStretches, outcomes } = metrics;
  const { kind, since, until } = outcomes.window;
  const edges = [...faultyStretches, outcomes.window].flatMap((one) => [
    one.since,
    one.until ?? Infinity,
  ]);
  const isFaultyAt = (at: number): boolean =>
    faultyStretches.some((fault) => fault.since <= at && at < (fault.until ?? Infinity));
  const isJustBefore = ({ at }: OutcomeSecond, fault: number) =>
    at < fault && fault - at < INTERRUPTED;
  // A fault, or a further cut, also interrupts requests that were due just before it. Drawing those would put the effect before its cause.
  const isInterrupted = (second: OutcomeSecond): boolean =>
    availabilityGrade(requestsOf(second, side)) !== 'good' &&
    (isFaultyAt(second.at)
      ? kind === 'fault' && isJustBefore(second, since) && isFaultyAt(since - 1)
      : faultyStretches.some((fault) => isJustBefore(second, fault.since)));
  const asked = chartedSeconds(metrics).filter(
    (second) => requestsOf(second, side).closed > 0 && !isInterrupted(second),
  );
  // A side that serves one kind of request has no steady grade: each second's depends on the kinds that it happens to have.
  const ownSide = outcomes.sides.find(({ id }) => id === side);
  const isMixed = Boolean(availabilityByKind(metrics, outcomes, ownSide)?.only);
  let running: Availability | null = null;
  const shareAt = (second: OutcomeSecond): Availability => {
    const own = requestsOf(second, side);
    if (kind !== 'fault' || second.at < since || second.at >= (until ?? Infinity)) return own;
    // A repair also rescues requests that were due just before it, which must not look like an earlier recovery.
    const isRescued = until !== null && until - second.at <= SECOND && running?.answered === 0;
    running =
      running && (isRescued || isMixed || availabilityGrade(running) === availabilityGrade(own))
        ? sumAvailability([running, own])
        : own;
    return running;
  };
  const points = asked.map((second, i) => {
    const { answered, closed } = shareAt(second);
    // The level from before a fault or repair must not reach past it for want of a request.
    const changes = edges.filter((at) => i > 0 && asked[i - 1]!.at < at && at <= second.at);
    return { at: changes.length > 0 ? Math.max(...changes) : second.at, value: answered / closed };
  });
  return heldUntil(metrics.time, points);
}

/** A running total by second, with exact points at the moments `known`, so that no rise begins before its cause. */
function runningTotal(
  series: readonly number[],
  to: Micros,
  known: readonly ChartPoint[],
): ChartPoint[] {
  const from = known[0]!.at;
  const seconds = series
    .map((value, second) => ({ at: Math.min((second + 1) * SECOND, to), value }))
    .filter(({ at }, second) => at > from && second * SECOND <= to);
  return heldUntil(
    to,
    [...known, ...seconds].toSorted((a, b) => a.at - b.at || a.value - b.value),
  );
}

/** The running total of the window's anomalies. It ends at the window's figure. */
export function anomalyPoints(
  outcomes: Outcomes,
  { time, faultyStretches }: Metrics,
): ChartPoint[] {
  const { window, anomalySeries, anomalies, foundAfter = 0 } = outcomes;
  return runningTotal(anomalySeries, time, [
    { at: window.since, value: 0 },
    ...(window.until === null ? [] : [{ at: window.until, value: anomalies - foundAfter }]),
    ...faultStarts(anomalySeries, faultyStretches, window.since, time),
  ]);
}

/** The running total of the anomalies from before the window, until it begins. */
export function earlierAnomalyPoints(outcomes: Outcomes, metrics: Metrics): ChartPoint[] {
  const { wholeRun, faultyStretches } = metrics;
  const { since } = outcomes.window;
  const series = wholeRun.anomalySeries.map((all, second) => all - outcomes.anomalySeries[second]!);
  return runningTotal(series, since, [
    { at: 0, value: 0 },
    ...faultStarts(series, faultyStretches, 0, since),
  ]);
}

/** Holds a total at its last whole second until each fault begins. */
const faultStarts = (
  series: readonly number[],
  faults: Metrics['faultyStretches'],
  from: Micros,
  to: Micros,
): ChartPoint[] =>
  faults
    .filter(({ since }) => from < since && since < to)
    .map(({ since }) => ({ at: since, value: series[Math.floor(since / SECOND) - 1] ?? 0 }));

/** Every fault so far. One is split where the window begins within it, so that the edge is drawn. */
export const shadedStretches = ({
  faultyStretches,
  outcomes,
}: Metrics): Metrics['faultyStretches'] =>
  faultyStretches.flatMap(({ since, until }) => {
    const edge = outcomes.window.since;
    return since < edge && edge < (until ?? Infinity)
      ? [
          { since, until: edge },
          { since: edge, until },
        ]
      : { since, until };
  });

export function divergenceSteps({ samples, time }: Metrics, service: string): ChartPoint[] {
  const points = samples.list.map(({ at, behind, behindByService }) => ({
    at,
    value: behindByService?.[service] ?? behind,
  }));
  return heldUntil(time, [{ at: 0, value: 0 }, ...points]);
}
