/** Turns the grid's cells into a year, in which each failure lasts its assumed hours. */
import { sum } from 'd3-array';
import { HOURS_A_YEAR, isGiven } from './decision.ts';
import type { DecisionInput, LayoutSize, TroubleKind } from './decision.ts';
import { shareEstimate, weightedSum } from './estimate.ts';
import type { Estimate } from './estimate.ts';
import type { CellSummary, GridPlan } from './grid.ts';

export const TROUBLES: readonly TroubleKind[] = [
  'siteIsolated',
  'pairPartitioned',
  'slow',
  'storm',
  'siteLost',
];

/**
 * The hours a year of each column. A kind's columns share its hours equally, and the rest of the year has no failure.
 */
export function columnHoursOf({ columns, decision }: GridPlan, hours = decision.hours): number[] {
  const each = Object.fromEntries(
    TROUBLES.map((kind) => [
      kind,
      hours[kind] / columns.filter((column) => column.kind === kind).length,
    ]),
  );
  const failing = columns.map(({ kind }) => each[kind] ?? 0);
  return failing.with(0, Math.max(0, HOURS_A_YEAR - sum(failing, Number)));
}

export const layoutSizeOf = (sites: DecisionInput['sites']): LayoutSize => ({
  sites: sites.length,
  sitesWithReplicas: sites.filter(({ replicas }) => replicas > 0).length,
});

/**
 * The hours of the decision's own sites, if its `hours` were given for a layout of the size `hoursFor`. Each site and each
 * pair keeps its share, since sharing the same total among more would look like a saving. Default hours stay as they
 * are, or they would count as the user's and rank the levels.
 */
export function hoursOfLayout(
  decision: Omit<DecisionInput, 'roundTripsMs'>,
): DecisionInput['hours'] {
  const { hours, hoursFor, sites } = decision;
  if (!hoursFor || !isGiven(decision, 'hours')) return hours;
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

/** The most hours that a year has left for one kind of failure. */
export const hoursLeftFor = (hours: DecisionInput['hours'], kind: TroubleKind): number =>
  HOURS_A_YEAR - sum(TROUBLES, (other) => (other === kind ? 0 : hours[other]));

/** For each city, its unanswered share of each column. A city without clients has 0. */
export const unansweredOf = (row: readonly CellSummary[]): Estimate[][] =>
  row[0]!.sites.map((_, site) =>
    row.map(({ sites }) => {
      const { uptime, requests, designEffect } = sites[site]!;
      return shareEstimate(1 - (uptime ?? 1), requests / designEffect, false);
    }),
  );

/** Sums each city's year first: the worst city of one failure is seldom the worst of the next. */
export function downtimeOf(unanswered: readonly Estimate[][], columnHours: readonly number[]) {
  const cities = unanswered.map((shares) => weightedSum(shares, columnHours));
  const most = (bound: keyof Estimate) => Math.max(...cities.map((city) => city[bound]));
  return { cities, worst: { low: most('low'), value: most('value'), high: most('high') } };
}

/**
 * A break-even point: two consistency levels are equal if this `kind` of failure lasts `hours` per year. `more` is
 * true if the rival level wins above that many hours, and false if it wins below.
 */
export interface Crossing {
  readonly kind: TroubleKind;
  readonly hours: number;
  readonly more: boolean;
}
