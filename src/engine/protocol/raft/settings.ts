import { SECOND } from '../../model.ts';
import { raftTiming } from './timing.ts';
import type { Micros, ReplicaId } from '../../model.ts';
import type { BreakerSettings } from './breakers.ts';
import type { LedgerBug, RaftBug } from './bugs.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';

export interface RaftSettings extends RaftScenarioSettings {
  /**
   * The ids of the initial voters, resolved from the host names in the scenario. By default, all
   * replicas vote.
   */
  voters?: readonly ReplicaId[];
}

type Reads = NonNullable<RaftSettings['reads']>;
type Membership = NonNullable<RaftSettings['membership']>;

/** A replica's state at its first start, for reproducing published experiments. */
export interface RaftInitialState {
  readonly term: number;
  readonly votedFor?: ReplicaId;
  /**
   * The terms of the log's entries from index 1 on. They must not decrease, and none may be higher
   * than `term`.
   */
  readonly log: readonly number[];
  /** Time already elapsed on the election timer at the replica's first start, so it times out that much sooner. */
  readonly elapsed: Micros;
  /** A fixed election timeout for this replica, which replaces the random choice. */
  readonly timeout?: Micros;
}

export interface RaftConfig {
  /** All replicas of the service, including non-voters. */
  readonly members: readonly ReplicaId[];
  /** The initial voters, written to log entry 0. Later membership changes in the log override them. */
  readonly voters: readonly ReplicaId[];
  readonly membership: Membership;
  readonly electionTimeoutMin: Micros;
  readonly electionTimeoutMax: Micros;
  readonly heartbeat: Micros;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly leaderSearchTimeout: Micros;
  readonly stickyLeader: boolean;
  readonly diskStallsLeader: boolean;
  /**
   * How long a request waits for a leader. If 0, it waits only while the replica probes its peers, which takes at most
   * `leaderSearchTimeout`.
   */
  readonly requestTimeout: Micros;
  readonly snapshotAfter: number;
  readonly maxEntries: number;
  readonly reads: Reads;
  /**
   * The duration of the leader's lease. It is counted from the start of a heartbeat round that a
   * majority acknowledged. 0 disables leases.
   */
  readonly lease: Micros;
  readonly past?: RaftInitialState;
  /**
   * How often the leader sends log entries to each replica, indexed by replica id. The interval
   * applies only while that replica is a learner. An interval of 0 means without delay.
   */
  readonly shipEvery?: readonly Micros[];
  readonly breaker?: BreakerSettings;
  readonly bug?: RaftBug | LedgerBug;
}

/** Default number of applied entries before a snapshot, as in etcd up to v3.5. */
const SNAPSHOT_AFTER = 100_000;

/** The default bound on clock drift, in µs per second. This is 1%, a hundred times the drift of a quartz clock. */
export const DEFAULT_CLOCK_DRIFT_PPM = 10_000;

/**
 * Returns the lease duration, which is the minimum election timeout shortened for worst-case clock
 * drift (dissertation 6.4.1). Returns 0 if leases are off.
 */
function leaseOf(
  { reads, bug, driftBound = DEFAULT_CLOCK_DRIFT_PPM }: RaftSettings,
  timeout: Micros,
): Micros {
  if (reads !== 'lease') return 0;
  if (bug === 'lease-with-drifting-clock') return timeout;
  return Math.floor((timeout * (SECOND - driftBound)) / (SECOND + driftBound));
}

export function raftConfig(members: readonly ReplicaId[], settings: RaftSettings = {}): RaftConfig {
  const { electionTimeoutMin, electionTimeoutMax, heartbeat } = raftTiming(settings);
  return {
    members,
    voters: settings.voters ?? members,
    membership: settings.membership ?? 'joint',
    electionTimeoutMin,
    electionTimeoutMax,
    heartbeat,
    preVote: settings.preVote ?? true,
    checkQuorum: settings.checkQuorum ?? true,
    leaderSearchTimeout: settings.leaderSearchTimeout ?? 100_000,
    stickyLeader: settings.stickyLeader ?? false,
    diskStallsLeader: settings.diskStallsLeader ?? false,
    requestTimeout: settings.requestTimeout ?? 0,
    snapshotAfter: settings.snapshotAfter ?? SNAPSHOT_AFTER,
    maxEntries: settings.maxEntries ?? 64,
    reads: settings.reads ?? 'read-index',
    lease: leaseOf(settings, electionTimeoutMin),
    ...(settings.breaker && { breaker: settings.breaker }),
    ...(settings.bug && { bug: settings.bug }),
  };
}
