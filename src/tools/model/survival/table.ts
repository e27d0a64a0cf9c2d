/**
 * The types of the survival table, which shows the failures that a layout of replicas survives, and
 * the functions that judge it against a goal.
 *
 * The table has one row for each family of failures, such as the loss of any single machine. A goal
 * is the family that the user must survive. The results come from probes, which are test clients
 * that write continuously during each simulated failure.
 */
import type { Micros } from '../../../engine/model.ts';
import { overallStatusOf } from '../requirement.ts';
import type { RequirementStatus } from '../requirement.ts';
import type { Run } from '../../../engine/scenario/types.ts';

export const FAILURE_FAMILIES = ['machine', 'site', 'link', 'site-and-machine', 'restart'] as const;
/** A kind of failure that a system may have to survive, such as the loss of any one machine. */
export type FailureFamily = (typeof FAILURE_FAMILIES)[number];

export const DEFAULT_SURVIVAL_GOAL = 'machine' as FailureFamily;

export interface LayoutFailure {
  readonly kind:
    | 'crashed'
    | 'paused'
    | 'cut-off'
    | 'lost'
    | 'cut-off-and-lost'
    | 'apart'
    | 'one-way'
    | 'lost-and-crashed'
    | 'restart';
  /**
   * The sites that the failure affects. For the failure of a single machine, it is that machine's
   * site.
   */
  readonly sites: readonly string[];
  readonly machine?: string;
  /** Set if only this cable is cut, so that messages may take a detour. */
  readonly fibre?: string;
}

export interface FailureOutcome {
  readonly failure: LayoutFailure;
  /**
   * Whether writes continue during the failure. `minority` means that only an isolated minority
   * stops, while a quorum elsewhere keeps writing. `stalls` means that a quorum is reachable, but
   * writes are not confirmed in time.
   *
   * If all machines restart, or if writes start to fail only after the failure ends, the value
   * describes the time after the failure instead.
   */
  readonly writing: 'continues' | 'minority' | 'stalls' | 'stops';
  /**
   * The sites with clients that could not write. A site that is itself lost or cut off is in
   * neither this list nor `writingSites`.
   */
  readonly stoppedSites: readonly string[];
  readonly writingSites: readonly string[];
  /**
   * The traffic of `stoppedSites`, as a share of all traffic outside the failed site. It is null if
   * the request rates are not known.
   */
  readonly stoppedShare: number | null;
  /** The sites that stop under some of the leaders that were tried, but not under all. */
  readonly stoppedUnderSomeLeaders: readonly string[];
  /**
   * The time from the start of the failure until all `writingSites` were writing steadily again, or
   * 0 if no write failed.
   */
  readonly resumesAfter: Micros;
  /** False if some site still could not write after the repair. Null if the failure is never repaired. */
  readonly recovers: boolean | null;
  readonly lostWrites: number;
  /** The number of lost writes that were stored only in the destroyed site. */
  readonly destroyedWrites: number;
  /**
   * True if the lost site has a majority of a Raft service's voters, so that a leader there can
   * confirm writes alone.
   */
  readonly holdsMajority: boolean;
  /**
   * How long a confirmed write can exist only in the lost site. It is Infinity if the write is
   * never replicated elsewhere, and 0 if no write was destroyed.
   */
  readonly lossWindow: Micros;
  /** The quorum size that a refused write reported: it needed `need` out of `of` replicas. */
  readonly quorum: { readonly need: number; readonly of: number } | null;
  /**
   * The site from which a stand-in (a substitute probe) wrote, if the failed site had all the real
   * clients.
   */
  readonly standIn: string | null;
  /**
   * Set if writes continued only because a client failed over, to another machine of its site or to
   * another site.
   */
  readonly failover: 'machine' | 'site' | null;
  /**
   * The site that had the leader in this outcome. It is set only if writes stop under this leader
   * but continue under another.
   */
  readonly leader: string | null;
  /** A run that reproduces the outcome, and the time at which the failure begins. */
  readonly replay: { readonly run: Run; readonly at: Micros };
}

export interface SurvivalRow {
  readonly family: FailureFamily;
  /**
   * The number of possible failures in this family. `outcomes` is shorter if they were sampled, and
   * empty if no probe could write at all.
   */
  readonly total: number;
  /** The outcome of each simulated failure, worst first. */
  readonly outcomes: readonly FailureOutcome[];
  /** False if the probes left out some service or kind of data. */
  readonly coversAllData: boolean;
  /** The system's longest timeout of each kind, or 0 if it has none of that kind. */
  readonly timeouts: Readonly<Record<'client' | 'election' | 'detector', Micros>>;
  /** How long the slowest probe's write took with no failure. */
  readonly writeLatency: Micros | null;
  /**
   * The latency of each site's writes without a failure, under each leader that was tried. It is
   * Infinity if they miss the deadline.
   */
  readonly writesByLeader: readonly {
    readonly leader: string;
    readonly site: string;
    readonly latency: Micros;
  }[];
  /**
   * The latency of the slowest write when the row was measured again with a longer deadline. It is
   * set only if writes missed the original deadline but continue with the longer one.
   */
  readonly lateWrite?: Micros;
  /** Each service's write level, or its protocol if that has no levels. */
  readonly levels: readonly string[];
  readonly clientSites: readonly string[];
  readonly layout: readonly (readonly [site: string, machines: number])[];
}

/** Which failures a layout of replicas survives, with one row for each family of failures. */
export type SurvivalTable = readonly SurvivalRow[];

/**
 * The input from which a survival table is measured. Each failure lasts at least `timing.shortest`,
 * and up to `timing.longest` while some site cannot write.
 */
export interface SurvivalInput {
  /** The family that the user must survive. Its failures are all simulated, never sampled. */
  readonly goal?: FailureFamily | undefined;
  readonly run: Run;
  /** Each site's requests a second, if they are known. */
  readonly rates?: readonly (readonly [site: string, rate: number])[];
  readonly timing?: {
    readonly warmUp: Micros;
    readonly shortest: Micros;
    readonly longest: Micros;
  };
}

/**
 * Splits the measurement of a survival table into one background task for each family of failures.
 */
export const survivalTasksByFamily = ({ goal, ...subject }: SurvivalInput) =>
  FAILURE_FAMILIES.map((family) => ({ ...subject, family, ...(family === goal && { goal }) }));

/**
 * Returns true if the outcome counts as stopping writes. An isolated minority of replicas is
 * allowed to refuse writes, unless its sites have most of the traffic.
 */
export const stopsWrites = ({ writing, stoppedShare }: FailureOutcome): boolean =>
  writing === 'minority' ? (stoppedShare ?? 0) > 0.5 : writing !== 'continues';

/**
 * Returns true if the row has failures that stop writes, but each of them does so only with the
 * leader in certain sites.
 */
export const isOutageLeaderDependent = (row: SurvivalRow | undefined): boolean => {
  const missed = row?.outcomes.filter(stopsWrites) ?? [];
  return missed.length > 0 && missed.every(({ leader }) => leader);
};

export const losesWrites = ({ lostWrites, lossWindow }: FailureOutcome): boolean =>
  lostWrites + lossWindow > 0;

/**
 * Returns a row's status. A single failed outcome makes it `missed`, but it is `met` only if every
 * failure was simulated and passed.
 */
export function survivalStatusOf(
  row: SurvivalRow | undefined,
  isMiss = (outcome: FailureOutcome): boolean => stopsWrites(outcome) || losesWrites(outcome),
): RequirementStatus {
  if (row?.outcomes.some(isMiss)) return 'missed';
  const isWhole = row?.coversAllData && row.total > 0 && row.outcomes.length === row.total;
  return isWhole ? 'met' : 'not-tested';
}

export const familyStatusOf = (table: SurvivalTable, family: FailureFamily): RequirementStatus =>
  survivalStatusOf(table.find((row) => row.family === family));

/**
 * Returns the families that a goal requires: the goal itself, and the smaller failures that it
 * includes.
 */
export const familiesOfGoal = (goal: FailureFamily): FailureFamily[] =>
  FAILURE_FAMILIES.filter(
    (family) =>
      family === 'machine' || family === goal || (family === 'site' && goal === 'site-and-machine'),
  );

export const goalStatusOf = (
  table: SurvivalTable,
  goal = DEFAULT_SURVIVAL_GOAL,
): RequirementStatus =>
  overallStatusOf(
    familiesOfGoal(goal).map((family) => ({ status: familyStatusOf(table, family) })),
  );

/**
 * Returns the most important row whose failures the system does not survive. The rows are
 * considered in this order:
 * - The rows that the goal requires, if they fail under every leader.
 * - The other rows that the goal requires.
 * - The rows `restart`, `site` and `link`.
 */
export const mostImportantUnsurvivedRow = (
  table: SurvivalTable,
  goal = DEFAULT_SURVIVAL_GOAL,
): SurvivalRow | undefined =>
  [
    ...familiesOfGoal(goal).filter(
      (family) => !isOutageLeaderDependent(table.find((row) => row.family === family)),
    ),
    ...familiesOfGoal(goal),
    'restart',
    'site',
    'link',
  ]
    .map((family) => table.find((row) => row.family === family))
    .find((row) => survivalStatusOf(row) === 'missed');

/**
 * Counts the checks that the table passes. Each row has two: writes continue, and no write is lost.
 */
export const countPassedChecks = (table: SurvivalTable): number =>
  table
    .flatMap((row) => [survivalStatusOf(row, stopsWrites), survivalStatusOf(row, losesWrites)])
    .filter((status) => status === 'met').length;

/** Returns the families of failures that `table` survives and `other` does not. */
export const familiesSurvivedOnlyBy = (
  table: SurvivalTable,
  other: SurvivalTable,
): FailureFamily[] =>
  FAILURE_FAMILIES.filter(
    (family) => familyStatusOf(table, family) === 'met' && familyStatusOf(other, family) !== 'met',
  );
