import type { MerkleNode } from '../../causality/merkle.ts';
import type { Stamp } from '../../causality/stamp.ts';
import type { VersionVector } from '../../causality/version-vector.ts';
import type { DataKindLookup } from '../../datatypes/record.ts';
import type {
  ClientId,
  HeldVersion,
  Key,
  Micros,
  OperationId,
  StepEffects,
  ReplicaId,
  Reply,
  Request,
  Value,
  VersionId,
} from '../../model.ts';
import type { ConsistencyLevel, QuorumRequirement } from './levels.ts';
import type { DynamoNote } from './notes.ts';
import type { PaxosMessage, PaxosJournalRecord, PaxosState, PaxosTimer } from './paxos/types.ts';
import type { RecentWrites } from './dedupe.ts';
import type { Ring } from './ring.ts';

/** A percentile in Cassandra's notation, "50p" to "99.9p". */
export type Percentile = `${number}p`;

/** Which replicas to contact: all live replicas, the nearest quorum, or a random quorum. */
type Fanout = 'all' | 'quorum' | 'random-quorum';

export interface DynamoConfig {
  readonly members: readonly ReplicaId[];
  /** The datacentre of each replica, indexed by replica id. */
  readonly regions: readonly string[];
  readonly read: ConsistencyLevel;
  readonly write: ConsistencyLevel;
  /**
   * Which replicas count towards a quorum. With `strict`, only the key's owners count. With
   * `sloppy`, the first n live replicas on the ring count (Dynamo §4.6).
   */
  readonly quorum: 'strict' | 'sloppy';
  readonly readRepair: 'off' | 'async' | 'blocking';
  /** Replication factor. */
  readonly n: number;
  /**
   * The replication factor in each region, which overrides `n`. If it is null, placement ignores
   * regions.
   */
  readonly perRegion: number | null;
  readonly initial: Readonly<Record<Key, number>>;
  readonly kindOf: DataKindLookup;
  readonly hintedHandoff: boolean;
  readonly hintInterval: Micros;
  /**
   * When a replica hands off its hints (writes that it keeps for an unreachable replica). With
   * `interval`, it does so only periodically. With `return`, it also does so as soon as the other
   * replica is back.
   */
  readonly handOffAt: 'return' | 'interval';
  /**
   * No new hints are stored for a replica that has been down for longer than this. Hints already
   * stored for it are kept.
   */
  readonly hintWindow: Micros;
  /** Interval between Merkle tree comparisons with the next peer; 0 disables them. */
  readonly antiEntropyInterval: Micros;
  readonly writeTimeout: Micros;
  readonly readTimeout: Micros;
  readonly heartbeat: Micros;
  /** A replica that is silent for longer than this is suspected to be down. */
  readonly suspectAfter: Micros;
  /**
   * How writes are timestamped. With `coordinator`, a write's timestamp is later than that of any
   * version that the coordinator stores for the key. With `client`, the timestamp comes from the
   * coordinator's clock alone, and ties are broken by client id.
   */
  readonly timestampSource: 'coordinator' | 'client';
  /** If true, writes get the coordinator's clock time even when a stored timestamp is later, as in Cassandra. */
  readonly rawTimestamps: boolean;
  /**
   * If true, a restart forgets the last timestamp that the replica issued. For details of this
   * setting, `suspectByTimer` and `localUpdates`, see `DynamoScenarioSettings`.
   */
  readonly volatileTimestamps?: boolean;
  readonly suspectByTimer?: boolean;
  readonly localUpdates?: boolean;
  /**
   * The longest backoff of a Paxos proposer. For details of this setting, `contentionTimeout` and
   * `partialAccept`, see `DynamoScenarioSettings`.
   */
  readonly contentionBackoff?: Micros;
  readonly contentionTimeout?: Micros;
  readonly partialAccept?: 'retry' | 'unknown';
  readonly readFanout: Fanout;
  readonly writeFanout: Fanout;
  /** The salt for the hash that picks a random quorum. It is the same for all replicas of a run. */
  readonly salt: number;
  /** Members that coordinate requests but store no data. */
  readonly outside: readonly ReplicaId[];
  /**
   * If true, only the replicas on a key's preference list coordinate requests for that key. Any
   * other replica forwards the request to one of them.
   */
  readonly membersCoordinate: boolean;
  /**
   * How long a read waits before it asks one more replica. This is a fixed delay, or a percentile
   * of recent read latencies. 0 means that it never asks another.
   */
  readonly speculativeRetry: Micros | Percentile;
  /**
   * How long a read or write waits before it asks every replica that has not answered. 0 means that
   * it never does so.
   */
  readonly hedgeAfter: Micros;
  /**
   * When the commit log is synced to disk: before a write is acknowledged (`batch`), or later
   * (`periodic`).
   */
  readonly commitLog: 'batch' | 'periodic';
  /** If true, replies state an upper bound on their staleness. */
  readonly reportsStaleness: boolean;
  /** A replica refuses reads and updates if its data may be older than this. Infinity means no limit. */
  readonly maxAge: Micros;
  readonly bug?: DynamoBug;
}

/**
 * The bugs that can be deliberately injected into Dynamo. Tests enable them one at a time, and must
 * detect each of them.
 */
export const DYNAMO_BUGS = [
  'hints-count-towards-quorum',
  'ack-before-apply',
  'hint-dropped-before-ack',
  'lww-keeps-older',
  'quorum-of-reachable',
  'read-repair-writes-new-stamp',
  'repair-writes-older',
  'stamp-of-send-time',
  'tombstone-dropped',
  'merkle-skips-range',
  'retry-without-dedupe',
  'hint-for-wrong-copy',
  'coordinator-counts-twice',
  'first-answer-wins',
  'time-out-called-refusal',
  'repair-not-awaited',
  'debts-not-counted',
  'adds-when-merging',
  'tags-by-clock',
  'replays-positions',
  'promise-not-synced',
  'ballot-used-twice',
  'accepted-value-ignored',
] as const;
export type DynamoBug = (typeof DYNAMO_BUGS)[number];

/** One version of a key's value, with the metadata that Dynamo stores for it. */
export interface DynamoVersion extends HeldVersion {
  readonly stamp: Stamp;
  /** Version vector, used only to detect lost writes. Last-write-wins ignores it. */
  readonly vector: VersionVector;
  /** The value read by the operation that wrote this version, kept so that any replica can answer a retry. */
  readonly seen: Value | null;
}

/** A version stored for an unreachable replica (Dynamo §4.6). */
export interface Hint {
  readonly owner: ReplicaId;
  readonly version: DynamoVersion;
  /** When the hint was stored, by the storing replica's clock. */
  readonly storedAt: Micros;
}

export interface HintStore {
  /** All hints, oldest first. */
  list: Hint[];
  /**
   * For each replica that hints are meant for, maps each client to the highest id among that
   * client's hinted writes. A write with a higher id cannot be in `list` yet, so its hint can be
   * added without a search.
   */
  readonly highestHintedIds: Map<ClientId, VersionId>[];
}

/** A version that the peer `owner` is not yet known to have. */
export interface UndeliveredVersion {
  readonly owner: ReplicaId;
  readonly version: DynamoVersion;
  /** When the version was created, by this replica's monotonic clock. */
  readonly createdAt: Micros;
}

/** A heartbeat message. Each time is in the monotonic clock of the replica that measured it. */
export interface Heartbeat {
  readonly kind: 'heartbeat';
  readonly sentAt: Micros;
  /**
   * `echo` and `held` let the receiver measure the round trip. Suppose that A sends this heartbeat
   * to B. `echo` is the `sentAt` of the last heartbeat that A got from B, or null if there was
   * none. `held` is the time from that heartbeat's arrival until A sent this one. B's round trip is
   * then the time since `echo`, minus `held`.
   */
  readonly echo: Micros | null;
  readonly held: Micros;
  /** The receiver has all of the sender's writes up to this time, as measured on the receiver's monotonic clock. */
  readonly upTo?: Micros;
}

export type DynamoMessage =
  | Heartbeat
  | PaxosMessage
  /** A client request, forwarded by a replica outside the key's preference list. `pass-back` carries the reply. */
  | { readonly kind: 'pass-on'; readonly request: Request }
  | { readonly kind: 'pass-back'; readonly id: OperationId; readonly reply: Reply }
  | { readonly kind: 'read-request'; readonly operation: OperationId; readonly key: Key }
  | {
      readonly kind: 'read-reply';
      readonly operation: OperationId;
      readonly version: DynamoVersion;
      /** Upper bound on the version's staleness, if the sender knows one. */
      readonly age?: Micros;
    }
  /**
   * A copy of a write, meant for the replica `owner`. If the receiver is a different replica, it
   * stores the copy as a hint for `owner`.
   */
  | { readonly kind: 'copy'; readonly owner: ReplicaId; readonly version: DynamoVersion }
  | { readonly kind: 'copy-ack'; readonly operation: OperationId }
  /** A read repair. `operation` is the read that waits for the acknowledgement, or 0 if none does. */
  | {
      readonly kind: 'read-repair';
      readonly operation: OperationId;
      readonly version: DynamoVersion;
    }
  | { readonly kind: 'read-repair-ack'; readonly operation: OperationId }
  | { readonly kind: 'handoff'; readonly versions: readonly DynamoVersion[] }
  | { readonly kind: 'handoff-ack'; readonly ids: readonly number[] }
  | { readonly kind: 'merkle'; readonly depth: number; readonly nodes: readonly MerkleNode[] }
  /**
   * The sender's versions of the keys in these Merkle leaves. If `answer` is set, the receiver sends back any newer
   * versions.
   */
  | {
      readonly kind: 'merkle-versions';
      readonly leaves: readonly number[];
      readonly versions: readonly DynamoVersion[];
      readonly answer: boolean;
    };

export type DynamoJournalRecord =
  | PaxosJournalRecord
  | { readonly kind: 'applied'; readonly version: DynamoVersion }
  | { readonly kind: 'hint-stored'; readonly hint: Hint }
  | {
      readonly kind: 'hints-removed';
      readonly owner: ReplicaId;
      readonly ids: readonly number[];
    };

/**
 * The name of the timer that fires when nothing has arrived from the peer with this id for too
 * long.
 */
export type SuspectTimer = `suspect:${ReplicaId}`;

export type DynamoTimer =
  | PaxosTimer
  | 'heartbeat'
  | 'hints'
  | 'anti-entropy'
  | 'tend'
  | SuspectTimer
  | `operation/${OperationId}`
  /** The speculative retry timer, which makes a slow read ask one more replica. */
  | `operation/${OperationId}/more`
  | `operation/${OperationId}/hedge/${number}`;

export interface ReadAnswer {
  readonly from: ReplicaId;
  readonly version: DynamoVersion;
  /** An upper bound on how stale the replica was when the read began; Infinity if unknown. */
  readonly stalenessBound: Micros;
}

interface Declined {
  readonly id: OperationId;
  readonly reply: Reply;
}

/** A write's destination. `replica` is normally the key's `owner`, or a fallback if that owner is unreachable. */
export interface WriteTarget {
  readonly replica: ReplicaId;
  readonly owner: ReplicaId;
}

/** Where a write goes, given which of the key's owners are reachable. */
export interface WritePlacement {
  /** The live replicas that receive the write: owners of the key, or fallbacks for unreachable owners. */
  readonly targets: readonly WriteTarget[];
  /** The key's unreachable owners that have no fallback replica. The coordinator itself stores hints for them. */
  readonly ownersWithoutFallback: readonly ReplicaId[];
}

/** A key's replicas and quorums. Valid until the set of replicas believed to be alive changes. */
export interface KeyPlacement extends WritePlacement {
  /** The live replicas that serve the key, nearest first. */
  readonly liveReplicas: readonly ReplicaId[];
  /** The read and write quorums that the configured consistency levels require for this key. */
  readonly required: { readonly read: QuorumRequirement; readonly write: QuorumRequirement };
  /** The nearest live replicas that make up a minimal read quorum and a minimal write quorum. */
  readonly nearestQuorums: {
    readonly read: readonly ReplicaId[];
    readonly write: readonly ReplicaId[];
  };
}

/** The unchanging data of a write that is waiting for acknowledgements. */
export interface PendingWrite {
  readonly version: DynamoVersion;
  /** The replicas from which this update read the old value. Empty for a blind write or a retry. */
  readonly readFrom: readonly ReplicaId[];
  readonly targets: readonly WriteTarget[];
  readonly required: QuorumRequirement;
}

/**
 * The state of an operation that this replica is coordinating. It is immutable, so clones of the
 * replica share it.
 */
export type CoordinatedOperation =
  | {
      readonly kind: 'reading';
      readonly request: Request;
      /**
       * When the read started: `startedAtWallClock` on this replica's wall clock, and `startedAt` on its monotonic
       * clock.
       */
      readonly startedAtWallClock: Micros;
      readonly startedAt: Micros;
      readonly askedReplicas: readonly ReplicaId[];
      readonly required: QuorumRequirement;
      readonly answers: readonly ReadAnswer[];
      /** True once the client has its reply. Late responses are still collected for read repair. */
      readonly hasReplied: boolean;
    }
  | {
      readonly kind: 'repairing';
      readonly request: Request;
      readonly startedAtWallClock: Micros;
      readonly startedAt: Micros;
      readonly required: QuorumRequirement;
      readonly newest: DynamoVersion;
      readonly stalenessBound: Micros;
      readonly readFrom: readonly ReplicaId[];
      /** The replicas known to hold the newest version, and so needing no read repair. */
      readonly upToDate: readonly ReplicaId[];
    }
  | {
      readonly kind: 'writing';
      readonly write: PendingWrite;
      readonly acked: readonly ReplicaId[];
      /** True once the client has its reply. Later acks still count: they decide which replicas need a hint. */
      readonly hasReplied: boolean;
    };

/** The round-trip measurements for one peer, taken from heartbeats. The object is immutable. */
export interface PeerRoundTrip {
  /**
   * `heartbeatSentAt` is when the peer sent its last heartbeat, by its own clock, or null if none has arrived.
   * `heardAt` is the arrival time by the local clock.
   */
  readonly heartbeatSentAt: Micros | null;
  readonly heardAt: Micros;
  /** Smoothed round-trip time. `roundTripDeviation` is its mean deviation. */
  readonly roundTrip: Micros;
  readonly roundTripDeviation: Micros;
}

/** This coordinator's read latencies in µs. Recorded only if speculative retry uses a percentile. */
export interface ReadLatencyStats {
  /** Ring buffer of the latest read latencies. */
  readonly recentLatencies: Micros[];
  count: number;
  /**
   * `speculativeRetryDelay` is how long a read waits before also asking another replica. It was last computed at
   * `computedAt`.
   */
  speculativeRetryDelay: Micros;
  computedAt: Micros;
}

export interface DynamoState {
  readonly self: ReplicaId;
  readonly peers: readonly ReplicaId[];
  readonly ring: Ring;
  readonly store: Map<Key, DynamoVersion>;
  /**
   * For each key, a version vector that covers every version of the key that this replica has ever
   * held.
   */
  readonly contexts: Map<Key, VersionVector>;
  /** Hints for other replicas, stored apart from `store` (Dynamo §4.6). */
  readonly hints: HintStore;
  /**
   * The versions that a peer may still lack. They are tracked only if staleness is bounded or
   * reported. The array is replaced and never mutated.
   */
  undelivered: readonly UndeliveredVersion[];
  /** For each key, the version that each replica is known to hold. Tracked only for data types that need it. */
  readonly knownPeerVersions: Map<Key, readonly (DynamoVersion | null)[]>;
  /**
   * For each peer, the time up to which this replica has received all of that peer's writes. The
   * time is on this replica's monotonic clock.
   */
  readonly receivedUpTo: Micros[];
  /**
   * The latest writes that this replica has seen from each client, kept so that a retried write gets its original
   * timestamp.
   */
  readonly recentWrites: RecentWrites;
  /** For each client, the last update that this replica declined, so that a retry gets the same reply. */
  readonly lastDeclined: Map<ClientId, Declined>;
  readonly coordinations: Map<OperationId, CoordinatedOperation>;
  readonly paxos: PaxosState;
  /** For each forwarded request coordinated here, the replica that forwarded it. */
  readonly passedOnBy: Map<OperationId, ReplicaId>;
  lastStamp: Micros;
  /**
   * A replica sometimes has to stamp a write ahead of its clock, to make the write newer than a
   * known version. This is the latest such timestamp. It is used only for an explanation in the UI.
   */
  raisedStamp: Micros;
  readonly heardAt: Micros[];
  readonly suspected: Set<ReplicaId>;
  readonly peerRoutes: PeerRoundTrip[];
  /** All peers in groups of equal distance, nearest first. */
  peersByDistance: readonly (readonly ReplicaId[])[];
  /** Cache of each key's target replicas. Cleared when a peer's suspected status or distance rank changes. */
  placements: Map<Key, KeyPlacement>;
  placementConfig: DynamoConfig;
  readonly readTimes: ReadLatencyStats;
  /** Number of anti-entropy rounds so far, which selects the next peer. */
  antiEntropyRounds: number;
  /** The keys whose stored version changed while handling the latest input. */
  changedKeys: readonly Key[];
}

export interface DynamoTypes {
  State: DynamoState;
  Config: DynamoConfig;
  Record: DynamoJournalRecord;
  Timer: DynamoTimer;
  Message: DynamoMessage;
  Note: DynamoNote;
}

/** Everything that a Dynamo replica needs while it handles one input. */
export interface DynamoStep {
  readonly state: DynamoState;
  readonly config: DynamoConfig;
  /** The replica's wall clock, for timestamps. */
  readonly now: Micros;
  readonly monotonicNow: Micros;
  readonly out: StepEffects<DynamoTypes>;
}
