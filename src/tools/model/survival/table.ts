/** The table of what a layout survives: one row for each family of failures, and the goals that it is judged by. */
import type { Micros } from '../../../engine/model.ts';
import { overallStatusOf } from '../requirement.ts';
import type { RequirementStatus } from '../requirement.ts';
import type { Run } from '../../../engine/scenario/types.ts';

export const FAILURE_FAMILIES = ['machine', 'site', 'link', 'site-and-machine', 'restart'] as const;
export type FailureFamily = (typeof FAILURE_FAMILIES)[number];

export const DEFAULT_GOAL = 'machine' as FailureFamily;

export interface Failure {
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
  /** The sites that it hits. For a single machine, that machine's site. */
  readonly sites: readonly string[];
  readonly machine?: string;
  /** Set if only this cable is cut, so that messages may take a detour. */
  readonly fibre?: string;
}

export interface FailureOutcome {
  readonly failure: Failure;
  /**
   * `minority`: only a separated minority stops, while a quorum elsewhere writes. `stalls`: a quorum is within reach,
   * but writes are not confirmed in time. After a restart of all, or if writes fail only after the repair, it describes that time.
   */
  readonly writing: 'continues' | 'minority' | 'stalls' | 'stops';
  /** Of the sites with clients that are neither lost nor cut off. */
  readonly stoppedSites: readonly string[];
  readonly writingSites: readonly string[];
  /** The share that `stoppedSites` have of the traffic outside the failed site. Null if the rates are not known. */
  readonly stoppedShare: number | null;
  /** The sites that stop under some of the leaders that were tried, but not under all. */
  readonly stoppedUnderSomeLeaders: readonly string[];
  /** Until the last of `writingSites` wrote steadily again; 0 if no write failed. */
  readonly resumesAfter: Micros;
  /** False if some site still could not write after the repair. Null if the failure is never repaired. */
  readonly recovers: boolean | null;
  readonly lostWrites: number;
  /** Those of them that only the lost site had. */
  readonly destroyedWrites: number;
  /** True if the lost site has a majority of a log's voters, so that a leader there confirms writes alone. */
  readonly holdsMajority: boolean;
  /** How long a confirmed write stays in the lost site alone. Infinity if it never leaves; 0 if none was destroyed. */
  readonly lossWindow: Micros;
  /** The quorum that a refusal named. */
  readonly quorum: { readonly need: number; readonly of: number } | null;
  /** The site from which a probe wrote because the failed site had all the clients. */
  readonly standIn: string | null;
  /** Set if writing went on only because a client turned to another machine of its site, or to another site. */
  readonly failover: 'machine' | 'site' | null;
  /** Set if the outcome is this bad when this site leads, but not under every leader. */
  readonly leader: string | null;
  /** Its run, and when the failure begins. */
  readonly replay: { readonly run: Run; readonly at: Micros };
}

export interface SurvivalRow {
  readonly family: FailureFamily;
  /** The failures that the layout has. `outcomes` is shorter if they were sampled, and empty if no probe could write. */
  readonly total: number;
  /** The worst first. */
  readonly outcomes: readonly FailureOutcome[];
  /** False if the probes left out some service or kind of data. */
  readonly coversAllData: boolean;
  /** The longest of each kind; 0 if the system has none. */
  readonly timeouts: Readonly<Record<'client' | 'election' | 'detector', Micros>>;
  /** How long the slowest probe's write took with no failure. */
  readonly writeLatency: Micros | null;
  /** Each site's write with no failure, under each leader that was tried. Infinity if it misses the deadline. */
  readonly writesByLeader: readonly {
    readonly leader: string;
    readonly site: string;
    readonly latency: Micros;
  }[];
  /** Set if a longer deadline keeps writes going: how long the slowest then takes. */
  readonly lateWrite?: Micros;
  /** Each service's write level, or its protocol if that has no levels. */
  readonly levels: readonly string[];
  readonly clientSites: readonly string[];
  readonly layout: readonly (readonly [site: string, machines: number])[];
}

export type SurvivalTable = readonly SurvivalRow[];

/** What to measure. A failure lasts at least `shortest`, and up to `longest` while some site is not writing. */
export interface SurvivalSubject {
  /** Its family is never sampled. */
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

export const survivalTasks = ({ goal, ...subject }: SurvivalSubject) =>
  FAILURE_FAMILIES.map((family) => ({ ...subject, family, ...(family === goal && { goal }) }));

/** A minority of the replicas may refuse, unless its sites have most of the traffic. */
export const stopsWrites = ({ writing, stoppedShare }: FailureOutcome): boolean =>
  writing === 'minority' ? (stoppedShare ?? 0) > 0.5 : writing !== 'continues';

/** True if the row stops writes, but each of its failures does so only under some leaders. */
export const restsOnLeader = (row: SurvivalRow | undefined): boolean => {
  const missed = row?.outcomes.filter(stopsWrites) ?? [];
  return missed.length > 0 && missed.every(({ leader }) => leader);
};

export const losesWrites = ({ lostWrites, lossWindow }: FailureOutcome): boolean =>
  lostWrites + lossWindow > 0;

/** One miss decides a row, but only all of its failures can pass it. */
export function survivalStatusOf(
  row: SurvivalRow | undefined,
  isMiss = (one: FailureOutcome): boolean => stopsWrites(one) || losesWrites(one),
): RequirementStatus {
  if (row?.outcomes.some(isMiss)) return 'missed';
  const isWhole = row?.coversAllData && row.total > 0 && row.outcomes.length === row.total;
  return isWhole ? 'met' : 'not-tested';
}

export const familyStatusOf = (table: SurvivalTable, family: FailureFamily): RequirementStatus =>
  survivalStatusOf(table.find((row) => row.family === family));

/** A goal includes the smaller failures that it is made of. */
export const familiesOfGoal = (goal: FailureFamily): FailureFamily[] =>
  FAILURE_FAMILIES.filter(
    (family) =>
      family === 'machine' || family === goal || (family === 'site' && goal === 'site-and-machine'),
  );

export const goalStatusOf = (table: SurvivalTable, goal = DEFAULT_GOAL): RequirementStatus =>
  overallStatusOf(familiesOfGoal(goal).map((one) => ({ status: familyStatusOf(table, one) })));

/** The missed row that matters most: one of the goal, under every leader if possible, or else of a single failure. */
export const firstMissOf = (table: SurvivalTable, goal = DEFAULT_GOAL): SurvivalRow | undefined =>
  [
    ...familiesOfGoal(goal).filter(
      (one) => !restsOnLeader(table.find((row) => row.family === one)),
    ),
    ...familiesOfGoal(goal),
    'restart',
    'site',
    'link',
  ]
    .map((family) => table.find((row) => row.family === family))
    .find((row) => survivalStatusOf(row) === 'missed');

/** Counts the table's passes: in each row, one for writing and one for losing nothing. */
export const passCountOf = (table: SurvivalTable): number =>
  table
    .flatMap((row) => [survivalStatusOf(row, stopsWrites), survivalStatusOf(row, losesWrites)])
    .filter((status) => status === 'met').length;

/** The families that `table` survives and `other` does not. */
export const gainsOver = (table: SurvivalTable, other: SurvivalTable): FailureFamily[] =>
  FAILURE_FAMILIES.filter(
    (family) => familyStatusOf(table, family) === 'met' && familyStatusOf(other, family) !== 'met',
  );
