/**
 * The types everything in the engine is made of: identities, values, operations, replies, and the
 * protocol interface. Types and tiny pure functions only; importable by
 * every engine folder; imports nothing.
 *
 * A protocol is a pure state machine. `step` mutates its own state and records effects; the kernel
 * carries them out. A step never sees dice, the network, another replica or the true time.
 */

/** Model time or a duration, in whole microseconds. */
export type Micros = number;
/** Index of a replica inside its service (0-based, in the order of `service.hosts`). */
export type ReplicaId = number;
/** Index of a client in the scenario (0-based). */
export type ClientId = number;
/** A record's name inside a service, e.g. "wallet". */
export type Key = string;
/**
 * Identity of an operation, unique in a run: `operationId(client, ordinal)`. A write's id is also
 * the identity of the version it makes, so checkers compare ids and phones show data.
 */
export type OperationId = number;
/** Identity of a version: the id of the operation that wrote it; `INITIAL` for the initial value. */
export type VersionId = OperationId;

/** The version that was there before any operation. */
export const INITIAL: VersionId = 0;
const ORDINALS = 2 ** 24;

/** Packs (client, ordinal); ordinals count from 0 for each client. Never 0. */
export function operationId(client: ClientId, ordinal: number): OperationId {
  return (client + 1) * ORDINALS + ordinal;
}
/** The client that issued an operation; -1 for `INITIAL`. */
export function clientOf(id: OperationId): ClientId {
  return Math.floor(id / ORDINALS) - 1;
}
/** The operation's ordinal among its client's operations. */
export function ordinalOf(id: OperationId): number {
  // Ids are beyond 32 bits, where a remainder costs many times a division.
  return id - Math.floor(id / ORDINALS) * ORDINALS;
}

/** Beyond all people: who calls another service for a person's wish has an index of its own above this. */
export const CALLERS = 2 ** 20;
/** Ids that serve one wish. */
export const STEPS = 16;

/** The operation of a client that an id is about: itself, or the wish that a service carries out by steps. */
export function wishOf(id: OperationId): OperationId {
  return id < FIRST_CALL ? id : wishOfCall(id);
}

const FIRST_CALL = (CALLERS + 1) * ORDINALS;
const wishOfCall = (id: OperationId): OperationId =>
  operationId(clientOf(id) % CALLERS, Math.floor(ordinalOf(id) / STEPS));

/**
 * The same time, as an integer where it fits one. V8 keeps a field that has once been given a whole number in
 * floating point that way, in a box of its own in every object of that shape, and what is worked out from it
 * spreads that: a single such time would make every message and record a third larger.
 */
export const unboxed = (time: Micros): Micros => ((time | 0) === time ? time | 0 : time);

/** `list` with one more item, as long as it has to be: `[...list, item]` takes room for many more. */
export function appended<T>(list: readonly T[], item: T): readonly T[] {
  return list.length === 0 ? [item] : list.toSpliced(list.length, 0, item);
}

/** Plain data that is never changed once it is there. */
export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** What is in a version: payload, never identity. */
export interface Content {
  /** The one number that stands for it, whole rupees of a wallet; null = absent or deleted. */
  readonly data: number | null;
  /** The state of a kind of data that is more than its number; absent where the number is all. */
  readonly is?: Json;
}

/** Whether its number is all there is in it. Such a one is copied without a spread, which is many times slower. */
export const isBare = (content: Content): boolean => content.is === undefined && !('id' in content);

/** What a key holds. */
export interface Value extends Content {
  readonly id: VersionId;
  /**
   * Of a content that was merged: a hash of all changes it has taken in. Its `id` is only the latest of them,
   * and two copies may have that and differ.
   */
  readonly mark?: number;
}

/** What a client asks of a key. An `update` is read-modify-write as ONE operation. */
export type Operation =
  | { readonly f: 'read'; readonly key: Key }
  /** `null` removes: what is left is a version like any other, and reads as nothing. */
  | ({ readonly f: 'write'; readonly key: Key } & Content)
  | { readonly f: 'update'; readonly key: Key; readonly change: Change }
  | { readonly f: 'cas'; readonly key: Key; readonly expected: VersionId; readonly data: number };

/** How an update turns the state it saw into the next one. */
export type Change =
  /** Pay `amount` rupees out of the balance; declined when it would go below zero. */
  | { readonly kind: 'pay'; readonly amount: number }
  /** Add `amount` (may be negative); never declined. */
  | { readonly kind: 'add'; readonly amount: number }
  /** What else the key's kind of data takes: one of its `acts`. */
  | { readonly kind: 'act'; readonly name: string; readonly fields: Fields };

/** Rupees that a change adds or takes; an act has none. */
export const amountOf = (change: Change | Replacement): number =>
  change.kind === 'act' ? 0 : change.amount;

/** What an act says: texts and whole numbers by the names that the kind gives them. */
export type Fields = Readonly<Record<string, string | number>>;

/** By hand: `amount`, whatever was there. Asked for as a `write`. */
export interface Replacement {
  readonly kind: 'set';
  readonly amount: number;
}

/** One attempt of a client operation as it reaches a replica. Retries share `id`. */
export interface Request {
  readonly id: OperationId;
  readonly client: ClientId;
  readonly op: Operation;
  /** With an act: what its client saw last of the key, if anything. */
  readonly shown?: Content;
}

/** ok | declined (an answer: no) | failed (refused before any effect) | unknown. */
export type Outcome = 'ok' | 'declined' | 'failed' | 'unknown';

/** Why an operation failed or is unknown. Closed list: words/ has a sentence for each. */
export type Why =
  | 'no-leader' //        Raft: this replica knows no leader and could not gather a majority.
  | 'stepped-down' //     Raft: the leader lost its majority (reads: failed; appended writes: unknown).
  | 'no-quorum' //        Dynamo: too few live replicas known before sending.
  | 'too-old' //          Dynamo: what this copy knows may be older than its service lets it tell.
  | 'timed-out' //        No answer before the deadline, or too few acknowledgements in time.
  | 'overload' //         A bounded queue was full.
  | 'mismatch' //         cas: another version was there.
  | 'insufficient' //     declined: not enough balance.
  | 'partition-limit' //  The money may be there, but no more may be approved without replicas that are out of reach.
  | 'share-limit' //      There may be enough in all, but not in this replica's share.
  | 'size-limit' //       The key holds as much as the simulator keeps of its kind; `Reply.limit` says how much.
  | 'returned' //         declined: somebody else did not do their part; what was done for it is undone.
  | 'unsupported'
  | 'switched' //         The service was given another mode before it had answered.
  | 'breaker-open' //     A service that it needs has timed out lately, so new requests are refused.
  | 'replica-down'; //    The client's replica was crashed or did not accept the connection.

/** A replica's answer to a request. */
export interface Reply {
  readonly outcome: Outcome;
  readonly why?: Why;
  /** The version a read returned, or an update / cas / declined update saw. */
  readonly seen?: Value;
  /** The data an acknowledged write or update left behind (its version id is the request id). */
  readonly data?: number;
  readonly is?: Json;
  /** A read where answers say it: how old it may have been when it left; absent = the copy could not say. */
  readonly age?: Micros;
  /** Replicas of the service whose state this answer rests on (for causes; never shown to checkers). */
  readonly answeredBy: readonly ReplicaId[];
  /** failed for lack of a majority / quorum: how many could be reached, of how many, needed. */
  readonly gathered?: { readonly have: number; readonly of: number; readonly need: number };
  /** failed for `size-limit`: how many entries the key can hold. */
  readonly limit?: number;
}

/** What a message is for: its shape on the map and its weather key. */
export type MessageClass = 'request' | 'copy' | 'vote' | 'answer' | 'beat' | 'repair';

export interface ProtocolTypes {
  State: object;
  Config: object;
  /** What survives a crash, appended one by one. */
  Record: { readonly kind: string };
  Timer: string;
  Message: { readonly kind: string };
  /** Why a step acted: kind + parameters, never a sentence. */
  Note: { readonly kind: string };
}

/**
 * Everything that can happen to a replica; nothing else may change its state. `now` is the replica's
 * clock, which may be skewed and may jump: versions are stamped with it. `steady` never jumps: spans
 * of time are measured with it, as systems measure them on a monotonic clock; absent, it is `now`.
 */
export type Input<T extends ProtocolTypes> =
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
      /** An operator says which replicas shall decide from now on. */
      readonly kind: 'configure';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly members: readonly ReplicaId[];
      /** Above 0; a later word of the operator has a greater one. */
      readonly order: number;
    }
  | {
      /** Another service answers a call. */
      readonly kind: 'returned';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly id: OperationId;
      readonly reply: Reply;
    }
  | {
      /** The disk has what `persistMeanwhile` gave it, up to this record. */
      readonly kind: 'synced';
      readonly now: Micros;
      readonly steady?: Micros;
      readonly record: T['Record'];
    };

/** Where a step records its effects. They leave in the order recorded, once the step returns. */
export interface Out<T extends ProtocolTypes> {
  send(to: ReplicaId, message: T['Message']): void;
  /** (Re)arms a named timer; the kernel draws uniformly from [min, max]. Acts at once. */
  setTimer(timer: T['Timer'], min: Micros, max: Micros): void;
  cancelTimer(timer: T['Timer']): void;
  /** Answers a request received by `invoke` at this replica. A second answer is ignored. */
  respond(id: OperationId, reply: Reply): void;
  /**
   * Appends to the replica's journal. Effects recorded after a record with wait = true leave only
   * once the disk has synced it. wait = false is a periodic commit log: a crash may lose it.
   * A record with `kind: 'snapshot'` lets the kernel drop all records before it.
   */
  persist(record: T['Record'], wait?: boolean): void;
  /**
   * Appends to the journal as well, but no effect waits for it. True: the disk takes no time, and has it
   * before anything leaves. False: the input `synced` follows once it has.
   */
  persistMeanwhile(record: T['Record']): boolean;
  note(note: T['Note']): void;
  /**
   * Asks another service, as a client does; the input `returned` follows if the answer comes. Attempts count
   * from 0: each asks the next of its copies, the nearest first. `era`: tells those attempts from earlier ones of
   * the same numbers.
   */
  call(service: string, request: Request, attempt: number, era: number): void;
}

/** What signs, the inspector and the measures may know about a replica. */
export interface ReplicaFacts {
  readonly role: 'leader' | 'follower' | 'candidate' | 'member';
  readonly term: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastLogIndex: number;
  /** Hints waiting here for an absent replica. */
  readonly hints: number;
}

/** A copy of a version on its way to, or held for, `owner` (hints) as the measures see it. */
export interface HeldVersion {
  readonly key: Key;
  readonly value: Value;
  /** Conflict rule rank: a greater stamp supersedes. Raft: log index. Dynamo: LWW (time, replica). */
  readonly stamp: readonly [number, number];
  /** The version an update or cas was made from, where the protocol keeps it. */
  readonly seen?: Value | null;
  /** Of a content that merges: by replica, its latest change that is in it. Then the stamp ranks nothing. */
  readonly merged?: readonly number[];
}

/** More than half of every group decide together; two groups are on their way from one to the other. */
export interface Deciders {
  readonly groups: readonly (readonly ReplicaId[])[];
  /** Of two that replicas know, the one with the greater `since` is in force. */
  readonly since: number;
}

/**
 * How copies agree. log: whoever has applied more of one log is ahead, and what is in it stays. versions:
 * of each key the newer version wins, whoever wrote it.
 */
export type AgreesBy = 'log' | 'versions';

/** What may be known of a protocol by those who run none of its code. */
export interface Answering {
  readonly name: string;
  readonly agreesBy: AgreesBy;
}

export interface Protocol<T extends ProtocolTypes> extends Answering {
  /** Rebuilds a replica from its journal (empty on the first start). Then gets `started`. */
  boot(self: ReplicaId, config: T['Config'], journal: readonly T['Record'][]): T['State'];
  /** Mutates `state`, nothing else, and records effects. */
  step(state: T['State'], input: Input<T>, config: T['Config'], out: Out<T>): void;
  /** Copies the containers; shares the readonly values inside. */
  clone(state: T['State']): T['State'];
  /** Modelled size on the wire, in bytes. */
  bytes(message: T['Message']): number;
  messageClass(message: T['Message']): MessageClass;
  /**
   * How long a host that takes `unit` for a request works on a message; 0 = it goes past the queue.
   * Absent: `unit` for each.
   */
  serviceMicros?(message: T['Message'], unit: Micros): Micros;
  /** What a host whose queue is full sends back for a message it did not take; null = nothing. */
  refusal?(message: T['Message']): T['Message'] | null;
  /**
   * Whether a message must never be delivered twice: a client's request passed on, or what came of it.
   * Were one copy refused and the other carried out, "failed" would be untrue. Absent: any may be doubled.
   */
  once?(message: T['Message']): boolean;
  /** Versions whose payload this message carries (for causes of staleness). Usually empty. */
  carries(message: T['Message']): readonly VersionId[];
  /** The client operation this message serves, or 0 (heartbeats, votes, background repair). */
  serves(message: T['Message']): OperationId;
  /**
   * The numbers among a message's own fields, in their order, `true` as 1: what the trace takes of it. Only
   * for speed: null or absent, the trace looks for them.
   */
  numbers?(message: T['Message']): readonly number[] | null;
  facts(state: T['State']): ReplicaFacts;
  /** Whether this replica keeps a copy of the key for itself. */
  responsible(state: T['State'], key: Key): boolean;
  /** Of whom a majority is counted, as far as this replica knows. Raft: who votes. Dynamo: the key's copies. */
  deciders(state: T['State'], key: Key): Deciders;
  /** The value a key has on this replica (Raft: applied; Dynamo: local store). */
  held(state: T['State'], key: Key): Value;
  /** Keys whose `held` the last step changed. Absent: any may have. */
  changed?(state: T['State']): readonly Key[];
  /** Everything this replica holds for itself (Raft: applied state; Dynamo: store). */
  versions(state: T['State']): readonly HeldVersion[];
  /** The one of them that is of this key, where it is quicker to find than to list all. */
  versionOf?(state: T['State'], key: Key): HeldVersion | undefined;
  /** Hints kept here for others, with their intended owner. Raft: none. */
  hintsFor(
    state: T['State'],
  ): readonly { readonly owner: ReplicaId; readonly version: HeldVersion }[];
  /** Who is to decide in the end, as far as this replica knows. Absent: no operator can say. */
  wanted?(state: T['State']): readonly ReplicaId[];
}

/**
 * What Raft replicates. Raft is generic over it and never hard-codes a register. `apply` must be
 * deterministic and total; it mutates `state`.
 */
export interface StateMachine<S extends object = object> {
  initial(): S;
  /** Whether it knows by itself what it has done already and what it said: then no session has to. */
  remembers?(request: Request): boolean;
  /**
   * Applies the command at log index `index`, which the leader of `term` wrote there; the reply's `answeredBy`
   * is filled by Raft.
   */
  apply(state: S, request: Request, index: number, term: number): Reply;
  /** Answers a read-only operation from the applied state. */
  read(state: S, op: Operation): Reply;
  clone(state: S): S;
  /** A plain, immutable value from which `restore` rebuilds the state. */
  snapshot(state: S): unknown;
  restore(snapshot: unknown): S;
  versions(state: S): readonly HeldVersion[];
  /** As that of a protocol. */
  versionOf?(state: S, key: Key): HeldVersion | undefined;
}
