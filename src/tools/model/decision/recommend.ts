/** Recommends a consistency level: of those that fit, the one that meets the goal, survives most and is quickest. */
import { sum } from 'd3-array';
import { goalStatusOf, passCountOf } from '../survival/table.ts';
import type { FailureFamily, SurvivalTable } from '../survival/table.ts';
import { isGiven } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { GridCells, GridPlan } from './grid.ts';
import { standingOf } from './standing.ts';
import type { LevelRanking } from './standing.ts';
import { TROUBLES, columnHoursOf, downtimeOf, hoursLeftFor, unansweredOf } from './year.ts';
import type { Crossing } from './year.ts';

export interface Recommendation {
  /** Each consistency level's assessment, in the order of the grid's rows. */
  readonly standings: readonly LevelRanking[];
  readonly chosen: LevelRanking | null;
  /** The other levels that did as well, so that latency decided. */
  readonly tied: readonly LevelRanking[];
  /** The level that wins after the smallest change in the assumed hours of one kind of failure, if any does. */
  readonly closestRival: (Crossing & { readonly level: DecisionLevel }) | null;
  /** The most available level that lacks only the guarantee. Null unless it is more available than the chosen one. */
  readonly mostAvailableUnsafe: LevelRanking | null;
  /** If no consistency level meets the requirements: the two that come nearest, the best first. */
  readonly leastUnsafe: readonly LevelRanking[];
}

const MINUTE = 1 / 60;

/** The hours of failure are only assumptions, so a level must be better by 20% and a minute, and beyond the noise. */
const beats = ({ downHours: own }: LevelRanking, { downHours: other }: LevelRanking): boolean =>
  own.value < 0.8 * other.value - MINUTE && own.high < other.low;

const byHours = (a: LevelRanking, b: LevelRanking): number => a.downHours.value - b.downHours.value;

/** Narrows the levels by one preference after another. Returns those that remain, the quickest first. */
function bestOf(decision: DecisionInput, fitting: readonly LevelRanking[]): LevelRanking[] {
  let left = fitting;
  const prefer = (scoreOf: (one: LevelRanking) => number | boolean): void => {
    const scores = left.map((one) => Number(scoreOf(one)));
    left = left.filter((_, i) => scores[i] === Math.max(...scores));
  };
  const meetsGoal = ({ survival }: LevelRanking) =>
    goalStatusOf(survival, decision.survive) === 'met';
  prefer(meetsGoal);
  prefer(({ writeP99 }) => writeP99 < Infinity);
  if (isGiven(decision, 'hours')) prefer((one) => !left.some((other) => beats(other, one)));
  prefer(({ survival }) => passCountOf(survival));
  return left.toSorted((a, b) => a.writeP99 - b.writeP99 || 0);
}

/** Counts the missed requirements. One that must never be missed outweighs those that speed or machines can meet. */
export const missedBy = ({ requirements }: LevelRanking): number =>
  sum(
    requirements.filter(({ status }) => status === 'missed'),
    ({ id }) => (id === 'deadline' || id === 'capacity' ? 1 : requirements.length),
  );

/** Sorts by missed requirements. Levels that miss equally much are ranked as those that fit would be. */
export function nearestFirst(
  standings: readonly LevelRanking[],
  goal: FailureFamily | undefined,
): LevelRanking[] {
  const meetsGoal = (one: LevelRanking): number =>
    Number(goalStatusOf(one.survival, goal) === 'met');
  const harm = (one: LevelRanking): number =>
    one.ruledOutBecause === 'breaks' ? one.lostWrites + one.doubledWrites : 0;
  return standings.toSorted(
    (a, b) =>
      missedBy(a) - missedBy(b) ||
      meetsGoal(b) - meetsGoal(a) ||
      harm(a) - harm(b) ||
      passCountOf(b.survival) - passCountOf(a.survival) ||
      a.writeP99 - b.writeP99 ||
      0,
  );
}

/** The first point on the way `from` one number of hours `to` another at which `hasChanged` holds, or null. */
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

/** Searches rather than solves, because the worst city changes with the hours. */
function rivalOf(
  plan: GridPlan,
  cells: GridCells,
  standings: readonly LevelRanking[],
  chosen: LevelRanking,
) {
  const { hours } = plan.decision;
  const fitting = standings.flatMap((standing, row) =>
    standing.ruledOutBecause ? [] : { one: standing, unanswered: unansweredOf(cells[row]!) },
  );
  const crossings = TROUBLES.flatMap((kind) => {
    const winnerAt = (changed: number): DecisionLevel => {
      const weights = columnHoursOf(plan, { ...hours, [kind]: changed });
      const then = fitting.map(({ one, unanswered }) => ({
        ...one,
        downHours: downtimeOf(unanswered, weights).worst,
      }));
      return bestOf(plan.decision, then)[0]!.level;
    };
    return [0, hoursLeftFor(hours, kind)].flatMap((end) => {
      const at = firstChange(hours[kind], end, (changed) => winnerAt(changed) !== chosen.level);
      return at === null ? [] : { kind, hours: at, more: end > 0, level: winnerAt(at) };
    });
  });
  const distance = (one: Crossing): number => Math.abs(one.hours - hours[one.kind]);
  return crossings.toSorted((a, b) => distance(a) - distance(b))[0] ?? null;
}

export function recommend(
  plan: GridPlan,
  cells: GridCells,
  tables: readonly SurvivalTable[],
): Recommendation {
  const standings = plan.rows.map(({ level }, row) =>
    standingOf(plan, level, cells[row]!, tables[row]!),
  );
  const [chosen, ...tied] = bestOf(
    plan.decision,
    standings.filter(({ ruledOutBecause }) => !ruledOutBecause),
  );
  if (!chosen) {
    const leastUnsafe = nearestFirst(standings, plan.decision.survive).slice(0, 2);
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
      (standing) => standing.ruledOutBecause && !standing.shortfall && beats(standing, chosen),
    )
    .toSorted(byHours);
  return {
    standings,
    chosen,
    tied,
    closestRival: isGiven(plan.decision, 'hours') ? rivalOf(plan, cells, standings, chosen) : null,
    mostAvailableUnsafe,
    leastUnsafe: [],
  };
}
