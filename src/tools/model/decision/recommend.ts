/**
 * Recommends a consistency level from the simulated grid of levels and failures.
 *
 * Only levels that meet every requirement are eligible. These preferences then narrow them down, in
 * order:
 * - Surviving the kind of failure that the user named as the goal.
 * - A p99 write latency within the deadline.
 * - Fewer hours of downtime (only if the user said how many hours a year each failure lasts).
 * - Surviving more kinds of failure.
 *
 * The remaining level with the lowest write latency wins.
 */
import { sum } from 'd3-array';
import { goalStatusOf, countPassedChecks } from '../survival/table.ts';
import type { FailureFamily, SurvivalTable } from '../survival/table.ts';
import { isUserSupplied } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { GridCells, GridPlan } from './grid.ts';
import { assessLevel } from './standing.ts';
import type { LevelAssessment } from './standing.ts';
import {
  ACTUAL_FAILURE_KINDS,
  yearlyHoursByColumn,
  yearlyDowntimeOf,
  maxYearlyHoursOf,
  unansweredSharesOf,
} from './year.ts';
import type { BreakEvenPoint } from './year.ts';

export interface Recommendation {
  /** Each consistency level's assessment, in the order of the grid's rows. */
  readonly standings: readonly LevelAssessment[];
  readonly chosen: LevelAssessment | null;
  /** The other levels that did equally well on every preference, and lost only on latency. */
  readonly tied: readonly LevelAssessment[];
  /**
   * The level that would win after the smallest change to the assumed hours of one kind of failure,
   * together with that change. It shows how sensitive the recommendation is to those hours. It is
   * null if no such change makes another level win.
   */
  readonly closestRival: (BreakEvenPoint & { readonly level: DecisionLevel }) | null;
  /**
   * The most available level that was ruled out only because it can lose writes. It is null unless
   * that level is more available than the chosen one.
   */
  readonly mostAvailableUnsafe: LevelAssessment | null;
  /**
   * If no consistency level meets the requirements, the two levels that come closest, best first.
   */
  readonly leastUnsafe: readonly LevelAssessment[];
}

const MINUTE = 1 / 60;

/**
 * Returns true if the first level has clearly less downtime than the second. The hours of failure
 * are only assumptions, so the gap must exceed 20% plus a minute, and the confidence intervals must
 * not overlap.
 */
const hasLessDowntime = (
  { downHours: own }: LevelAssessment,
  { downHours: other }: LevelAssessment,
): boolean => own.value < 0.8 * other.value - MINUTE && own.high < other.low;

const byHours = (a: LevelAssessment, b: LevelAssessment): number =>
  a.downHours.value - b.downHours.value;

/**
 * Narrows down the eligible levels (`fitting`) by one preference after another. Returns the
 * remaining levels, fastest first.
 */
function bestOf(decision: DecisionInput, fitting: readonly LevelAssessment[]): LevelAssessment[] {
  let left = fitting;
  const prefer = (scoreOf: (standing: LevelAssessment) => number | boolean): void => {
    const scores = left.map((standing) => Number(scoreOf(standing)));
    left = left.filter((_, i) => scores[i] === Math.max(...scores));
  };
  const meetsGoal = ({ survival }: LevelAssessment) =>
    goalStatusOf(survival, decision.survive) === 'met';
  prefer(meetsGoal);
  prefer(({ writeP99 }) => writeP99 < Infinity);
  if (isUserSupplied(decision, 'hours'))
    prefer((standing) => !left.some((other) => hasLessDowntime(other, standing)));
  prefer(({ survival }) => countPassedChecks(survival));
  return left.toSorted((a, b) => a.writeP99 - b.writeP99 || 0);
}

/**
 * Returns a weighted count of the requirements that a level misses. A missed safety requirement
 * outweighs deadline and capacity together, since those two can be met with more time or machines.
 */
export const missedRequirementScore = ({ requirements }: LevelAssessment): number =>
  sum(
    requirements.filter(({ status }) => status === 'missed'),
    ({ id }) => (id === 'deadline' || id === 'capacity' ? 1 : requirements.length),
  );

/**
 * Sorts levels by how close they come to meeting the requirements. Ties are broken by preferences
 * similar to those that rank the eligible levels.
 */
export function sortByClosestFit(
  standings: readonly LevelAssessment[],
  goal: FailureFamily | undefined,
): LevelAssessment[] {
  const meetsGoal = (standing: LevelAssessment): number =>
    Number(goalStatusOf(standing.survival, goal) === 'met');
  const harm = (standing: LevelAssessment): number =>
    standing.ruledOutBecause === 'breaks' ? standing.lostWrites + standing.doubledWrites : 0;
  return standings.toSorted(
    (a, b) =>
      missedRequirementScore(a) - missedRequirementScore(b) ||
      meetsGoal(b) - meetsGoal(a) ||
      harm(a) - harm(b) ||
      countPassedChecks(b.survival) - countPassedChecks(a.survival) ||
      a.writeP99 - b.writeP99 ||
      0,
  );
}

/**
 * Moves from `from` hours towards `to` hours, and returns the first value at which `hasChanged` is
 * true, or null if there is none. It takes growing steps and then bisects.
 */
function firstChange(
  from: number,
  to: number,
  hasChanged: (hours: number) => boolean,
): number | null {
  let same = from;
  let next = from;
  for (let step = MINUTE; !hasChanged(next); step *= 1.25) {
    if (next === to) return null;
    same = next;
    next = to > from ? Math.min(to, next + step) : Math.max(to, next - step);
  }
  while (Math.abs(next - same) > 1e-4) {
    const middle = (same + next) / 2;
    if (hasChanged(middle)) next = middle;
    else same = middle;
  }
  return next;
}

/**
 * Finds the closest rival: the level that would win after the smallest change to the hours of one
 * kind of failure. This takes a numerical search, because a level's downtime is that of its worst
 * city, and which city is worst depends on the hours.
 */
function rivalOf(
  plan: GridPlan,
  cells: GridCells,
  standings: readonly LevelAssessment[],
  chosen: LevelAssessment,
) {
  const { hours } = plan.decision;
  const fitting = standings.flatMap((standing, row) =>
    standing.ruledOutBecause ? [] : { standing, unanswered: unansweredSharesOf(cells[row]!) },
  );
  const crossings = ACTUAL_FAILURE_KINDS.flatMap((kind) => {
    const winnerAt = (changed: number): DecisionLevel => {
      const weights = yearlyHoursByColumn(plan, { ...hours, [kind]: changed });
      const then = fitting.map(({ standing, unanswered }) => ({
        ...standing,
        downHours: yearlyDowntimeOf(unanswered, weights).worst,
      }));
      return bestOf(plan.decision, then)[0]!.level;
    };
    return [0, maxYearlyHoursOf(hours, kind)].flatMap((end) => {
      const at = firstChange(hours[kind], end, (changed) => winnerAt(changed) !== chosen.level);
      return at === null ? [] : { kind, hours: at, more: end > 0, level: winnerAt(at) };
    });
  });
  const distance = (crossing: BreakEvenPoint): number =>
    Math.abs(crossing.hours - hours[crossing.kind]);
  return crossings.toSorted((a, b) => distance(a) - distance(b))[0] ?? null;
}

export function recommendLevel(
  plan: GridPlan,
  cells: GridCells,
  tables: readonly SurvivalTable[],
): Recommendation {
  const standings = plan.rows.map(({ level }, row) =>
    assessLevel(plan, level, cells[row]!, tables[row]!),
  );
  const [chosen, ...tied] = bestOf(
    plan.decision,
    standings.filter(({ ruledOutBecause }) => !ruledOutBecause),
  );
  if (!chosen) {
    const leastUnsafe = sortByClosestFit(standings, plan.decision.survive).slice(0, 2);
    return {
      standings,
      chosen: null,
      tied,
      closestRival: null,
      mostAvailableUnsafe: null,
      leastUnsafe,
    };
  }
  const [mostAvailableUnsafe = null] = standings
    .filter(
      (standing) =>
        standing.ruledOutBecause && !standing.shortfall && hasLessDowntime(standing, chosen),
    )
    .toSorted(byHours);
  return {
    standings,
    chosen,
    tied,
    closestRival: isUserSupplied(plan.decision, 'hours')
      ? rivalOf(plan, cells, standings, chosen)
      : null,
    mostAvailableUnsafe,
    leastUnsafe: [],
  };
}
