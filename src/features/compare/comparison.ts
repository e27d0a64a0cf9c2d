import type { Availability, Micros } from '../../engine/index.ts';
import { latestPartition } from '../../engine/index.ts';
import { enabledBugs } from '../../app/run/fault-status.ts';
import { focusOf } from '../../app/run/focus.ts';
import { metricsOf, outcomesIn } from '../../worker/shared/metrics.ts';
import type { ShownOutcomes } from '../../worker/shared/metrics.ts';
import type { State } from '../../app/state/state.ts';
import { shortTime } from '../../i18n/format.ts';
import type { Messages } from '../../i18n/en.ts';
import { outcomeGrade, verdictsOf } from '../../wording/outcomes.ts';

export type ComparedSystem = Pick<
  State,
  'scenario' | 'summary' | 'showWholeRun' | 'seekStatus' | 'fatalError'
>;

const shownBy = ({ summary, showWholeRun }: ComparedSystem): ShownOutcomes =>
  outcomesIn(summary, showWholeRun);

const hasRun = ({ seekStatus, fatalError }: ComparedSystem): boolean =>
  seekStatus !== 'blank' && fatalError === null;

/** The best runs by each criterion, as indices into the list of compared runs. */
export interface ComparisonWinners {
  /** Number of sides in the latest partition. 0 if there was no partition, or until every side has had a request. */
  readonly sideCount: number;
  readonly availableRuns: readonly number[];
  /** Among the runs that count as available (about 95% of requests answered, or more), the lowest availability. */
  readonly worstAvailable: Availability | null;
  /** The availability of each run. If there was a partition, it is measured on the run's worst side. */
  readonly worstSideAvailability: readonly Availability[];
  /**
   * Indices of the register runs that are linearizable, and of the CRDT runs that have converged. Each is null if there
   * is no run of its kind.
   */
  readonly linearizable: readonly number[] | null;
  readonly converged: readonly number[] | null;
  readonly fastestRuns: readonly number[];
  readonly bestP50: Micros | null;
}

const positions = <T>(all: readonly T[], holds: (one: T) => boolean): number[] =>
  all.flatMap((one, index) => (holds(one) ? [index] : []));

const worstOf = (all: readonly Availability[]): Availability | undefined =>
  all.toSorted((a, b) => a.answered / a.closed - b.answered / b.closed)[0];

/** The availability figures used to rank a run: one per partition side that had requests, or else the total. */
function judged({ sides, availability }: ShownOutcomes): Availability[] {
  return (sides.length > 0 ? sides : [availability]).filter(({ closed }) => closed > 0);
}

/**
 * Picks the best of the compared runs. Returns null until every run has completed at least one request. Also returns
 * null if a run has an injected bug, which would make the ranking unfair.
 */
export function winnersOf(
  words: Messages,
  systems: readonly ComparedSystem[],
): ComparisonWinners | null {
  const isSound = (system: ComparedSystem) =>
    hasRun(system) && enabledBugs(system.scenario).length === 0;
  if (systems.length === 0 || !systems.every(isSound)) return null;
  const metrics = systems.map(({ summary }) => metricsOf(summary));
  const counted = systems.map(shownBy);
  const figures = counted.map(judged);
  if (figures.some((each) => each.length === 0)) return null;
  const availableRuns = positions(counted, (outcomes) =>
    judged(outcomes).every((figure) => outcomeGrade(outcomes, figure) === 'good'),
  );
  const worstSideAvailability = figures.map((each) => worstOf(each)!);
  const medians = counted.map(({ latency }) => latency.p50);
  const measured = medians.filter((p50) => p50 !== null);
  const bestP50 = measured.length === 0 ? null : Math.min(...measured);
  const sides = counted[0]!.sides.length > 0 ? latestPartition(metrics[0]!.periods)!.sides : [];
  const consistentAmong = (kind: 'isRegister' | 'merges'): number[] | null => {
    const among = positions(systems, ({ scenario }) => focusOf(scenario)[kind]);
    const isGood = (index: number): boolean =>
      verdictsOf(words, systems[index]!.scenario, metrics[index]!, counted[index]!)[
        kind === 'merges' ? 'convergence' : 'consistency'
      ].grade === 'good';
    return among.length === 0 ? null : among.filter(isGood);
  };
  return {
    // The number of partition sides. Stays 0 until every side has had a request, so that the UI does not say "available
    // on both sides" too early.
    sideCount: figures.every((each) => each.length === sides.length) ? sides.length : 0,
    availableRuns,
    worstAvailable: worstOf(availableRuns.map((index) => worstSideAvailability[index]!)) ?? null,
    worstSideAvailability,
    linearizable: consistentAmong('isRegister'),
    converged: consistentAmong('merges'),
    // Runs tie for fastest if their latencies are equal after formatting.
    fastestRuns: positions(
      medians,
      (p50) => p50 !== null && shortTime(p50) === shortTime(bestP50!),
    ),
    bestP50,
  };
}
