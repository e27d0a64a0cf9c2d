/**
 * The engine's core types: ids, values, operations, replies and the protocol interface. This file
 * imports nothing, so every engine folder may import it.
 *
 * A protocol is a deterministic state machine. Its `step` method mutates the replica's state and
 * records effects, which the kernel applies. A step never sees randomness, the network, other
 * replicas or the true time.
 */

/** A simulated time or duration, in whole microseconds. */
export type Micros = number;
export const SECOND: Micros = 1_000_000;
/** Index of a replica inside its service (0-based, in the order of `service.hosts`). */
export type ReplicaId = number;
/** Index of a client in the scenario (0-based). */
export type ClientId = number;
/** The name of a record within a service, such as "wallet". */
export type Key = string;
/** An operation's id, unique in a run. A write's id is also the id of the version that it creates. */
export type OperationId = number;
/** The id of the operation that wrote the version; `INITIAL_VERSION_ID` for the initial value. */
export type VersionId = OperationId;

export const INITIAL_VERSION_ID: VersionId = 0;
const ORDINALS = 2 ** 24;

/** Packs a client index and its 0-based operation number into an id, which is never 0. */
export function packOperationId(client: ClientId, ordinal: number): OperationId {
  return (client + 1) * ORDINALS + ordinal;
}
/** Returns the client that issued an operation, or -1 for `INITIAL_VERSION_ID`. */
export function clientOf(id: OperationId): ClientId {
  return Math.floor(id / ORDINALS) - 1;
}
/** Returns the 0-based number of an operation among the operations of its client. */
export function ordinalOf(id: OperationId): number {
  // Avoids `%`, which is many times slower than division for ids beyond 32 bits.
  return id - Math.floor(id / ORDINALS) * ORDINALS;
}

/**
 * The first client index that is reserved for services that call other services. Real clients have
 * lower indices.
 */
export const FIRST_SERVICE_CLIENT_ID = 2 ** 20;
/** Number of ids reserved for the service-to-service calls made for each client operation. */
export const CALL_IDS_PER_OPERATION = 16;

/** Returns the client operation behind a service-to-service call. Other ids are returned unchanged. */
export function parentOperationId(id: OperationId): OperationId {
  return id < FIRST_CALL ? id : parentOfCall(id);
}

const FIRST_CALL = (FIRST_SERVICE_CLIENT_ID + 1) * ORDINALS;
const parentOfCall = (id: OperationId): OperationId =>
  packOperationId(
    clientOf(id) % FIRST_SERVICE_CLIENT_ID,
    Math.floor(ordinalOf(id) / CALL_IDS_PER_OPERATION),
  );

/** Returns the key's content as a reply reports it, or null if the request was not served. */
export function contentInReply({ outcome, seen, data, is }: Reply): Content | null {
  if (outcome !== 'ok' && outcome !== 'declined') return null;
  return is === undefined ? (seen ?? null) : { data: data ?? null, is };
}

/**
 * Returns `time` unchanged, but represented as a 32-bit integer if it fits. This saves memory. V8
 * stores a floating-point field as a separate heap object, which makes the object that holds the
 * field about a third larger.
 */
export const asSmallInteger = (time: Micros): Micros => ((time | 0) === time ? time | 0 : time);

/**
 * Returns a copy of `list` with `item` added at the end. Unlike `[...list, item]`, it allocates no
 * spare capacity.
 */
export function withItemAppended<T>(list: readonly T[], item: T): readonly T[] {
  return list.length === 0 ? [item] : list.toSpliced(list.length, 0, item);
}

/**
 * A function that throws because the engine broke one of its own invariants. `values` holds the
 * data to include in the error. See run/assertions.ts.
 */
export type FailAssertion = (invariant: string, values: object) => never;

export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [name: string]: Json };

/** The data that one version of a key holds, without the version's id. */
export interface Content {
  /** The numeric value, such as a wallet's balance in whole rupees. Null if absent or deleted. */
  readonly data: number | null;
  /** Structured state, for data types that are more than a number. Absent otherwise. */
  readonly is?: Json;
}

/**
 * Returns true if `data` is the content's only field. Callers can then copy that one field, which
 * is much faster than an object spread.
 */
export const hasOnlyData = (content: Content): boolean =>
  content.is === undefined && !('id' in content);

/** One version of a key: its content and its id. */
export interface Value extends Content {
  readonly id: VersionId;
  /**
   * For a CRDT, a hash of all the changes merged into this value. It is needed because `id`
   * identifies only the latest change.
   */
  readonly mark?: number;
  /**
   * The amount that `data` should hold, given the clients' requests. It is set only if a
   * user-written protocol stored a different amount.
   */
  readonly derived?: number | null;
  /**
   * Set only if a user-written protocol wrongly applied an update twice, the second time to the
   * update's own result. It is the amount after the first application. For example, if paying 10
   * twice took a balance from 100 to 80, this is 90.
   */
  readonly appliedOnce?: number | null;
}

/** A client operation on a key. An `update` is a read-modify-write recorded as a single operation. */
export type Operation =
  | { readonly f: 'read'; readonly key: Key }
  /** A blind write. Null `data` deletes the key by writing a tombstone version. */
  | ({ readonly f: 'write'; readonly key: Key } & Content)
  | { readonly f: 'update'; readonly key: Key; readonly change: Change }
  | { readonly f: 'cas'; readonly key: Key; readonly expected: VersionId; readonly data: number };

/** The modification that an `update` operation makes to a key's value. */
export type Change =
  /** Subtracts `amount` rupees; declined if the balance would go below zero. */
  | { readonly kind: 'pay'; readonly amount: number }
  /** Adds `amount`, which may be negative; never declined. */
  | { readonly kind: 'add'; readonly amount: number }
  /** An operation specific to the key's data type, such as adding an item to a set. */
  | { readonly kind: 'act'; readonly name: string; readonly fields: ChangeFields };

/**
 * Returns the rupees that a change adds or subtracts, or 0 for an operation that is specific to a
 * data type (`act`).
 */
export const amountOf = (change: Change | OverwriteRequest): number =>
  change.kind === 'act' ? 0 : change.amount;

/** The named arguments of an `act` change, such as the item to add to a set. */
export type ChangeFields = Readonly<Record<string, string | number>>;

/** A user's or script's request to overwrite the value with `amount`. Sent as a `write`. */
export interface OverwriteRequest {
  readonly kind: 'set';
  readonly amount: number;
}

/** A position in a replicated log that can fork into branches. Ordered by `branch`, then by `index`. */
export type LogPosition = readonly [branch: number, index: number];
export const isLogPositionBefore = (a: LogPosition, b: LogPosition): boolean =>
  (a[0] - b[0] || a[1] - b[1]) < 0;

/** One attempt of a client operation as it reaches a replica. Retries share `id`. */
export interface Request {
  readonly id: OperationId;
  readonly client: ClientId;
  readonly op: Operation;
  /** The key's content as the client last saw it. Needed for relative edits, such as inserting into text. */
  readonly shown?: Content;
  /** For a read: the highest log position that the client's session has seen (`Reply.position`). */
  readonly after?: LogPosition;
  /** Set on a read that must be linearizable, so a replica may not answer it from local state. */
  readonly linearizable?: true;
}

/**
 * The result of a client operation. `declined` means that the request was processed and the answer
 * was no. `failed` means that it was refused before it had any effect. `unknown` means that it may
 * or may not take effect.
 */
export type Outcome = 'ok' | 'declined' | 'failed' | 'unknown';

/**
 * The reason for an outcome other than `ok`. Each reason needs a description in the UI's translated
 * texts.
 */
export type OutcomeReason =
  | 'no-leader' // Raft: this replica knows no leader and cannot reach a majority.
  | 'stepped-down' // Raft: the leader lost its majority. Reads fail; logged writes may still commit.
  | 'no-quorum' // Dynamo: the coordinator believed that too few replicas were alive, so it did not send them the request.
  | 'too-old' // The replica's data may violate the staleness bound, or be older than what the client has seen.
  | 'timed-out' // No reply, or too few acknowledgements, before the deadline.
  | 'overload' // A bounded queue was full.
  | 'mismatch' // Compare-and-set found a different version.
  | 'insufficient' // Declined: the balance is too low.
  | 'partition-limit' // The replica has reached its limit on payments that other replicas have not confirmed.
  | 'share-limit' // This replica's share of the stock or balance is too small, though the total may be enough.
  | 'size-limit' // The value stored under the key has reached the simulator's size limit, given in `Reply.limit`.
  | 'returned' // Declined: another service did not do its part, and the request was rolled back.
  | 'unsupported'
  | 'switched' // The service switched mode before it replied.
  | 'breaker-open' // The circuit breaker is open because a required service timed out recently.
  | 'policy' // A policy rule that is active at this replica refuses all client requests.
  | 'replica-down'; // The client's replica was down or refused the connection.

export interface Reply {
  readonly outcome: Outcome;
  readonly why?: OutcomeReason;
  /** The version that a read returned, or that an update or compare-and-set read. */
  readonly seen?: Value;
  /** The data written by an acknowledged write or update. Its version id is the request id. */
  readonly data?: number;
  readonly is?: Json;
  /**
   * An upper bound on how stale a read's value was when the reply was sent. It is absent if
   * staleness bounds are disabled or the bound is unknown.
   */
  readonly age?: Micros;
  /** The log position that this reply reflects, if the service provides session guarantees. */
  readonly position?: LogPosition;
  /** The replicas whose state this reply is based on. Used to explain violations; hidden from the checkers. */
  readonly answeredBy: readonly ReplicaId[];
  /**
   * Set if the request failed for lack of a quorum. The request reached `have` replicas out of
   * `of`, but needed `need`.
   */
  readonly gathered?: { readonly have: number; readonly of: number; readonly need: number };
  /**
   * The number of entries that the key can hold. It is set if the request failed with `size-limit`.
   */
  readonly limit?: number;
}

/**
 * A message's purpose, which determines the shape that the UI draws for it. The class also affects
 * the message's random delay and loss.
 */
export type MessageClass = 'request' | 'copy' | 'vote' | 'answer' | 'beat' | 'repair';

/**
 * The types that each protocol defines for itself. `Protocol`, `ReplicaInput` and `StepEffects` are generic over
 * them.
 */
export interface ProtocolTypes {
  State: object;
  Config: object;
  /** A journal record. The journal is append-only and survives crashes. */
  Record: { readonly kind: string };
  Timer: string;
  Message: { readonly kind: string };
  /** An event that the protocol reports to explain what it did: a kind and parameters, never display text. */
  Note: { readonly kind: string };
}

/**
 * An input to a replica. A replica's state may change only in response to an input.
 *
 * `now` is the replica's wall clock, which is used to stamp versions, and may be skewed or jump.
 * `steady` is the replica's monotonic clock, which is used for durations. It defaults to `now`.
 */
export type ReplicaInput<T extends ProtocolTypes> =
  | { readonly kind: 'started'; readonly now: Micros; readonly steady?: Micros }
  | {
      readonly kind: 'deliver';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly from: ReplicaId;
      readonly message: T['Message'];
    }
  | {
      readonly kind: 'timeout';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly timer: T['Timer'];
    }
  | {
      readonly kind: 'invoke';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly request: Request;
    }
  | {
      /** An operator's request to change the voting members. */
      readonly kind: 'configure';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly members: readonly ReplicaId[];
      /**
       * The request's sequence number, starting at 1. It defaults to the highest number that the
       * replica has seen, plus 1.
       */
      readonly order?: number;
    }
  | {
      /** Forced failover: makes this replica leader with no election. Acknowledged writes may be lost. */
      readonly kind: 'takeover';
      readonly now: Micros;
      readonly steady?: Micros;
      /** The replicas that vote after a forced failover, including this one. */
      readonly members: readonly ReplicaId[];
      /** How long the new leader waits after a forced failover before it serves requests. */
      readonly delay: Micros;
      /** Sequence number of this takeover request. Always positive; later requests have higher numbers. */
      readonly order?: number;
      /** The highest epoch that any replica has reached. The takeover must start a higher one. */
      readonly after?: number;
      /**
       * Set if the current leader requests this takeover only to change the voters. Such a takeover
       * gives way to any takeover that another replica starts at the same time.
       */
      readonly yields?: true;
    }
  | {
      /** Asks the leader to hand over to replica `to`. Other replicas ignore it. */
      readonly kind: 'transfer';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly to: ReplicaId;
      /** The voters after the leadership transfer, including `to`. */
      readonly members?: readonly ReplicaId[];
      /** Sequence number of this transfer request. Always positive; later requests have higher numbers. */
      readonly order: number;
    }
  | {
      /** Another service's reply to a call. */
      readonly kind: 'returned';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly id: OperationId;
      readonly reply: Reply;
    }
  | {
      /** The disk has synced the records appended with `persistMeanwhile`, up to and including `record`. */
      readonly kind: 'synced';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly record: T['Record'];
    };

/** Collects the effects of handling one input. The kernel applies them in order after `step` returns. */
export interface StepEffects<T extends ProtocolTypes> {
  send(to: ReplicaId, message: T['Message']): void;
  /**
   * Starts or restarts a timer, without waiting for the disk. The delay is random within [min,
   * max], and uniformly distributed by default. If `mean` is given, the delay is `min` plus an
   * exponentially distributed time with that mean.
   */
  setTimer(timer: T['Timer'], min: Micros, max: Micros, mean?: Micros): void;
  cancelTimer(timer: T['Timer']): void;
  /** Replies to a request that this replica received by `invoke`. A second reply is ignored. */
  respond(id: OperationId, reply: Reply): void;
  /**
   * Appends a record to the replica's journal. If `wait` is true, later effects are delayed until
   * the disk has synced the record. If `wait` is false, as with a periodically synced commit log, a
   * crash may lose the record. A record of kind 'snapshot' lets the kernel drop all earlier
   * records.
   */
  persist(record: T['Record'], wait?: boolean): void;
  /**
   * Appends to the journal without making later effects wait for the disk. Returns true if the record is already
   * synced; otherwise a `synced` input follows.
   */
  persistMeanwhile(record: T['Record']): boolean;
  note(note: T['Note']): void;
  /**
   * Calls another service; the reply arrives as a `returned` input. Each `attempt` tries the next nearest replica.
   * `era` is the caller's Raft term, which identifies the calling leader.
   */
  call(service: string, request: Request, attempt: number, era: number): void;
}

/** A summary of a replica's state that has the same form for every protocol. */
export interface ReplicaStatusFacts {
  readonly role: 'leader' | 'follower' | 'candidate' | 'member';
  readonly term: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastLogIndex: number;
  readonly hints: number;
}

/** A stored version or handoff hint, in a protocol-independent form for computing metrics. */
export interface HeldVersion {
  readonly key: Key;
  readonly value: Value;
  /**
   * Decides conflicts between versions: the greater stamp wins. Under Raft it is the version's position in the log.
   * Under Dynamo it is the last-write-wins pair (time, replica).
   */
  readonly stamp: readonly [number, number];
  /** The version that an update or compare-and-set read, if the protocol records it. */
  readonly seen?: Value | null;
  /**
   * For a CRDT, the version vector of the merged changes. If it is present, versions must be
   * compared by it and not by `stamp`.
   */
  readonly merged?: readonly number[];
}

/** The client requests that a replica is still processing, and the versions that it holds for them. */
export interface WorkInProgress {
  readonly requests: readonly OperationId[];
  readonly versions: readonly HeldVersion[];
}

/**
 * The groups of voters. A decision needs a majority in every group. There is normally one group,
 * and there are two during Raft's joint consensus.
 */
export interface VoterGroups {
  readonly groups: readonly (readonly ReplicaId[])[];
  /**
   * The log index at which this set of voters took effect. It is 0 for protocols whose voters never
   * change.
   */
  readonly since: number;
}

/**
 * The way in which a protocol's replicas agree. With `log`, they apply a leader's log. With
 * `versions`, the newer version of each key wins. With `blocks`, they build a chain of blocks,
 * without a lasting leader.
 */
export type AgreementMethod = 'log' | 'versions' | 'blocks';

export interface ProtocolInfo {
  readonly name: string;
  readonly agreesBy: AgreementMethod;
}

/** A replica's state or, if it is down (`state` is undefined), the journal that it will recover from. */
interface ReplicaStorage<T extends ProtocolTypes> {
  readonly state: T['State'] | undefined;
  readonly journal: readonly T['Record'][];
}

/**
 * Functions that inspect a log that can fork and roll back, as after a forced failover or in a
 * blockchain.
 */
export interface LogBranchInspector<T extends ProtocolTypes> {
  /**
   * Returns the rank of this replica's branch of the log. When branches compete, the highest rank
   * wins. Returns 0 if the log cannot fork yet.
   */
  rank(replica: ReplicaStorage<T>): number;
  /**
   * Returns the ids of the client operations in this replica's log, in order, starting at index
   * `from`. This includes operations whose entries were replaced by a snapshot.
   */
  operations(replica: ReplicaStorage<T>, from: number): readonly OperationId[];
  /**
   * Returns the ids of the operations that are in this replica's log but had no effect on its
   * branch, as far as the replica knows.
   */
  rejected?(replica: ReplicaStorage<T>): readonly OperationId[];
}

export interface LogEntry {
  readonly term: number;
  /**
   * The client request in this entry. It is absent from entries that the protocol writes for its
   * own purposes.
   */
  readonly request?: Pick<Request, 'id'>;
}

/**
 * A replica's log, in which `entries[0]` has the log index `first`. The `entries` array is only
 * ever appended to, so a shallow copy of this object is a snapshot of the log. The shared array may
 * grow afterwards, but the copy's `length` still marks where the log ended.
 */
export interface ReplicaLog {
  readonly entries: readonly LogEntry[];
  readonly first: number;
  /** The index of the log's last entry, plus 1. */
  readonly length: number;
}

/**
 * The interface that every replication protocol implements. The kernel runs a protocol with `boot`,
 * `step` and `clone`. The other methods describe its messages and state, for the network model, the
 * metrics and the UI.
 */
export interface Protocol<T extends ProtocolTypes> extends ProtocolInfo {
  /** Rebuilds a replica from its journal (empty on first start). A `started` input follows. */
  boot(self: ReplicaId, config: T['Config'], journal: readonly T['Record'][]): T['State'];
  /** Processes one input. Mutates only `state`, and records effects in `out`. */
  step(state: T['State'], input: ReplicaInput<T>, config: T['Config'], out: StepEffects<T>): void;
  /** Copies the state's containers and shares the immutable values inside them. */
  clone(state: T['State']): T['State'];
  /** Returns the message's modelled size on the wire, in bytes. */
  bytes(message: T['Message']): number;
  messageClass(message: T['Message']): MessageClass;
  /**
   * Returns the time that a host needs to process this message. A time of 0 lets the message bypass
   * the host's queue. Without this method, every message takes `unit`, the time for one client
   * request.
   */
  serviceMicros?(message: T['Message'], unit: Micros): Micros;
  /** Returns the reply to send when a full queue rejects this message, or null to send no reply. */
  refusal?(message: T['Message']): T['Message'] | null;
  /**
   * Returns true if the network must never duplicate this message. An example is a forwarded client
   * request. One copy could be refused while the other is applied, and the client would be told
   * that an applied request had failed.
   */
  once?(message: T['Message']): boolean;
  /**
   * Returns the versions that this message carries, which are used to find the causes of stale
   * reads. The list is usually empty.
   */
  carries(message: T['Message']): readonly VersionId[];
  /**
   * Returns the id of the client operation that this message serves, or 0 for background traffic
   * such as heartbeats, votes and repair.
   */
  serves(message: T['Message']): OperationId;
  /**
   * Returns the values of a message's top-level numeric fields, in order, with `true` as 1. This is
   * a shortcut for computing the trace hash, which is the run's fingerprint (kernel/trace.ts). If
   * the method returns null, the hasher scans the message itself.
   */
  numbers?(message: T['Message']): readonly number[] | null;
  facts(state: T['State']): ReplicaStatusFacts;
  /**
   * Returns the replica's log. The method is absent, or returns undefined, if the protocol has no
   * log or does not expose it.
   */
  log?(state: T['State']): ReplicaLog | undefined;
  /**
   * Returns the reply that this replica has stored for the request `id`, if any. A replica stores
   * the reply to a client's latest request, in order to answer a retry.
   */
  replyTo?(state: T['State'], id: OperationId): Reply | undefined;
  /**
   * Returns the kernel's name for the running election timer. A protocol needs this method only if
   * that name is not `election`.
   */
  electionTimer?(state: T['State']): string | undefined;
  /** Returns true if this replica owns the key, as opposed to merely storing hints for it. */
  responsible(state: T['State'], key: Key): boolean;
  /**
   * Returns the replicas that, in this replica's view, count towards a majority: Raft's voters or
   * Dynamo's key owners.
   */
  deciders(state: T['State'], key: Key): VoterGroups;
  /**
   * Returns the value that a key has on this replica: the applied value under Raft, or the value in
   * the local store under Dynamo.
   */
  held(state: T['State'], key: Key): Value;
  /**
   * Returns the keys whose value the last `step` call changed. If this method is absent, callers
   * assume that any key may have changed.
   */
  changed?(state: T['State']): readonly Key[];
  /**
   * Returns the versions that the last `step` call created, oldest first. A protocol needs this
   * method only if a step can create versions that the replica does not store.
   */
  created?(state: T['State']): readonly HeldVersion[];
  /**
   * Returns the version that `key` had when the service switched to Raft at run time. The
   * operations in the Raft log are applied on top of this version.
   */
  inherited?(state: T['State'], key: Key): VersionId | undefined;
  /**
   * Returns all versions that this replica holds, excluding hints: the applied state under Raft, or
   * the local store under Dynamo.
   */
  versions(state: T['State']): readonly HeldVersion[];
  /** Returns the entry that `versions` has for one key, without building the whole list. */
  versionOf?(state: T['State'], key: Key): HeldVersion | undefined;
  /**
   * Returns the hints that this replica stores for other replicas (hinted handoff). Raft has hints
   * only while it migrates data after a mode switch.
   */
  hintsFor(
    state: T['State'],
  ): readonly { readonly owner: ReplicaId; readonly version: HeldVersion }[];
  /**
   * Returns what this replica may still act on, apart from its log, its `versions` and its hints.
   * Without this method, a write that timed out stays in doubt until somebody reads it.
   */
  workInProgress?(state: T['State']): WorkInProgress;
  /** Returns all versions in a message, including those that the receiver will only read. */
  versionsIn?(message: T['Message']): readonly HeldVersion[];
  /**
   * Returns the voters named in the latest membership change that this replica knows of. This
   * method is absent if the protocol has no membership changes.
   */
  wanted?(state: T['State']): readonly ReplicaId[];
  /**
   * Functions that inspect the forks of the protocol's log, as in a blockchain. They are absent if
   * the protocol never rolls back an applied entry.
   */
  readonly branches?: LogBranchInspector<T>;
}
