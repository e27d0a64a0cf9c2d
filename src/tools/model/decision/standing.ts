/**
 * Assesses one consistency level from its simulated results. The assessment says which requirements
 * the level meets and whether it is ruled out, and gives its downtime, capacity and latency.
 */
import { sum } from 'd3-array';
import { SECOND } from '../../../engine/model.ts';
import type { Requirement } from '../requirement.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import type { SurvivalTable } from '../survival/table.ts';
import { MIN_SERVED_SHARE, isUserSupplied, serviceMicrosOf, totalRateOf } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import type { Estimate } from './estimate.ts';
import type { CellSummary, GridPlan } from './grid.ts';
import {
  isConfirmedByOneReplica,
  isConflictFree,
  sitesThatConfirmAlone,
  usesPaxos,
} from './placement.ts';
import { yearlyHoursByColumn, yearlyDowntimeOf, unansweredSharesOf } from './year.ts';

export interface LevelAssessment {
  readonly level: DecisionLevel;
  readonly survival: SurvivalTable;
  /**
   * True if the traffic exceeds the capacity of the default machine. That capacity is only an
   * assumption, which the user did not confirm, so exceeding it does not rule the level out.
   */
  readonly exceedsAssumedCeiling: boolean;
  /**
   * The requirements and their status. The level is eligible only if it misses none. `durability`
   * requires a copy of each write in a second data centre. Mergeable data is meant to be written
   * locally, so it has `replication` instead, which requires only a copy on a second replica.
   */
  readonly requirements: readonly Requirement<
    'conflicts' | 'deadline' | 'capacity' | 'durability' | 'replication'
  >[];
  /** The reason for the first missed requirement, or null if the level is eligible. */
  readonly ruledOutBecause:
    | 'breaks'
    | 'not-guaranteed'
    | 'site-loss'
    | 'one-replica'
    | LevelAssessment['shortfall'];
  /**
   * Why the level cannot serve the traffic even when nothing fails. Safety plays no part in this.
   * `too-slow` means that in some city, over half of the reads or over half of the writes miss the
   * deadline. `hot-keys` means that a key gets requests faster than Paxos completes them.
   */
  readonly shortfall: 'too-slow' | 'hot-keys' | 'over-capacity' | null;
  /**
   * The number of runs simulated with this consistency level. `lostWrites` and `doubledWrites` are totals over them.
   */
  readonly runs: number;
  readonly lostWrites: number;
  readonly doubledWrites: number;
  /** The data centres whose loss can lose confirmed writes. */
  readonly sitesWithUnreplicatedWrites: readonly number[];
  /**
   * True if a write can be confirmed by one replica, so that a single failed disk can lose it. No
   * run tests this, so it is derived from the quorum's size.
   */
  readonly isConfirmedByOne: boolean;
  /**
   * The request rate at which the busiest machine is saturated, given the user's distribution of
   * traffic over cities.
   */
  readonly maxRequestsPerSecond: number;
  /**
   * For each city, the hours a year in which its requests go unanswered, or null if it has no
   * clients.
   */
  readonly downHoursByCity: readonly (number | null)[];
  /** The hours a year in which the worst city's requests go unanswered. */
  readonly downHours: Estimate;
  /** The p99 write latency of the slowest data centre when there is no failure. */
  readonly writeP99: number;
}

/**
 * Returns the request rate at which the busiest machine is saturated. Each city's messages are
 * weighted by its real rate, because the simulated sample overrepresents quiet cities.
 */
function capacityOf(decision: DecisionInput, { sites }: CellSummary): number {
  const messagesASecond = sites[0]!.messagesPerRequest.map((_, replica) =>
    sum(
      sites,
      ({ messagesPerRequest }, i) => messagesPerRequest[replica]! * decision.sites[i]!.rate,
    ),
  );
  return (
    (totalRateOf(decision) * SECOND) / (Math.max(...messagesASecond) * serviceMicrosOf(decision))
  );
}

/**
 * Returns true if a key in the real system gets requests faster than Paxos can complete them, given
 * that Paxos serves one request per key at a time. This calculation is used only if the real keys
 * are too busy to simulate.
 */
function hasHotKeys(
  { requestsPerSecond, keyCount, keyRateRatio }: GridPlan,
  { sites }: CellSummary,
): boolean {
  const quickestMs = Math.min(...sites.map(({ readMs }) => readMs.p50 ?? Infinity));
  return keyRateRatio > 1 && ((keyRateRatio * requestsPerSecond) / keyCount) * quickestMs > 1000;
}

function shortfallOf(
  plan: GridPlan,
  level: DecisionLevel,
  calm: CellSummary,
): LevelAssessment['shortfall'] {
  if (calm.availability < MIN_SERVED_SHARE) return 'too-slow';
  if (usesPaxos(level) && hasHotKeys(plan, calm)) return 'hot-keys';
  return capacityOf(plan.decision, calm) <= totalRateOf(plan.decision) ? 'over-capacity' : null;
}

type Reason = LevelAssessment['ruledOutBecause'];

/**
 * Converts a reason for each requirement into its status. A reason of null means that the
 * requirement is met, and undefined that it was not tested.
 */
function judged(
  reasons: readonly (readonly [
    LevelAssessment['requirements'][number]['id'],
    Reason | undefined,
  ])[],
): Pick<LevelAssessment, 'requirements' | 'ruledOutBecause'> {
  return {
    requirements: reasons.map(([id, reason]) => ({
      id,
      status: reason ? 'missed' : reason === null ? 'met' : 'not-tested',
    })),
    ruledOutBecause: reasons.find(([, reason]) => reason)?.[1] ?? null,
  };
}

export function assessLevel(
  plan: GridPlan,
  level: DecisionLevel,
  row: readonly CellSummary[],
  survival: SurvivalTable,
): LevelAssessment {
  const { decision } = plan;
  const calm = row[0]!;
  const lostWrites = sum(row, (cell) => cell.lostWrites);
  const doubledWrites = sum(row, (cell) => cell.doubledWrites);
  const conflicts = lostWrites - sum(row, (cell) => cell.destroyedWrites) + doubledWrites;
  const found = shortfallOf(plan, level, calm);
  const exceedsAssumedCeiling = found === 'over-capacity' && !isUserSupplied(decision, 'machine');
  const shortfall = exceedsAssumedCeiling ? null : found;
  const { sites: hubs } = plan.rows[0]!.run.scenario as Scenario;
  const seenToLose = survival
    .flatMap(({ outcomes }) => outcomes.filter(({ destroyedWrites }) => destroyedWrites > 0))
    .map(({ failure }) => hubs.findIndex(({ id }) => id === failure.sites[0]));
  const { cities, worst } = yearlyDowntimeOf(unansweredSharesOf(row), yearlyHoursByColumn(plan));
  const soleHolders = [...new Set([...sitesThatConfirmAlone(decision, level), ...seenToLose])];
  const unguaranteed = isConflictFree(decision, level) ? null : 'not-guaranteed';
  const isConfirmedByOne = isConfirmedByOneReplica(decision, level);
  const isSlow = shortfall === 'too-slow';
  return {
    level,
    survival,
    exceedsAssumedCeiling,
    ...judged([
      ['conflicts', conflicts > 0 ? 'breaks' : unguaranteed],
      ['deadline', isSlow ? shortfall : null],
      // Leave capacity untested if the level is too slow, because unfinished requests give no
      // meaningful count of messages per request.
      ['capacity', isSlow || exceedsAssumedCeiling ? undefined : shortfall],
      decision.data === 'merges'
        ? ['replication', isConfirmedByOne ? 'one-replica' : null]
        : ['durability', soleHolders.length > 0 ? 'site-loss' : null],
    ]),
    shortfall,
    runs: sum(row, (cell) => cell.runs),
    lostWrites,
    doubledWrites,
    sitesWithUnreplicatedWrites: soleHolders,
    isConfirmedByOne,
    maxRequestsPerSecond: capacityOf(decision, calm),
    downHoursByCity: cities.map(({ value }, i) => (decision.sites[i]!.rate > 0 ? value : null)),
    downHours: worst,
    writeP99: calm.writeP99,
  };
}
