/**
 * The types of a run's metrics. The metrics are derived from the history of operations, except
 * where a comment says that they are read from replica state.
 */
import type { SessionViolation, Verdict, Violation } from '../checker/verdict.ts';
import type { OperationRecord } from '../history/history.ts';
import type { HostPair } from '../kernel/pairs.ts';
import type { Slot } from '../kernel/ports.ts';
import type { Key, Micros, OperationId, ReplicaId, VersionId } from '../model.ts';
import type { CrdtMeasures } from './crdt-consistency.ts';
import type { SplitBrainDurations } from './split-brain.ts';

export type ViolationCauseKind =
  | 'cut'
  | 'lag'
  | 'skew'
  | 'loss'
  | 'crash'
  | 'overload'
  | 'lost-hint'
  | 'rollback'
  | 'bug';
/**
 * The cause of a consistency violation, with the details that are needed to explain it. Most fields
 * describe what happened to the "missed version", the write that an operation should have seen.
 */
export interface ViolationCause {
  readonly kind: ViolationCauseKind;
  /**
   * The index of the cut fibre (a network connection between two sites) that dropped the message.
   * It is set if the cause is `cut` and a message was lost.
   */
  readonly fibre?: number;
  /**
   * The indices of the fibres (network connections) that were cut at the time. Set if the cause is
   * `cut` but no specific message was lost.
   */
  readonly cut?: readonly number[];
  /** A replica that held the missed version but was cut off by a partition. */
  readonly holder?: ReplicaId;
  /** For the cause `lag`: how late the missed version arrived. */
  readonly lag?: Micros;
  /**
   * Set if the cause is `cut` and the message was stopped by a `block` fault, which drops traffic
   * in one direction between two hosts. It holds the indices of the sending and the receiving host.
   */
  readonly pair?: HostPair;
  /**
   * Set for the cause `lag` if the message had arrived but was not delivered yet. Either a fault
   * held the message back, or the receiving host was paused.
   */
  readonly waited?: 'held' | 'paused';
  /**
   * Set if a deposed Raft leader served the read because its lease still seemed valid. The cause is
   * then `skew`.
   */
  readonly lease?: true;
  /**
   * `flight` is the id of the message that was dropped or late, if there is one. `sender` is the
   * replica that sent it.
   */
  readonly flight?: number;
  readonly sender?: ReplicaId;
  /**
   * The version that an operation should have seen but missed. `reader` is that operation, and `replica` is the replica
   * that served it.
   */
  readonly missed?: VersionId;
  readonly reader?: OperationId;
  readonly replica?: ReplicaId;
  /**
   * The time to show when explaining the violation. It is the time at which the message that
   * carried the missed write was dropped. If no message was dropped, it is a time during the read,
   * usually the time of its reply.
   */
  readonly at?: Micros;
}
export interface FoundViolation extends Violation {
  readonly cause: ViolationCause;
  /** Set if the violation depends on operations from before a consistency mode switch. */
  readonly inherited?: true;
}

export interface LostWrite {
  readonly version: VersionId;
  readonly key: Key;
  readonly data: number | null;
  readonly replacedBy: VersionId;
  readonly at: Micros;
  readonly cause: 'concurrent-lww' | 'skew' | 'mode-switch' | 'crash' | 'rollback';
}

/**
 * A summary of the updates that are missing from an answer, although they were confirmed before its
 * request began.
 */
export interface MissingWritesSummary {
  /**
   * The number of missing updates that were not known to be lost when the request completed. These
   * are called the surviving updates.
   */
  readonly surviving: number;
  /**
   * The surviving update that was confirmed first. If there is no surviving update, it is the first
   * of all missing updates.
   */
  readonly oldest: OperationRecord;
  /**
   * The update to show to the user. A surviving update is preferred, then an update that the user
   * made, and then the latest update.
   */
  readonly example: OperationRecord;
  /**
   * The amount that all missing updates together would add to the balance. It is null unless each
   * of them is a payment or a deposit.
   */
  readonly balanceChange: number | null;
}

export interface Availability {
  readonly answered: number;
  /** The number of operations that have finished or passed their deadline. */
  readonly closed: number;
}

/** A period of the run during which reachability between sites does not change. */
export interface ReachabilityPeriod {
  readonly since: Micros;
  readonly until: Micros | null;
  /** The indices of the fibres (network connections) that were cut when the period began. */
  readonly cut: readonly number[];
  /**
   * Availability on each side of the partition, counting the requests that began and ended in this period. A side's
   * `id` is the lowest index among its sites.
   */
  readonly sides: readonly (Availability & { readonly id: number })[];
  readonly byPlace: readonly Availability[];
}

/**
 * The flag bits that are stored for each operation. `total`, `sticky` and `majority` mean that the
 * operation counts towards that availability metric. `stale` marks a stale read, and `session`
 * marks a violation of a session guarantee.
 */
export const OPERATION_FLAG = { total: 1, sticky: 2, majority: 4, stale: 8, session: 16 } as const;

/** Cumulative message counts and replica divergence at one moment. */
export interface MeterSample {
  readonly at: Micros;
  /** The number of messages sent. Of these, `serving` were for client operations and `lost` were dropped. */
  readonly sent: number;
  readonly serving: number;
  readonly lost: number;
  /** `behind` counts the running replicas with outdated data. `keys` counts the keys on which replicas disagree. */
  readonly behind: number;
  readonly keys: number;
  /**
   * For each service, the number of live replicas that lack the newest version. It is set only if
   * there are several services.
   */
  readonly behindByService?: Readonly<Record<string, number>>;
}

export interface MeterSamples {
  /**
   * The interval between samples, in microseconds. It doubles whenever there are too many samples.
   */
  readonly every: Micros;
  readonly list: readonly MeterSample[];
}

/** Latency quantiles (exact, nearest-rank) of successful operations. Latency includes the time spent on retries. */
export interface LatencySummary {
  readonly count: number;
  readonly p50: Micros | null;
  readonly p90: Micros | null;
  readonly p99: Micros | null;
  readonly max: Micros | null;
}

export interface TrafficCounts {
  /** All messages sent, including those between clients and replicas. */
  readonly sent: number;
  /** The number of messages sent for client operations. Excludes heartbeats, votes and background repair. */
  readonly serving: number;
  /** The number of operations that ended as `ok` or `declined`. */
  readonly answered: number;
}

/**
 * A successful read that missed `k` acknowledged writes. The oldest missed write was acknowledged
 * `t` µs before the read began.
 */
export interface StaleRead {
  readonly read: OperationId;
  readonly k: number;
  readonly t: Micros;
}
export interface StaleReadSummary {
  readonly reads: number;
  readonly worstK: number;
  readonly worstT: Micros;
  /** Up to 50 of the latest stale reads, newest last. */
  readonly latest: readonly StaleRead[];
}

/** How much the replicas differ right now. Read from replica state, not from the history. */
export interface ReplicaDivergence {
  /**
   * The number of live replicas that lack the newest version of a key for which they are
   * responsible.
   */
  readonly replicas: number;
  /** The number of keys whose live replicas disagree. */
  readonly keys: number;
  /** The first 16 divergent keys, each with the replicas that are behind. */
  readonly differing: readonly {
    readonly service: string;
    readonly key: Key;
    readonly slots: readonly Slot[];
  }[];
}

/** The number of hinted writes that replica `holder` is storing for the unreachable replica `owner`. */
export interface PendingHints {
  readonly holder: Slot;
  readonly owner: Slot;
  readonly count: number;
}

export interface Measures extends Partial<CrdtMeasures> {
  readonly operations: {
    invoked: number;
    ok: number;
    declined: number;
    failed: number;
    unknown: number;
  };
  /** Availability over the whole run, by the client's site index. */
  readonly byPlace: readonly Availability[];
  /**
   * The run so far, split into periods in which the same sites can reach each other. The last item
   * is the current period.
   */
  readonly periods: readonly ReachabilityPeriod[];
  /**
   * Availability under three definitions:
   * - `total` counts the requests that reached a live replica.
   * - `sticky` also requires that the client's own replica was live.
   * - `majority` also requires that the receiving replica was connected to a majority.
   */
  readonly formal: Readonly<Record<'total' | 'sticky' | 'majority', Availability>>;
  readonly verdict: Verdict;
  readonly violations: readonly FoundViolation[];
  /**
   * The linearizability verdict under the current protocol. If the protocol was switched, only the
   * operations that began after the last switch count.
   */
  readonly underRule: Verdict;
  /**
   * The linearizability result for the current epoch. An epoch begins when the run starts, the mode switches, or the
   * replicas converge after a heal.
   */
  readonly epoch: {
    readonly since: Micros;
    readonly switched: boolean;
    readonly verdict: Verdict;
    readonly violations: number;
  };
  readonly staleReads: number;
  readonly stale: StaleReadSummary;
  readonly latency: { readonly read: LatencySummary; readonly write: LatencySummary };
  readonly traffic: TrafficCounts;
  /**
   * The violations of session guarantees by all clients: their number, and the latest 20 of them.
   */
  readonly sessions: { readonly violations: number; readonly latest: readonly SessionViolation[] };
  readonly divergence: ReplicaDivergence;
  readonly hints: readonly PendingHints[];
  /**
   * The number of successful reads in the last 10 simulated seconds, and how many of them were
   * fresh.
   */
  readonly freshness: { readonly fresh: number; readonly reads: number };
  readonly lostWrites: readonly LostWrite[];
  /**
   * The time spent in split brain (several primaries at once). It is absent until a replica has
   * forced a takeover.
   */
  readonly splitBrains?: SplitBrainDurations;
  readonly marks: Uint8Array;
  readonly samples: MeterSamples;
  /** True if all live replicas currently hold the same version of every key. */
  readonly agree: boolean;
  readonly convergedAt: Micros | null;
  /**
   * The time at which the lagging replicas stopped making progress. It is null if no replica lags,
   * or if a fault separates the replicas.
   */
  readonly stuckSince: Micros | null;
  /**
   * The number of acknowledged CRDT updates that no running replica has. It is set only when a
   * subset of keys is measured.
   */
  readonly lost?: number;
}
