/**
 * Finds remedies: ways to meet the requirements without changing the layout of replicas. A remedy
 * is a longer deadline, more keys, faster machines, or a consistency level that the user did not
 * compare. A remedy is advised only if it helped in a simulated run.
 */
import { DECISION_LIMITS, totalRateOf } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { roundToTwoFigures } from './estimate.ts';
import { isP99OverDeadline, planGrid, realKeyCountOf } from './grid.ts';
import type { CellSummary, GridCells, GridPlan } from './grid.ts';
import { usesPaxos } from './placement.ts';
import { missedRequirementScore, sortByClosestFit } from './recommend.ts';
import type { Recommendation } from './recommend.ts';
import { assessLevel } from './standing.ts';
import type { LevelAssessment } from './standing.ts';

/** A change of consistency level or of inputs that helped in simulation. */
export interface Remedy {
  readonly level: DecisionLevel;
  /**
   * The inputs to change. It is empty if the remedy is only to use a level that was not compared.
   */
  readonly change: Partial<Pick<DecisionInput, 'deadline' | 'keys' | 'machine'>>;
}

/**
 * The remedy "more keys" divides each key's request rate by this factor. It starts from the rate of
 * the user's keys, or from the default rate per key if that is lower.
 */
const MORE_KEYS_FACTOR = 20;

/**
 * Returns the changes to try for a level that is too slow, as several lists. Each list has
 * increasingly large changes of one kind. For a Paxos level, the last list combines more keys with
 * a longer deadline, in case neither is enough alone.
 */
function stepsFor(plan: GridPlan, slow: LevelAssessment): Remedy['change'][][] {
  const { decision } = plan;
  const rate = totalRateOf(decision);
  if (slow.shortfall === 'over-capacity') {
    const needed = roundToTwoFigures(
      (2 * decision.machine.rate * rate) / slow.maxRequestsPerSecond,
    );
    const machine = {
      ...decision.machine,
      rate: Math.min(DECISION_LIMITS.rate, Math.ceil(needed)),
    };
    return [[{ machine }]];
  }
  const longer = [2, 4, Infinity].map((by) =>
    Math.min(DECISION_LIMITS.deadline, by * decision.deadline),
  );
  const deadlines = [...new Set(longer)].flatMap((deadline) =>
    deadline > decision.deadline ? { deadline } : [],
  );
  if (!usesPaxos(slow.level)) return [deadlines];
  const wanted = roundToTwoFigures(MORE_KEYS_FACTOR * Math.max(realKeyCountOf(plan), 2 * rate));
  const keys = Math.min(DECISION_LIMITS.keys, Math.ceil(wanted));
  return [[{ keys }], deadlines, deadlines.map((deadline) => ({ ...deadline, keys }))];
}

/**
 * Returns the remedies that helped in simulation, or null while a needed measurement is still
 * pending. `calmOf` is called with a plan for one consistency level. It must return that level's
 * results in a run without failures, or null if they are not available yet.
 */
export function findRemedies(
  today: {
    readonly plan: GridPlan;
    readonly cells: GridCells;
    readonly recommendation: Recommendation;
  },
  calmOf: (plan: GridPlan) => CellSummary | null,
): Remedy[] | null {
  const { decision } = today.plan;
  const { chosen, standings } = today.recommendation;
  let isComplete = true;
  /**
   * Returns the first of `remedies` that helps. It stops at the first remedy whose measurement is
   * pending, so that no unnecessary runs are requested.
   */
  const firstOf = (remedies: readonly Remedy[], before?: LevelAssessment): Remedy[] => {
    for (const remedy of isComplete ? remedies : []) {
      const { level, change } = remedy;
      const plan = planGrid({ ...decision, ...change, levels: [level] }, () => false);
      const calm = calmOf(plan);
      isComplete = calm !== null;
      if (!calm) break;
      const after = assessLevel(plan, level, [calm], before?.survival ?? []);
      const helps =
        before && !chosen
          ? !after.shortfall && missedRequirementScore(after) < missedRequirementScore(before)
          : !after.ruledOutBecause && !(chosen && isP99OverDeadline(calm));
      if (helps) return [remedy];
    }
    return [];
  };

  const slow = chosen
    ? isP99OverDeadline(today.cells[standings.indexOf(chosen)]![0]!) && chosen
    : sortByClosestFit(standings, decision.survive).find(({ shortfall }) => shortfall);
  const found: Remedy[] = [];
  if (slow)
    for (const [nth, steps] of stepsFor(today.plan, slow).entries())
      if (nth < 2 || found.length === 0)
        found.push(
          ...firstOf(
            steps.map((change) => ({ level: slow.level, change })),
            slow,
          ),
        );
  const others: DecisionLevel[] =
    decision.data === 'merges' ? ['LOCAL_QUORUM', 'QUORUM', 'RAFT'] : ['RAFT'];
  const uncompared = others.filter((level) => !chosen && !decision.levels.includes(level));
  found.push(...firstOf(uncompared.map((level) => ({ level, change: {} }))));
  return isComplete ? found : null;
}
