import type {
  ClientId,
  Micros,
  OperationId,
  ReplicaId,
  Reply,
  Request,
  VersionId,
  OutcomeReason,
} from '../../model.ts';
import type { RaftEntry } from './log.ts';

/** A client's last operation and its reply, replicated for deduplication (§8, dissertation 6.3). */
export interface RaftSession {
  readonly id: OperationId;
  readonly reply: Reply;
}

/**
 * The set of voting replicas. A decision needs a majority of every group. There is normally one
 * group, and there are two during joint consensus (§6).
 */
export interface VoterConfiguration {
  /** Log index of the configuration entry. */
  readonly index: number;
  readonly groups: readonly (readonly ReplicaId[])[];
  /**
   * The sequence number of the membership request that created this configuration. It is 0 for the
   * initial configuration.
   */
  readonly order: number;
}

/** An operator's request to make `members` the voters. `order` is the request's sequence number. */
export interface MembershipRequest {
  readonly members: readonly ReplicaId[];
  readonly order: number;
}

/** The state after applying all entries up to `index` (§7, dissertation 5). */
export interface RaftSnapshot {
  readonly index: number;
  /** The entry at `index`, needed for the consistency check of the next append. */
  readonly last: RaftEntry;
  readonly configuration: VoterConfiguration;
  readonly machine: unknown;
  readonly sessions: readonly (readonly [ClientId, RaftSession])[];
  readonly epoch: number;
  /**
   * The operation id of each log entry that the snapshot replaces, or 0 for an entry without an
   * operation. These ids are used only for metrics. They are stored in chunks, which successive
   * snapshots share.
   */
  readonly operations: readonly (readonly OperationId[])[];
  /**
   * The operation ids of the entries that had no effect, because they were declined, refused or
   * skipped as outdated. They are stored in chunks, like `operations`.
   *
   * The metrics use this list to detect lost writes. After a forced takeover there are two
   * diverging logs, and a retried operation can be in both. If it succeeded in the discarded log
   * but had no effect in the surviving one, the write is lost even though the surviving log
   * contains it.
   */
  readonly rejected: RaftSnapshot['operations'] | undefined;
}

/**
 * A guarantee from the leader that the log up to `index` contains every write acknowledged before
 * `time`. The time is on the receiver's clock.
 */
export interface FreshnessMark {
  readonly time: Micros;
  readonly index: number;
}

/**
 * A Raft message. `epoch` identifies the last forced takeover that the sender knows of, and is
 * absent if there has been none.
 */
export type RaftMessage = RaftPayload & { readonly epoch?: number };

type RaftPayload =
  | {
      readonly kind: 'request-vote';
      readonly term: number;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
      /** Set for a leadership transfer: voters may then vote even though they still hear from the current leader. */
      readonly transfer?: true;
    }
  /** Tells the target of a leadership transfer to start an election. */
  | { readonly kind: 'timeout-now'; readonly term: number }
  | { readonly kind: 'request-vote-reply'; readonly term: number; readonly granted: boolean }
  | {
      readonly kind: 'pre-vote';
      /** The term that the sender would start if it won the pre-vote. Receivers do not adopt it. */
      readonly term: number;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
      /**
       * 0 for a real pre-vote. A replica that knows no leader also sends this message as a probe,
       * only to count the peers that it can reach. `round` is then the probe's number.
       */
      readonly round: number;
      readonly serves: OperationId;
    }
  | {
      readonly kind: 'pre-vote-reply';
      /**
       * If the pre-vote is granted, this is the term that the candidate proposed. Otherwise it is
       * the voter's own term.
       */
      readonly term: number;
      readonly granted: boolean;
      readonly round: number;
      readonly serves: OperationId;
    }
  | {
      readonly kind: 'append-entries';
      readonly term: number;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly RaftEntry[];
      readonly leaderCommit: number;
      /** The leader's heartbeat round, identified by the leader's clock time at the start of the round. */
      readonly round: number;
      readonly mark?: FreshnessMark;
      readonly serves: OperationId;
    }
  | {
      readonly kind: 'append-entries-reply';
      readonly term: number;
      readonly round: number;
      /** On success, the index up to which the logs match. On rejection, the rejected prevLogIndex. */
      readonly index: number;
      readonly refused: null | {
        /** The term of the follower's entry at `prevLogIndex`, or -1 if its log is too short to have one. */
        readonly conflictTerm: number;
        /** First index of the conflicting term, or one past the end of the log. */
        readonly conflictIndex: number;
      };
      /** True if this replies to an AppendEntries that carried entries; false if it replies to a heartbeat. */
      readonly copied: boolean;
      /** The sender's monotonic clock. Sent only if reads report how stale they may be (local-reads.ts). */
      readonly time?: Micros;
      readonly serves: OperationId;
    }
  | {
      /** Sent to a follower that needs compacted entries. The reply is an `append-entries-reply`. */
      readonly kind: 'install-snapshot';
      readonly term: number;
      readonly round: number;
      readonly snapshot: RaftSnapshot;
      readonly ids: readonly VersionId[];
      /** Set after a forced failover, to make the receiver discard its log and adopt this snapshot. */
      readonly invitation?: true;
      readonly serves: OperationId;
    }
  | { readonly kind: 'forward'; readonly request: Request }
  | { readonly kind: 'forward-reply'; readonly id: OperationId; readonly reply: Reply }
  /** The leader's confirmed read index, sent to a follower that serves the read itself. */
  | { readonly kind: 'read-index'; readonly id: OperationId; readonly index: number }
  /**
   * Tells the sender of a forwarded request that this replica is not the leader, and did nothing
   * with the request.
   */
  | { readonly kind: 'not-leader'; readonly id: OperationId };

/**
 * A record in a Raft replica's journal. As §5.1 requires, currentTerm, votedFor and the log are on
 * disk before any reply is sent.
 */
export type RaftJournalRecord =
  | { readonly kind: 'vote'; readonly term: number; readonly votedFor: ReplicaId | null }
  | { readonly kind: 'entries'; readonly from: number; readonly entries: readonly RaftEntry[] }
  | { readonly kind: 'truncated'; readonly from: number }
  | {
      /** A journal record of the replica's whole persistent state, which replaces all earlier records. */
      readonly kind: 'snapshot';
      readonly term: number;
      readonly votedFor: ReplicaId | null;
      readonly snapshot: RaftSnapshot;
      /** Index of the first retained entry; at most `snapshot.index`. */
      readonly first: number;
      readonly entries: readonly RaftEntry[];
    };

/**
 * The names of Raft's timers.
 * - `election` fires when a follower has not heard from a leader, or a leader has not heard from a
 *   majority.
 * - `gather` fires when requests must stop waiting for a leader.
 * - `call` fires when a call to another service is due for a retry.
 * - `request` fires when a queued request expires.
 * - `ship` fires when entries are due to be sent to a learner.
 */
export type RaftTimer = 'election' | 'heartbeat' | 'gather' | 'call' | 'batch' | 'request' | 'ship';

export type RaftNote =
  | { readonly kind: 'became-pre-candidate'; readonly term: number }
  | { readonly kind: 'became-candidate'; readonly term: number }
  | {
      readonly kind: 'became-leader';
      readonly term: number;
      readonly votes: number;
      /** The total number of voters. It is omitted if every replica is a voter. */
      readonly of?: number;
      /** Set if the replica became leader through a forced takeover, without an election. */
      readonly promoted?: true;
    }
  | {
      readonly kind: 'stepped-down';
      readonly term: number;
      readonly why: 'higher-term' | 'lost-majority' | 'removed' | 'transfer' | 'takeover';
    }
  | { readonly kind: 'lost-leader'; readonly leader: ReplicaId; readonly term: number }
  | { readonly kind: 'granted-vote'; readonly term: number; readonly to: ReplicaId }
  | {
      readonly kind: 'refused-vote';
      readonly term: number;
      readonly to: ReplicaId;
      readonly why: 'old-term' | 'already-voted' | 'log-behind' | 'hears-leader';
    }
  | { readonly kind: 'appended'; readonly index: number; readonly id: OperationId }
  /** A configuration entry was appended. `joint` is true for the joint consensus of old and new members. */
  | {
      readonly kind: 'changed-members';
      readonly index: number;
      readonly members: readonly ReplicaId[];
      readonly joint: boolean;
    }
  | { readonly kind: 'transfer'; readonly step: 'began' | 'aborted'; readonly to: ReplicaId }
  /** This replica forced a takeover: it committed its own log up to `index` and made `members` the voters. */
  | { readonly kind: 'took-over'; readonly index: number; readonly members: readonly ReplicaId[] }
  /** After another replica's forced takeover, this replica rejoined the cluster by installing a snapshot. */
  | { readonly kind: 'rejoined'; readonly from: ReplicaId; readonly index: number }
  | { readonly kind: 'committed'; readonly index: number }
  | {
      readonly kind: 'refused-entries';
      readonly why: 'old-term' | 'gap' | 'conflict';
      readonly index: number;
    }
  | { readonly kind: 'truncated'; readonly from: number; readonly to: number }
  | { readonly kind: 'compacted'; readonly index: number }
  | { readonly kind: 'sent-snapshot'; readonly to: ReplicaId; readonly index: number }
  | { readonly kind: 'installed-snapshot'; readonly index: number }
  | { readonly kind: 'read-index'; readonly id: OperationId; readonly index: number }
  /** The leader served a read under its lease, without a heartbeat round. */
  | { readonly kind: 'leased-read'; readonly id: OperationId; readonly index: number }
  /** A follower served a read from its own state. */
  | { readonly kind: 'follower-read'; readonly id: OperationId; readonly index: number }
  /** A replica served a read from local state without coordination, so it may be stale. */
  | { readonly kind: 'local-read'; readonly id: OperationId; readonly index: number }
  | { readonly kind: 'forwarded'; readonly id: OperationId; readonly to: ReplicaId }
  | {
      readonly kind: 'gathering';
      readonly have: number;
      readonly of: number;
      readonly need: number;
    }
  | { readonly kind: 'refused'; readonly id: OperationId; readonly why: OutcomeReason }
  | { readonly kind: 'duplicate-answered'; readonly id: OperationId };

/** Common fields of events about a call to another service. `id` is the client operation behind the call. */
interface AboutCall {
  readonly id: OperationId;
  readonly call: OperationId;
  readonly callee: string;
  readonly act: string;
}

/** An event that a leader reports about a call to another service. */
export type CallNote =
  | (AboutCall & { readonly kind: 'called'; readonly again: boolean })
  | (AboutCall & { readonly kind: 'call-returned'; readonly answer: 'yes' | 'no' | 'silent' })
  | {
      readonly kind: 'breaker';
      readonly callee: string;
      readonly state: 'closed' | 'open' | 'half-open';
    };

/** A heartbeat round's id: the leader's clock time when the round began. */
export type HeartbeatRound = Micros;
