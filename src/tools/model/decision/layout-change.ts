/**
 * Proposes the smallest change of layout with which a consistency level survives more failures, and
 * computes what the change costs and saves. A layout is the number of replicas in each data centre.
 *
 * The candidate layouts come from quorum arithmetic. They use the sites that already have replicas
 * first, then the user's other sites, and as a last resort a new, hypothetical site (a witness).
 * For each candidate, this module plans the runs of one consistency level. The caller simulates
 * them, and passes the results to `evaluateLayoutChange`.
 */
import { sum } from 'd3-array';
import {
  distanceToNewSite,
  isSurvivalImproved,
  findTolerantSiteSizes,
} from '../survival/layouts.ts';
import { DEFAULT_SURVIVAL_GOAL, goalStatusOf } from '../survival/table.ts';
import type { SurvivalTable } from '../survival/table.ts';
import { normalizeName } from '../../../engine/scenario/cities.ts';
import { isInIndia } from './cities.ts';
import { yearlyMachineCostOf, totalOutcomeCost, yearlyOutcomeCosts } from './cost.ts';
import { DECISION_LIMITS, HOURS_A_YEAR, LOCAL_ROUND_TRIP_MS, isUserSupplied } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { subtractEstimates } from './estimate.ts';
import type { Estimate } from './estimate.ts';
import { planGrid } from './grid.ts';
import type { CellSummary, GridCells, GridPlan } from './grid.ts';
import {
  canonicalSiteOrder,
  isConflictFree,
  servingSitesOf,
  sitesThatConfirmAlone,
} from './placement.ts';
import { sortByClosestFit } from './recommend.ts';
import type { Recommendation } from './recommend.ts';
import { assessLevel } from './standing.ts';
import type { LevelAssessment } from './standing.ts';
import { maxYearlyHoursOf, scaleHoursToLayout, layoutSizeOf } from './year.ts';

/**
 * The most seeds with which a candidate change is simulated. It is small so that trying changes
 * adds little to the total time.
 */
export const LAYOUT_CHANGE_RUNS = 4;

/**
 * Appends a witness: a new, hypothetical site that has no replicas or clients yet. Its distance
 * from each existing site A is estimated as the median distance from A to the other sites that have
 * replicas.
 */
function withWitness(decision: DecisionInput): DecisionInput {
  const { sites, roundTripsMs } = decision;
  const hosting = sites.filter((site) => site.replicas > 0);
  const id = ['New witness', ...sites.map((_, i) => `New witness ${i + 2}`)].find(
    (name) => !sites.some((site) => normalizeName(site.id) === normalizeName(name)),
  )!;
  const trips = roundTripsMs.map((row, i) => {
    // Estimate the distance between site `i` and the new site. Base it on the round trips between
    // `i` and the other sites with replicas, since those show where replicas can be hosted. If
    // there are none, use its round trips to the client-only sites.
    const toReplicas = row.filter((_, j) => j !== i && sites[j]!.replicas > 0);
    return distanceToNewSite(toReplicas.length > 0 ? toReplicas : row.toSpliced(i, 1));
  });
  return {
    ...decision,
    sites: [
      ...sites,
      { id, replicas: 0, rate: 0, ...(hosting.some(isInIndia) && { inIndia: true }) },
    ],
    roundTripsMs: [
      ...roundTripsMs.map((row, i) => [...row, trips[i]!]),
      [...trips, LOCAL_ROUND_TRIP_MS],
    ],
    allPairs: decision.allPairs || sites.length === DECISION_LIMITS.sitesWithPairs,
  };
}

/**
 * Returns the sites without replicas that could host some, nearest first. If all replicas are in
 * India, only sites in India qualify.
 */
function spareSitesOf(decision: DecisionInput): number[] {
  const { sites, roundTripsMs } = decision;
  const order = canonicalSiteOrder(decision);
  const hosting = order.filter((i) => sites[i]!.replicas > 0);
  const mayLeave = hosting.some((i) => !isInIndia(sites[i]!));
  const farness = (i: number): number => Math.max(...hosting.map((j) => roundTripsMs[i]![j]!));
  return order
    .filter((i) => !hosting.includes(i) && (mayLeave || isInIndia(sites[i]!)))
    .sort((a, b) => farness(a) - farness(b));
}

const isWithinLimits = ({ sites, hours }: DecisionInput): boolean =>
  sites.length <= DECISION_LIMITS.sites &&
  sum(sites, ({ replicas }) => replicas + 1) <= DECISION_LIMITS.nodes &&
  sum(Object.values(hours), Number) <= HOURS_A_YEAR;

/**
 * Plans the runs that measure `level` on a changed layout. `spares` are the user's sites without
 * replicas, which the change uses, in order, before it adds a new site. Returns null if the level
 * needs no change, or if no change would help.
 */
export function planLayoutChange(
  decision: DecisionInput,
  level: DecisionLevel,
  isPriced = true,
  spares: readonly number[] = spareSitesOf(decision),
): GridPlan | null {
  const { sites, roundTripsMs, data, survive = DEFAULT_SURVIVAL_GOAL } = decision;
  const hosting = canonicalSiteOrder(decision).filter((i) => sites[i]!.replicas > 0);
  const today = hosting.map((i) => ({
    voters: sites[i]!.replicas,
    serves: servingSitesOf(decision).includes(i),
    distances: hosting.flatMap((j) => (i === j ? [] : 500 * roundTripsMs[i]![j]!)),
  }));
  const sizes = findTolerantSiteSizes(today, level, survive, Math.min(2, spares.length + 1));
  if (!sizes) return null;
  const used = [...hosting, ...spares, sites.length].slice(0, sizes.length);
  const grown = used.includes(sites.length) ? withWitness(decision) : decision;
  const replicasOf = (i: number): number => sizes[used.indexOf(i)] ?? 0;
  const changed = grown.sites.map((site, i) => ({ ...site, replicas: replicasOf(i) }));
  const size = layoutSizeOf(sites);
  const layout = {
    ...grown,
    sites: changed,
    ...(isUserSupplied(decision, 'hours') && { hoursFor: decision.hoursFor ?? size }),
    hours: scaleHoursToLayout({ ...decision, sites: changed, hoursFor: size }),
    levels: [level],
  };
  const isDurable = data === 'merges' || sitesThatConfirmAlone(layout, level).length === 0;
  return isDurable && isWithinLimits(layout) ? planGrid(layout, () => isPriced) : null;
}

/**
 * Returns the changes of layout that are worth simulating, in order of preference. Changes for the
 * recommended consistency level come first. If that level does not survive the failures that the
 * user requires, the list continues with changes for the levels that come closest.
 */
export function candidateLayoutChanges(
  decision: DecisionInput,
  { chosen, standings }: Recommendation,
  isPriced = true,
): GridPlan[] {
  const isMet = chosen && goalStatusOf(chosen.survival, decision.survive) === 'met';
  const spares = spareSitesOf(decision);
  // Each choice lists the spare sites (sites without replicas) that a plan may use. The first
  // starts at the nearest spare site, and the second at the next nearest. The last is empty, so the
  // plan adds a hypothetical new site.
  const choices = [spares, spares.slice(1), []];
  return [
    ...new Set([chosen ?? [], isMet ? [] : sortByClosestFit(standings, decision.survive)].flat()),
  ]
    .filter(({ level }) => isConflictFree(decision, level))
    .flatMap(({ level }) => {
      const plans = choices.flatMap(
        (some) => planLayoutChange(decision, level, isPriced, some) ?? [],
      );
      return [
        ...new Map(plans.map((plan) => [JSON.stringify(plan.decision.sites), plan])).values(),
      ];
    });
}

export interface LayoutChange {
  readonly plan: GridPlan;
  readonly row: readonly CellSummary[];
  readonly standing: LevelAssessment;
  /**
   * True if the simulation confirms that the change works. With the new layout, the level must meet
   * the requirements, survive the failures that the user requires, and survive more failures than
   * before.
   */
  readonly isCure: boolean;
  /** The extra cost of running the changed layout, in rupees a year. */
  readonly yearlyCost: number;
  /** The saving on unanswered requests and late refunds, in rupees a year. */
  readonly yearlySaving: Estimate;
  /**
   * The return, (saving − cost) / cost. It is null if the user gave no prices, or if the change
   * costs nothing.
   */
  readonly returnOnCost: number | null;
  /**
   * How many hours a year a site must be lost for the saving to cover the cost of the change. It is
   * null if the saving never covers the cost.
   */
  readonly paysFromLostHours: number | null;
  /**
   * The level that would be recommended for the changed layout. It is absent until all levels have
   * been measured on that layout.
   */
  readonly recommended?: DecisionLevel;
}

/**
 * The span of hours over which the saving per hour is computed. It is long enough that the rounding
 * of hours does not distort the result.
 */
const SLOPE_HOURS = 100;

/** Evaluates a simulated change of layout against the current layout, `today`. */
export function evaluateLayoutChange(
  today: {
    readonly plan: GridPlan;
    readonly cells: GridCells;
    readonly recommendation: Recommendation;
  },
  plan: GridPlan,
  row: readonly CellSummary[],
  survival: SurvivalTable,
): LayoutChange {
  const { level } = plan.rows[0]!;
  const { hours, levels, prices, sites } = today.plan.decision;
  const before = today.cells[levels.indexOf(level)]!;
  const savingAt = (siteLost: number): Estimate =>
    subtractEstimates(
      totalOutcomeCost(yearlyOutcomeCosts(today.plan, level, before, { ...hours, siteLost })),
      totalOutcomeCost(
        yearlyOutcomeCosts(
          plan,
          level,
          row,
          scaleHoursToLayout({
            ...plan.decision,
            hours: { ...hours, siteLost },
            hoursFor: layoutSizeOf(sites),
          }),
        ),
      ),
    );
  const standing = assessLevel(plan, level, row, survival);
  const yearlyCost =
    yearlyMachineCostOf(plan.decision) -
    yearlyMachineCostOf(today.plan.decision) +
    prices.changeYear;
  const known = today.recommendation.standings[levels.indexOf(level)]!.survival;
  // Compute the saving per hour of site loss, as the slope between two points. The first point is
  // at 1 hour, because at 0 the hours could equal the defaults. Unlike the user's own hours, the
  // defaults are not scaled with the layout, which would distort the slope.
  const perHour = (savingAt(1 + SLOPE_HOURS).value - savingAt(1).value) / SLOPE_HOURS;
  const lostHours = Math.max(0, 1 + (yearlyCost - savingAt(1).value) / perHour);
  return {
    plan,
    row,
    standing,
    isCure: !standing.ruledOutBecause && isSurvivalImproved(known, survival, plan.decision.survive),
    returnOnCost:
      isUserSupplied(plan.decision, 'prices') && yearlyCost > 0
        ? savingAt(hours.siteLost).value / yearlyCost - 1
        : null,
    yearlyCost,
    yearlySaving: savingAt(hours.siteLost),
    paysFromLostHours:
      perHour > 0 && lostHours < maxYearlyHoursOf(hours, 'siteLost') ? lostHours : null,
  };
}
