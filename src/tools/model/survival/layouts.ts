/**
 * Uses quorum arithmetic to find the smallest change in the number of replicas per site that could
 * survive more failures. The result is only a candidate, which callers must confirm by simulation.
 */
import { sum } from 'd3-array';
import { majorityThreshold } from '../../../engine/quorum.ts';
import {
  familiesOfGoal,
  familiesSurvivedOnlyBy,
  goalStatusOf,
  countPassedChecks,
} from './table.ts';
import type { FailureFamily, SurvivalTable } from './table.ts';

export interface LayoutSite {
  readonly voters: number;
  /** True if clients send their requests to this site. */
  readonly serves: boolean;
  /** The distance to each other site with replicas. */
  readonly distances: readonly number[];
}

/**
 * A consistency level's name or a number of replicas. Any other name, such as a protocol's, means a
 * majority.
 */
type Level = string | number;
type Sizes = readonly number[];

const VOTERS_MAX = 9;
const isLocal = (level: Level): boolean => String(level).startsWith('LOCAL_');

/**
 * Returns the number of replicas, out of `all`, that a single site must have to confirm a write
 * alone.
 */
export function replicasNeededBy(level: Level, all: number): number {
  if (typeof level === 'number') return level;
  return (
    { ONE: 1, TWO: 2, THREE: 3, EACH_QUORUM: all, ALL: all }[isLocal(level) ? 'ONE' : level] ??
    majorityThreshold(all)
  );
}

/**
 * Returns true if a quorum remains after every failure of `family`. A broken connection between two
 * sites counts as losing one of them.
 */
function keepsQuorum(sizes: Sizes, serving: Sizes, level: Level, family: FailureFamily): boolean {
  const hasQuorum = (lost: number, crashed: number): boolean => {
    const live = sizes.map((size, i) => (i === lost ? 0 : size - Number(i === crashed)));
    const isEnough = (i: number): boolean => live[i]! > (level === 'LOCAL_ONE' ? 0 : sizes[i]! / 2);
    if (level === 'EACH_QUORUM') return hosting.every(isEnough);
    if (isLocal(level) && !serving.every((i) => i === lost || isEnough(i))) return false;
    return sum(live) >= replicasNeededBy(level, sum(sizes));
  };
  const hosting = sizes.flatMap((size, i) => (size > 0 ? i : []));
  return (/site|link/.test(family) ? hosting : [-1]).every((lost) =>
    (family.includes('machine') ? hosting : [-1]).every((crashed) => hasQuorum(lost, crashed)),
  );
}

/**
 * Evens out the number of replicas per site. It takes `moved` replicas from the largest of the
 * `usable` sites. Those replicas, and `added` new ones, go to the smallest sites.
 */
function evenedOut(sizes: Sizes, usable: Sizes, moved: number, added: number): Sizes {
  const counts = [...sizes];
  const bySize = () => usable.toSorted((a, b) => counts[a]! - counts[b]!);
  for (let step = 0; step < moved + added; step++) {
    if (step < moved) counts[bySize().at(-1)!]!--;
    counts[bySize()[0]!]!++;
  }
  return counts;
}

/**
 * Finds a layout that survives `goal` and, if possible, also the loss of any site. Returns the
 * number of voters for each of the `sites`, followed by the numbers for up to `spareCount`
 * additional sites.
 *
 * It prefers the fewest additional sites, and then the fewest replicas moved or added. Returns null
 * if no change is needed, or if none helps.
 */
export function findTolerantSiteSizes(
  sites: readonly LayoutSite[],
  level: Level,
  goal: FailureFamily,
  spareCount = 1,
): Sizes | null {
  const today = sites.map(({ voters }) => voters);
  const serving = sites.flatMap(({ serves }, i) => (serves ? i : []));
  const ranks = sites.map((site) => [
    -Number(site.serves),
    -site.voters,
    Math.round(sum(site.distances)),
  ]);
  const order = (isLocal(level) ? serving : [...sites.keys()]).toSorted(
    (a, b) => ranks[a]!.map((rank, i) => rank - ranks[b]![i]!).find(Boolean) ?? 0,
  );
  const needed = familiesOfGoal(goal);
  for (const aim of [[...needed, 'site' as const], needed]) {
    const isTolerant = (sizes: Sizes): boolean =>
      aim.every((family) => keepsQuorum(sizes, serving, level, family)) &&
      (!needed.includes('site') ||
        serving.every((i) => sizes[i]! < replicasNeededBy(level, sum(sizes))));
    if (isTolerant(today)) return null;
    for (const start of [today, [...today, 0], [...today, 0, 0]].slice(0, 1 + spareCount))
      for (let steps = 1; steps <= Math.max(VOTERS_MAX, 2 * sites.length); steps++)
        for (let added = 0; added <= steps; added++) {
          const usable = [...order, ...[...start.keys()].slice(sites.length)];
          const sizes = evenedOut(start, usable, steps - added, added);
          if (isTolerant(sizes) && Math.max(...sizes) <= VOTERS_MAX) return sizes;
        }
  }
  return null;
}

/**
 * Estimates the distance from a site to a new site as the median of its `distances` to the existing
 * sites.
 */
export const distanceToNewSite = (distances: Sizes): number =>
  distances.toSorted((a, b) => a - b)[Math.floor(distances.length / 2)]!;

/**
 * Returns true if the layout measured in `after` meets the goal and survives more than the layout
 * in `before`.
 */
export const isSurvivalImproved = (
  before: SurvivalTable,
  after: SurvivalTable,
  goal?: FailureFamily,
) =>
  goalStatusOf(after, goal) === 'met' &&
  (familiesSurvivedOnlyBy(after, before).length > 0 ||
    countPassedChecks(after) > countPassedChecks(before));
