/** The return on one more data centre: the recommended level's row of the grid, measured again with a witness. */
import { foldedName, isInIndia } from './cities.ts';
import { machineCostOf, totalOf, yearLossesOf } from './cost.ts';
import { DECISION_LIMITS, HOURS_A_YEAR, LOCAL_ROUND_TRIP_MS, sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { difference } from './estimate.ts';
import type { Estimate } from './estimate.ts';
import { planGrid } from './grid.ts';
import type { CellSummary, GridCells, GridPlan } from './grid.ts';
import { standingOf } from './standing.ts';
import type { LevelRanking } from './standing.ts';

/** The most seeds with which the extra site is measured, so that it adds little to the grid's time. */
export const EXTRA_SITE_RUNS = 4;

/** Each site and each pair keeps its hours of failure. Sharing the same total among more would look like a saving. */
function hoursWithOneMore(
  { hours, sites }: DecisionInput,
  hosting: number,
): DecisionInput['hours'] {
  return {
    ...hours,
    off: (hours.off * (sites.length + 1)) / sites.length,
    apart: hosting < 2 ? hours.apart : (hours.apart * (hosting + 1)) / (hosting - 1),
    lost: (hours.lost * (hosting + 1)) / hosting,
  };
}

/**
 * Plans `level` with a witness as the last site. It has just enough replicas that a majority outlives any one site, and
 * is as far from each site as that site's median neighbour with replicas. Null if that exceeds a limit.
 */
export function planExtraSite(decision: DecisionInput, level: DecisionLevel): GridPlan | null {
  const { sites, roundTripsMs } = decision;
  const hosting = sites.filter((site) => site.replicas > 0);
  const total = sumBy(hosting, (site) => site.replicas);
  const largest = Math.max(...hosting.map((site) => site.replicas));
  const replicas = Math.min(largest, Math.max(1, 2 * largest - total + 1));
  const hours = hoursWithOneMore(decision, hosting.length);
  const isTooLarge =
    sites.length >= DECISION_LIMITS.sites ||
    total + replicas + sites.length >= DECISION_LIMITS.nodes;
  if (isTooLarge || sumBy(Object.values(hours), Number) > HOURS_A_YEAR) return null;
  const id = ['New witness', ...sites.map((_, i) => `New witness ${i + 2}`)].find(
    (name) => !sites.some((site) => foldedName(site.id) === foldedName(name)),
  )!;
  const trips = roundTripsMs.map((row, i) => {
    // A site with clients alone says nothing about where a replica may be, so it counts only if there is no other.
    const toReplicas = row.filter((_, j) => j !== i && sites[j]!.replicas > 0);
    const others = toReplicas.length > 0 ? toReplicas : row.toSpliced(i, 1);
    return others.toSorted((a, b) => a - b)[Math.floor(others.length / 2)]!;
  });
  return planGrid({
    ...decision,
    sites: [...sites, { id, replicas, rate: 0, ...(hosting.some(isInIndia) && { inIndia: true }) }],
    roundTripsMs: [
      ...roundTripsMs.map((row, i) => [...row, trips[i]!]),
      [...trips, LOCAL_ROUND_TRIP_MS],
    ],
    levels: [level],
    allPairs: decision.allPairs || sites.length === DECISION_LIMITS.sitesWithPairs,
    hours,
  });
}

export interface ExtraSite {
  readonly plan: GridPlan;
  readonly row: readonly CellSummary[];
  readonly standing: LevelRanking;
  /** Rupees a year: for its machines, and saved on unanswered requests and late reversals. */
  readonly yearlyCost: number;
  readonly yearlySaving: Estimate;
}

export function extraSiteOf(
  today: { readonly plan: GridPlan; readonly cells: GridCells },
  plan: GridPlan,
  row: readonly CellSummary[],
): ExtraSite {
  const { level } = plan.rows[0]!;
  const before = today.cells[today.plan.decision.levels.indexOf(level)]!;
  return {
    plan,
    row,
    standing: standingOf(plan, level, row),
    yearlyCost: machineCostOf(plan.decision) - machineCostOf(today.plan.decision),
    yearlySaving: difference(
      totalOf(yearLossesOf(today.plan, level, before)),
      totalOf(yearLossesOf(plan, level, row)),
    ),
  };
}
