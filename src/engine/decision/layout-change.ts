/** The smallest change of layout with which a level survives more, and what it costs and saves. */
import {
  DEFAULT_GOAL,
  familiesOfGoal,
  goalStatusOf,
  survivalStatusOf,
  stopsWrites,
} from '../survival/table.ts';
import type { FailureFamily, SurvivalTable } from '../survival/table.ts';
import { foldedName, isInIndia } from './cities.ts';
import { machineCostOf, totalOf, yearLossesOf } from './cost.ts';
import { DECISION_LIMITS, HOURS_A_YEAR, LOCAL_ROUND_TRIP_MS, sumBy } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { difference } from './estimate.ts';
import type { Estimate } from './estimate.ts';
import { planGrid } from './grid.ts';
import type { CellSummary, GridCells, GridPlan } from './grid.ts';
import { canonicalOrderOf, isConflictFree, keepsQuorum, soleHoldersOf } from './placement.ts';
import { nearestFirst } from './recommend.ts';
import type { Recommendation } from './recommend.ts';
import { standingOf } from './standing.ts';
import type { LevelRanking } from './standing.ts';
import { hoursLeftFor } from './year.ts';

/** The most seeds with which the change is measured, so that it adds little to the grid's time. */
export const LAYOUT_CHANGE_RUNS = 4;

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

/** Adds an empty last site, as far from each site as that site's median neighbour with replicas. */
function withWitness(decision: DecisionInput): DecisionInput {
  const { sites, roundTripsMs } = decision;
  const hosting = sites.filter((site) => site.replicas > 0);
  const id = ['New witness', ...sites.map((_, i) => `New witness ${i + 2}`)].find(
    (name) => !sites.some((site) => foldedName(site.id) === foldedName(name)),
  )!;
  const trips = roundTripsMs.map((row, i) => {
    // A site with clients alone says nothing about where a replica may be, so it counts only if there is no other.
    const toReplicas = row.filter((_, j) => j !== i && sites[j]!.replicas > 0);
    const others = toReplicas.length > 0 ? toReplicas : row.toSpliced(i, 1);
    return others.toSorted((a, b) => a - b)[Math.floor(others.length / 2)]!;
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
    hours: hoursWithOneMore(decision, hosting.length),
  };
}

type Aim = readonly FailureFamily[];

/** What a change should make a level survive: the goal and any site, or failing that, any machine. */
const aimsOf = ({ survive = DEFAULT_GOAL }: DecisionInput): Aim[] => [
  [...familiesOfGoal(survive), 'site'],
  ['machine'],
];

function isTolerant(decision: DecisionInput, level: DecisionLevel, aim: Aim): boolean {
  const { data, survive = DEFAULT_GOAL } = decision;
  const mayLoseWrites =
    !aim.includes('site') || (data === 'merges' && !familiesOfGoal(survive).includes('site'));
  return (
    aim.every((family) => keepsQuorum(decision, level, family)) &&
    (mayLoseWrites || soleHoldersOf(decision, level).length === 0)
  );
}

const isWithinLimits = ({ sites, hours }: DecisionInput): boolean =>
  sites.length <= DECISION_LIMITS.sites &&
  sumBy(sites, ({ replicas }) => replicas + 1) <= DECISION_LIMITS.nodes &&
  sites.every(({ replicas }) => replicas <= DECISION_LIMITS.replicas) &&
  sumBy(Object.values(hours), Number) <= HOURS_A_YEAR;

/** Moves replicas from the fullest of the `usable` sites, and puts those and the added ones in the emptiest. */
function evenedOut(
  decision: DecisionInput,
  usable: readonly number[],
  moved: number,
  added: number,
): DecisionInput {
  const counts = decision.sites.map(({ replicas }) => replicas);
  const bySize = () => usable.toSorted((a, b) => counts[a]! - counts[b]!);
  for (let step = 0; step < moved + added; step++) {
    if (step < moved) counts[bySize().at(-1)!]!--;
    counts[bySize()[0]!]!++;
  }
  return {
    ...decision,
    sites: decision.sites.map((site, i) => ({ ...site, replicas: counts[i]! })),
  };
}

/** Tries the existing sites before a new one, then the fewest replicas moved or added, then the fewest added. */
function tolerantLayoutOf(
  decision: DecisionInput,
  level: DecisionLevel,
  aim: Aim,
): DecisionInput | null {
  if (isTolerant(decision, level, aim)) return decision;
  const hosting = canonicalOrderOf(decision).filter((i) => decision.sites[i]!.replicas > 0);
  const starts = [
    [decision, hosting],
    [withWitness(decision), [...hosting, decision.sites.length]],
  ] as const;
  for (const [start, usable] of starts)
    for (let steps = 1; steps <= Math.max(DECISION_LIMITS.replicas, 2 * hosting.length); steps++)
      for (let added = 0; added <= steps; added++) {
        const layout = evenedOut(start, usable, steps - added, added);
        if (isTolerant(layout, level, aim) && isWithinLimits(layout)) return layout;
      }
  return null;
}

function changedLayoutOf(decision: DecisionInput, level: DecisionLevel): DecisionInput | null {
  for (const aim of aimsOf(decision)) {
    const layout = tolerantLayoutOf(decision, level, aim);
    if (layout) return layout === decision ? null : layout;
  }
  return null;
}

/** Plans `level` on the changed layout. Null if it needs no change, or if none would help it. */
export function planLayoutChange(decision: DecisionInput, level: DecisionLevel): GridPlan | null {
  const layout = changedLayoutOf(decision, level);
  return layout && planGrid({ ...layout, levels: [level] });
}

/** The recommended level, or else the nearest one that has no conflicts and that a change of layout would help. */
export const levelToChange = (
  decision: DecisionInput,
  { chosen, standings }: Recommendation,
): DecisionLevel | undefined =>
  chosen?.level ??
  nearestFirst(standings).find(
    ({ level }) => isConflictFree(decision, level) && changedLayoutOf(decision, level),
  )?.level;

export interface LayoutChange {
  readonly plan: GridPlan;
  readonly row: readonly CellSummary[];
  readonly standing: LevelRanking;
  /** True if the runs confirm it: the level fits, meets the goal, and writes go on in the failures that the change aims at. */
  readonly isCure: boolean;
  /** Rupees a year: for its machines, and saved on unanswered requests and late reversals. */
  readonly yearlyCost: number;
  readonly yearlySaving: Estimate;
  /** The hours a year with a site lost from which the saving covers the cost. Null if it never does. */
  readonly paysFromLostHours: number | null;
}

export function layoutChangeOf(
  today: { readonly plan: GridPlan; readonly cells: GridCells },
  plan: GridPlan,
  row: readonly CellSummary[],
  survival: SurvivalTable,
): LayoutChange {
  const { level } = plan.rows[0]!;
  const { hours, sites, levels } = today.plan.decision;
  const before = today.cells[levels.indexOf(level)]!;
  const hostingIn = (all: DecisionInput['sites']) => all.filter((one) => one.replicas > 0).length;
  const growth = hostingIn(plan.decision.sites) / hostingIn(sites);
  const savingAt = (lost: number): Estimate =>
    difference(
      totalOf(yearLossesOf(today.plan, level, before, { ...hours, lost })),
      totalOf(yearLossesOf(plan, level, row, { ...plan.decision.hours, lost: lost * growth })),
    );
  const standing = standingOf(plan, level, row, survival);
  const aim = aimsOf(plan.decision).find((one) => isTolerant(plan.decision, level, one))!;
  const keepsWriting = (family: FailureFamily): boolean =>
    survival.some((one) => one.family === family && survivalStatusOf(one, stopsWrites) === 'met');
  const yearlyCost = machineCostOf(plan.decision) - machineCostOf(today.plan.decision);
  const perHour = savingAt(1).value - savingAt(0).value;
  const lostHours = Math.max(0, (yearlyCost - savingAt(0).value) / perHour);
  return {
    plan,
    row,
    standing,
    isCure:
      !standing.ruledOutBecause &&
      aim.every(keepsWriting) &&
      goalStatusOf(survival, plan.decision.survive) === 'met',
    yearlyCost,
    yearlySaving: savingAt(hours.lost),
    paysFromLostHours: perHour > 0 && lostHours < hoursLeftFor(hours, 'lost') ? lostHours : null,
  };
}
