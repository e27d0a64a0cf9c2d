import {
  FIRST_SERVICE_CLIENT_ID,
  CALL_IDS_PER_OPERATION,
  clientOf,
  packOperationId,
  ordinalOf,
} from '../model.ts';
import type {
  AgreementMethod,
  Change,
  ClientId,
  Content,
  ChangeFields,
  Key,
  Micros,
  OperationId,
  Outcome,
  ReplicaId,
} from '../model.ts';
import type { FlowTable } from './flow/table.ts';

/** A key's content, formatted for display. */
export type DisplayValue =
  | { readonly as: 'list'; readonly items: readonly string[] }
  /** Conflicting versions (siblings), one per item. `all` is the union of their elements. */
  | {
      readonly as: 'versions';
      readonly items: readonly string[];
      readonly all: readonly string[];
    }
  | { readonly as: 'lines'; readonly items: readonly string[] };

/**
 * Describes an action that a client can request on a data type, such as adding an item to a set.
 */
export interface ActionSpec {
  readonly name: string;
  /** The action's input fields, in the order in which the user fills them in. */
  readonly fields: readonly ActionField[];
}

export interface ActionField {
  readonly name: string;
  /**
   * The field's type. A `place` is a zero-based character index in a text, and a `key` is another
   * key of the same service.
   */
  readonly is: 'text' | 'place' | 'count' | 'key';
}

/** Describes where, when and for whom a change is applied. */
export interface ChangeContext {
  /**
   * The CRDT actor id under which this change is made. It is the replica's id or, under Raft, an id
   * derived from the term. A replica may use an actor id only if it has seen all earlier changes
   * made under that id.
   */
  readonly replica: ReplicaId;
  /** The number of replicas. Absent if the change is applied from a replicated log, such as Raft's. */
  readonly replicaCount?: number;
  readonly id?: OperationId;
  /** The client that made the request. */
  readonly client?: ClientId;
  /** The content of this key that the client last saw, if it is known. */
  readonly shown?: Content;
  /** The time on the replica's own clock. Absent if the change is applied from a replicated log, such as Raft's. */
  readonly now?: Micros;
  /**
   * The last known content of the key on each other replica, or null if unknown. It is provided only to data types that
   * set `needsOthers`, and never under a replicated log.
   */
  readonly others?: readonly (Content | null)[];
}

/** A replica, and the other replicas that it can reach. */
export interface ReachablePeers {
  readonly replica: ReplicaId;
  readonly replicaCount: number;
  /** The other replicas that this replica can currently reach. */
  readonly heard: readonly ReplicaId[];
}

interface KindOptions {
  readonly join?: string;
  readonly limit?: number | 'share';
  readonly every?: Micros;
  readonly idempotent?: boolean;
  readonly flow?: FlowTable;
}

export interface ModeSwitchContext {
  readonly replica: ReplicaId;
  readonly replicaCount: number;
  /**
   * The time of the consistency mode switch. It is equal on all replicas, so it identifies the
   * switch.
   */
  readonly since: Micros;
  /** After the switch, replicas either share a replicated `log` or apply changes independently (`versions`). */
  readonly to: AgreementMethod;
}

/**
 * A change that a client requested, with its outcome and the times at which the request started
 * (`from`) and ended (`to`).
 */
export interface RequestedChange {
  readonly id: OperationId;
  readonly change: Change;
  readonly outcome: Outcome | null;
  readonly from: Micros;
  readonly to: Micros;
}

/**
 * A request to another service, made on behalf of a payment that is stored under a key. The result
 * is applied to that key as an action named `returned`.
 */
export interface ServiceCall {
  /**
   * The call's idempotency key. It stays the same across retries, even if another replica sends the
   * retry.
   */
  readonly id: OperationId;
  readonly service: string;
  readonly key: Key;
  readonly change: Change;
  /**
   * The payment stage that makes this call. The timeout and the backoff restart with each stage.
   */
  readonly stage: string;
  /** The backoff delays between attempts. The last delay is reused for any further attempts. */
  readonly pauses: readonly Micros[];
  /** How long to wait before the first attempt of this call. */
  readonly delay?: Micros;
  /**
   * If true, the first attempt skips the nearest replica, because that replica has not been
   * answering.
   */
  readonly elsewhere?: boolean;
  /** The call's timeout. If no reply arrives within this time, the call ends as unanswered. */
  readonly patience?: Micros;
}

/**
 * Returns the operation id for one of a payment's calls to a bank. `step` is the index of the call.
 */
export const paymentStepId = (payment: OperationId, step: number): OperationId =>
  packOperationId(
    FIRST_SERVICE_CLIENT_ID + clientOf(payment),
    CALL_IDS_PER_OPERATION * ordinalOf(payment) + step,
  );

/** Returns the service part of an account address, which has the form `service:name`. */
export const bankOf = (address: Key): string => address.slice(0, address.indexOf(':'));

export type ChangeResult =
  | 'ok'
  | 'insufficient'
  | 'returned'
  | 'overload'
  | 'partition-limit'
  | 'timed-out';

/**
 * A limit that caused a change to be refused. An operation that hits such a limit has the outcome
 * `failed`. Insufficient funds are not a limit, and give the outcome `declined` instead.
 */
export type ExceededLimit =
  | { readonly why: 'partition-limit' | 'share-limit' }
  | { readonly why: 'size-limit'; readonly limit: number };

export const sizeLimitExceeded = (limit: number): ExceededLimit => ({ why: 'size-limit', limit });

/**
 * The result of a call to another service: accepted (`yes`), declined (`no`) or timed out
 * (`silent`).
 */
export type CallResult = 'yes' | 'no' | 'silent';

/**
 * A data type that a key can have, such as a wallet, a counter or a set. It defines how requests
 * change the key's content and, for a CRDT, how concurrent contents merge. The replication
 * protocols use data types only through this interface.
 */
export interface DataKind {
  readonly name: string;
  /** The unit of the key's value, if the scenario specifies one. An account or a ledger with no unit holds rupees. */
  readonly unit?: string;
  /**
   * The actions that clients may request on this data type. If absent, they are `pay` and `add`.
   * Add new actions only at the end, because share links refer to actions by index.
   */
  readonly acts?: readonly ActionSpec[];
  /** If set, clients may send only these kinds of change, and cannot overwrite the value. */
  readonly only?: readonly ('pay' | 'add')[];
  /** Adapts this data type to a scenario's options, by returning the `DataKind` properties to override. */
  readonly under?: (options: KindOptions) => Partial<DataKind>;
  /**
   * True if `change` needs the other replicas' last known contents to decide whether to accept a
   * request.
   */
  readonly needsOthers?: true;
  /**
   * Background maintenance that each replica performs on a CRDT once a second, such as passing unused spending rights
   * to its peers. Returns the new content, or null for no change.
   */
  readonly tend?: (content: Content, among: ReachablePeers) => Content | null;
  /**
   * Returns how much one replica may spend without asking the others, for data types that use
   * escrow.
   */
  readonly shareOf?: (content: Content, at: ChangeContext) => number;
  /**
   * If present, changes are queued and then applied in a batch at intervals of `every`
   * microseconds. `first` returns the id of the oldest queued change.
   */
  readonly batches?: {
    readonly every: Micros;
    readonly first: (content: Content) => OperationId | undefined;
  };
  /** The state machine of a payment that spans several services, such as a saga. Absent for plain data types. */
  readonly flow?: FlowTable;
  /** The actions of this data type that another service may call as part of a multi-step payment. */
  readonly serves?: readonly string[];
  readonly initial: (written: number) => Content;
  /** Applies a change and returns the new content, or null to refuse it. Must be deterministic. */
  readonly change: (seen: Content, change: Change, at: ChangeContext) => Content | null;
  /** Explains why `change` was refused: returns the limit that it hit, or null for insufficient funds. */
  readonly limited?: (seen: Content, change: Change) => ExceededLimit | null;
  /**
   * Merges concurrent contents. The merge must be commutative, associative and idempotent. If it is
   * absent, or the scenario does not enable it, the last write wins.
   */
  readonly join?: (a: Content, b: Content) => Content;
  /** Converts a CRDT's content when the consistency mode switches. If absent, the content is kept as is. */
  readonly move?: (content: Content, moving: ModeSwitchContext) => Content;
  /** A variant of this data type that keeps concurrent versions as siblings until the next write replaces them. */
  readonly siblings?: MergeVariant;
  /** A variant of this data type that resolves two concurrent versions by keeping the greater number. */
  readonly greatest?: MergeVariant;
  /**
   * True if this CRDT accepts plain writes. Each write is merged in as an `add` and does not
   * replace the content.
   */
  readonly mergesWrites?: true;
  /**
   * Measures how much acknowledged data is provably missing from `content`, given the requested changes (`asked`) and
   * the initial content (`first`).
   */
  readonly missing?: (
    content: Content,
    asked: readonly RequestedChange[],
    first: Content,
  ) => number;
  /**
   * Returns the stored result of operation `id`, or null if there is none yet. This function is
   * defined only by data types that deduplicate operations themselves. Such data types require a
   * replicated log.
   */
  readonly storedResult?: (
    content: Content,
    id: OperationId,
    change: Change,
  ) => ChangeResult | null;
  /**
   * Returns a change that cancels operation `id` in advance, so that the operation has no effect
   * when it arrives. Returns null if the operation has already arrived.
   */
  readonly callOff?: (content: Content, id: OperationId) => Change | null;
  /**
   * Called when the rate limit is exceeded. Returns a change to apply instead of `change`, or null
   * if `change` is exempt from the limit.
   */
  readonly decline?: (change: Change) => Change | null;
  /**
   * Lists the other services that `change` will call. The list is empty if operation `id` has
   * already started.
   */
  readonly needs?: (
    content: Content,
    key: Key,
    change: Change,
    id: OperationId,
  ) => readonly string[];
  /** Returns the calls to other services that this key's pending requests are waiting for. */
  readonly calls?: (content: Content, key: Key) => readonly ServiceCall[];
  /**
   * The bugs that can be injected into this data type, by name. Each bug overrides some of the
   * type's properties.
   */
  readonly mistakes?: Readonly<Record<string, Partial<DataKind>>>;
  /** Returns the ids of the payments that a stored value lists, as a merging ledger does. */
  readonly paymentsIn?: (content: Content) => readonly OperationId[];
  /** Formats the content for display. If absent, the content is shown as an amount in rupees. */
  readonly show?: (content: Content) => DisplayValue;
}

/**
 * A tag, which is the unique id of a change. It consists of the replica that made the change and
 * that replica's sequence number.
 */
export type ChangeTag = readonly [replica: ReplicaId, count: number];

export const compareTags = (a: ChangeTag, b: ChangeTag): number => a[0] - b[0] || a[1] - b[1];
export const isSameTag = (a: ChangeTag, b: ChangeTag): boolean => a[0] === b[0] && a[1] === b[1];

/**
 * A count for each replica, sorted by replica id. The ids can be sparse, since a Raft leader uses a
 * new id in each term.
 */
export type ReplicaCounts = readonly (readonly [replica: ReplicaId, count: number])[];

export const countForReplica = (counts: ReplicaCounts, replica: ReplicaId): number =>
  counts.find(([id]) => id === replica)?.[1] ?? 0;

export const totalOfCounts = (counts: ReplicaCounts): number =>
  counts.reduce((sum, [, count]) => sum + count, 0);

function combined(
  a: ReplicaCounts,
  b: ReplicaCounts,
  combine: (a: number, b: number) => number,
): ReplicaCounts {
  const counts = new Map(a);
  for (const [replica, count] of b) counts.set(replica, combine(counts.get(replica) ?? 0, count));
  return [...counts].sort(([id], [otherId]) => id - otherId);
}

/** Merges two sets of per-replica counts by taking each maximum. Counts only grow, so the greater is the newer. */
export const mergeCountsByMax = (a: ReplicaCounts, b: ReplicaCounts): ReplicaCounts =>
  combined(a, b, (count, other) => Math.max(count, other));

export const mergeCountsBySum = (a: ReplicaCounts, b: ReplicaCounts): ReplicaCounts =>
  combined(a, b, (count, other) => count + other);

/**
 * Returns the amount that a change subtracts, which is nonzero for a payment or a negative `add`.
 */
export function amountSubtractedBy(change: Change): number {
  if (change.kind === 'act') return 0;
  return change.kind === 'pay' ? change.amount : Math.max(0, -change.amount);
}

/** Returns the fields of `change` if it is the action called `name`, and null otherwise. */
export const actionFieldsOf = (change: Change, name: string): ChangeFields | null =>
  change.kind === 'act' && change.name === name ? change.fields : null;

/**
 * An alternative way for a data type to resolve concurrent writes. It consists of a merge function
 * (`join`) and any other properties to override. A scenario selects a variant with the `join`
 * option.
 */
export type MergeVariant = Partial<DataKind> & Required<Pick<DataKind, 'join'>>;

export type DataKindLookup = (key: Key) => DataKind;
