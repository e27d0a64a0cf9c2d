import { SECOND } from '../../model.ts';
import { raftTiming } from './timing.ts';
import type { Micros, ReplicaId } from '../../model.ts';
import type { BreakerSettings } from './breakers.ts';
import type { LedgerBug, RaftBug } from './bugs.ts';

/** How reads are served (dissertation 6.4, 6.4.1). `local` skips the leadership check, so it may be stale. */
type Reads = 'read-index' | 'lease' | 'follower' | 'local';

/** How voters are changed: all at once by joint consensus (§6), or one at a time (dissertation 4.1). */
type Membership = 'joint' | 'single-server';

/** A Raft service's optional settings. Times are in microseconds. */
export interface RaftSettings {
  electionTimeoutMin?: Micros;
  electionTimeoutMax?: Micros;
  heartbeat?: Micros;
  /** Enables Pre-Vote (dissertation 9.6): a replica checks that it could win before incrementing its term. */
  preVote?: boolean;
  /** If true, a leader steps down when it hears from no majority for an election timeout (dissertation 6.2). */
  checkQuorum?: boolean;
  /** How long a replica without a leader probes its peers before it replies `no-leader`. */
  leaderSearchTimeout?: Micros;
  /**
   * With `checkQuorum` also on, a replica ignores vote requests while it hears from its leader (dissertation 4.2.3).
   */
  stickyLeader?: boolean;
  /** If true, a leader sends no messages while it waits for an fsync that has outlasted a heartbeat interval. */
  diskStallsLeader?: boolean;
  /** How long a request waits for a leader before it is refused (queueing.ts). */
  requestTimeout?: Micros;
  /** Once the log holds this many applied entries, the replica compacts its older half. */
  snapshotAfter?: number;
  /** The most entries in one AppendEntries message. The rest follow after the acknowledgement. */
  maxEntries?: number;
  reads?: Reads;
  /** The clock drift that leases tolerate, in microseconds per second. */
  driftBound?: number;
  /** The initial voters. Default: all replicas. */
  voters?: readonly ReplicaId[];
  membership?: Membership;
  breaker?: BreakerSettings;
  bug?: RaftBug | LedgerBug;
}

/** A replica's state at its first start, for reproducing published experiments. */
export interface RaftInitialState {
  readonly term: number;
  /** Terms of the entries from index 1 on. Non-decreasing, and none above `term`. */
  readonly log: readonly number[];
  /** Time already elapsed on the election timer at the replica's first start, so it times out that much sooner. */
  readonly elapsed: Micros;
  /** What every draw of its election timeout yields. */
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
  /** The leader's lease, counted from a heartbeat round that a majority acknowledged. 0 disables leases. */
  readonly lease: Micros;
  readonly past?: RaftInitialState;
  /** Per replica: how often the leader sends it log entries while it is a learner. 0 means without delay. */
  readonly shipEvery?: readonly Micros[];
  readonly breaker?: BreakerSettings;
  readonly bug?: RaftBug | LedgerBug;
}

/** Default number of applied entries before a snapshot, as in etcd up to v3.5. */
const SNAPSHOT_AFTER = 100_000;

/** The default bound on clock drift, in µs per second. This is 1%, a hundred times the drift of a quartz clock. */
export const DRIFT_BOUND = 10_000;

/** The lease duration: the minimum election timeout, shortened for worst-case clock drift (dissertation 6.4.1). */
function leaseOf({ reads, bug, driftBound = DRIFT_BOUND }: RaftSettings, timeout: Micros): Micros {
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
