/**
 * Extrapolates the results for each simulated failure (a column of the grid) to a whole year, by
 * weighting each failure with the hours a year that it is assumed to last.
 */
import { sum } from 'd3-array';
import { HOURS_A_YEAR, isUserSupplied } from './decision.ts';
import type { DecisionInput, LayoutSize, ActualFailureKind } from './decision.ts';
import { shareEstimate, weightedSum } from './estimate.ts';
import type { Estimate } from './estimate.ts';
import type { CellSummary, GridPlan } from './grid.ts';

export const ACTUAL_FAILURE_KINDS: readonly ActualFailureKind[] = [
  'siteIsolated',
  'pairPartitioned',
  'slow',
  'storm',
  'siteLost',
];

/**
 * Returns the hours a year for each column of the grid. The hours of one kind of failure are
 * divided equally among the columns of that kind. The first column, which has no failure, gets the
 * rest of the year.
 */
export function yearlyHoursByColumn(
  { columns, decision }: GridPlan,
  hours = decision.hours,
): number[] {
  const hoursPerColumn = Object.fromEntries(
    ACTUAL_FAILURE_KINDS.map((kind) => [
      kind,
      hours[kind] / columns.filter((column) => column.kind === kind).length,
    ]),
  );
  const failing = columns.map(({ kind }) => hoursPerColumn[kind] ?? 0);
  return failing.with(0, Math.max(0, HOURS_A_YEAR - sum(failing, Number)));
}

export const layoutSizeOf = (sites: DecisionInput['sites']): LayoutSize => ({
  sites: sites.length,
  sitesWithReplicas: sites.filter(({ replicas }) => replicas > 0).length,
});

/**
 * Scales the user's hours of failure from the layout for which they were entered (`hoursFor`) to
 * the current layout.
 *
 * The hours per site, and per pair of sites, stay the same, so the total grows with the layout.
 * Otherwise adding a site would wrongly look like a saving.
 *
 * Default hours are not scaled, because any hours that differ from the defaults are taken for the
 * user's own, and then affect the ranking of the levels.
 */
export function scaleHoursToLayout(
  decision: Omit<DecisionInput, 'roundTripsMs'>,
): DecisionInput['hours'] {
  const { hours, hoursFor, sites } = decision;
  if (!hoursFor || !isUserSupplied(decision, 'hours')) return hours;
  const scaled = (given: number, countIn: (size: LayoutSize) => number): number =>
    Number(((given * countIn(layoutSizeOf(sites))) / countIn(hoursFor)).toPrecision(12));
  return {
    ...hours,
    siteIsolated: scaled(hours.siteIsolated, (size) => size.sites),
    pairPartitioned: scaled(hours.pairPartitioned, ({ sitesWithReplicas: n }) =>
      Math.max(1, (n * (n - 1)) / 2),
    ),
    siteLost: scaled(hours.siteLost, (size) => size.sitesWithReplicas),
  };
}

/**
 * Returns the most hours a year that failures of this `kind` can last: the whole year, minus the
 * hours that are assumed for all other kinds.
 */
export const maxYearlyHoursOf = (hours: DecisionInput['hours'], kind: ActualFailureKind): number =>
  HOURS_A_YEAR - sum(ACTUAL_FAILURE_KINDS, (other) => (other === kind ? 0 : hours[other]));

/**
 * Returns, for each city and each column, the share of requests that went unanswered. It is 0 for a
 * city without clients.
 */
export const unansweredSharesOf = (row: readonly CellSummary[]): Estimate[][] =>
  row[0]!.sites.map((_, site) =>
    row.map(({ sites }) => {
      const { uptime, requests, designEffect } = sites[site]!;
      return shareEstimate(1 - (uptime ?? 1), requests / designEffect, false);
    }),
  );

/**
 * Returns the yearly hours of downtime for each city, and for the worst city. Each city's hours are
 * summed before the worst is chosen, because different failures hit different cities hardest.
 */
export function yearlyDowntimeOf(
  unanswered: readonly Estimate[][],
  columnHours: readonly number[],
) {
  const cities = unanswered.map((shares) => weightedSum(shares, columnHours));
  const most = (bound: keyof Estimate) => Math.max(...cities.map((city) => city[bound]));
  return { cities, worst: { low: most('low'), value: most('value'), high: most('high') } };
}

/**
 * A break-even point: two consistency levels are equal if this `kind` of failure lasts `hours` per year. `more` is
 * true if the rival level wins above that many hours, and false if it wins below.
 */
export interface BreakEvenPoint {
  readonly kind: ActualFailureKind;
  readonly hours: number;
  readonly more: boolean;
}
