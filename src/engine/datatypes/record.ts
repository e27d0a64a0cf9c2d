import { CALLERS, STEPS, clientOf, operationId, ordinalOf } from '../model.ts';
import type {
  AgreesBy,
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

export type DisplayValue =
  | { readonly as: 'list'; readonly items: readonly string[] }
  /** Conflicting versions (siblings), one per item. `all` is the union of their elements. */
  | {
      readonly as: 'versions';
      readonly items: readonly string[];
      readonly all: readonly string[];
    }
  | { readonly as: 'lines'; readonly items: readonly string[] };

export interface ActionSpec {
  readonly name: string;
  /** The action's input fields, in the order in which the user fills them in. */
  readonly fields: readonly ActField[];
}

export interface ActField {
  readonly name: string;
  /** The field's type. `place`: a zero-based character index in a text. `key`: another key of the same service. */
  readonly is: 'text' | 'place' | 'count' | 'key';
}

export interface ChangeContext {
  /**
   * The change's author: the replica's id or, under Raft, an id for the leader's term. An author has seen all its own
   * earlier changes.
   */
  readonly replica: ReplicaId;
  /** Number of replicas. Absent under a replicated log, which acts for all of them. */
  readonly copies?: number;
  readonly id?: OperationId;
  /** The requesting client and the content it last saw for this key, if known. */
  readonly client?: ClientId;
  readonly shown?: Content;
  /** The replica's clock. Absent under a replicated log. */
  readonly now?: Micros;
  /** Each other replica's last known content, or null. Set if `needsOthers`, except under a replicated log. */
  readonly others?: readonly (Content | null)[];
}

export interface ReachablePeers {
  readonly replica: ReplicaId;
  readonly copies: number;
  readonly heard: readonly ReplicaId[];
}

export interface KindOptions {
  readonly join?: string;
  readonly limit?: number | 'share';
  readonly every?: Micros;
  readonly idempotent?: boolean;
  readonly flow?: FlowTable;
}

export interface ModeSwitchContext {
  readonly replica: ReplicaId;
  readonly copies: number;
  /** Time of the consistency mode switch. Equal on all replicas, so it identifies the switch. */
  readonly since: Micros;
  /** `log`: a replicated log orders all changes. `versions`: each replica answers independently. */
  readonly to: AgreesBy;
}

export interface RequestedChange {
  readonly id: OperationId;
  readonly change: Change;
  readonly outcome: Outcome | null;
  readonly from: Micros;
  readonly to: Micros;
}

/** A request to another service. The result is delivered to the calling key as an action named `returned`. */
export interface Call {
  /** Idempotency key: the same for every caller and retry. */
  readonly id: OperationId;
  readonly service: string;
  readonly key: Key;
  readonly change: Change;
  /** The payment stage that makes this call. Timeout and backoff restart with each stage. */
  readonly stage: string;
  /** Backoff between attempts; the last pause repeats. */
  readonly pauses: readonly Micros[];
  /** Time before the stage's first attempt. */
  readonly delay?: Micros;
  /** If true, skip the nearest replica at first, because it has not been answering. */
  readonly elsewhere?: boolean;
  /** Timeout after which the call is reported to the caller as unanswered. */
  readonly patience?: Micros;
}

/** The operation id of one step of a payment, as seen by the bank that performs it. */
export const stepId = (payment: OperationId, step: number): OperationId =>
  operationId(CALLERS + clientOf(payment), STEPS * ordinalOf(payment) + step);

export const bankOf = (address: Key): string => address.slice(0, address.indexOf(':'));

export type ChangeResult =
  | 'ok'
  | 'insufficient'
  | 'returned'
  | 'overload'
  | 'partition-limit'
  | 'timed-out';

/** The limit that blocked a change. The request ends as `failed`, not `declined` (insufficient funds). */
export type Limited =
  | { readonly why: 'partition-limit' | 'share-limit' }
  | { readonly why: 'size-limit'; readonly limit: number };

export const sizeLimit = (limit: number): Limited => ({ why: 'size-limit', limit });

/** The result of a call to another service: accepted, declined or timed out. */
export type Returned = 'yes' | 'no' | 'silent';

export interface Kind {
  readonly name: string;
  /** What the key counts, if the scenario says so. An account or a ledger without a unit holds rupees. */
  readonly unit?: string;
  /** Actions that clients may request; absent means pay and add. Append only: share links use the indices. */
  readonly acts?: readonly ActionSpec[];
  /** If set, clients may send only these requests, and no plain writes. */
  readonly only?: readonly ('pay' | 'add')[];
  /** Returns the members of this data type to override, given the scenario's options. */
  readonly under?: (options: KindOptions) => Partial<Kind>;
  /** Set if a CRDT must know what other replicas have confirmed to decide whether to refuse a change. */
  readonly needsOthers?: true;
  /** A CRDT's background change, made by each replica once a second. Returns null for no change. */
  readonly tend?: (content: Content, among: ReachablePeers) => Content | null;
  /** If set, changes are queued and applied in a batch each `every` µs. `first` returns the oldest queued one. */
  readonly batches?: {
    readonly every: Micros;
    readonly first: (content: Content) => OperationId | undefined;
  };
  /** For a data type that calls other services: the state machine of its multi-step payment. */
  readonly flow?: FlowTable;
  /** The actions that another service's multi-step payment may call on this data type. */
  readonly serves?: readonly string[];
  readonly initial: (written: number) => Content;
  /** Applies a change and returns the new content, or null to refuse it. Must be deterministic. */
  readonly change: (seen: Content, change: Change, at: ChangeContext) => Content | null;
  /** Called after `change` returns null: the limit that was hit. Null or absent means an insufficient balance. */
  readonly limited?: (seen: Content, change: Change) => Limited | null;
  /**
   * Merges concurrent contents; must be commutative, associative and idempotent. If absent, or not enabled by the
   * scenario, the last write wins.
   */
  readonly join?: (a: Content, b: Content) => Content;
  /** Converts a CRDT's content when the consistency mode switches. If absent, the content is kept as is. */
  readonly move?: (content: Content, moving: ModeSwitchContext) => Content;
  /** Variant that keeps concurrent versions as siblings until the next write. */
  readonly siblings?: Siblings;
  /** Variant in which the greater of two numbers wins. */
  readonly greatest?: Siblings;
  /** If set, a CRDT write merges with the current content instead of replacing it (it is sent as an `add`). */
  readonly mergesWrites?: true;
  /** Number of acknowledged changes provably missing from a replica whose initial content was `first`. */
  readonly missing?: (
    content: Content,
    asked: readonly RequestedChange[],
    first: Content,
  ) => number;
  /**
   * Looks up the stored result of operation `id`; null while undecided. Only data types that deduplicate their own
   * operations define this, and they require a replicated log.
   */
  readonly told?: (content: Content, id: OperationId, change: Change) => ChangeResult | null;
  /** Returns a change that cancels operation `id` should it arrive later; null if it has already arrived. */
  readonly callOff?: (content: Content, id: OperationId) => Change | null;
  /** The change to record instead when the service is overloaded; null if `change` is never declined. */
  readonly decline?: (change: Change) => Change | null;
  /** The services that a change needs in order to complete; empty if it is already in progress. */
  readonly needs?: (
    content: Content,
    key: Key,
    change: Change,
    id: OperationId,
  ) => readonly string[];
  /** The calls to other services that this key's pending requests are waiting for. */
  readonly calls?: (content: Content, key: Key) => readonly Call[];
  readonly mistakes?: Readonly<Record<string, Partial<Kind>>>;
  /** Formats the content for display. If absent, the content is shown as an amount in rupees. */
  readonly show?: (content: Content) => DisplayValue;
}

/** Uniquely identifies a change: its replica and that replica's sequence number. */
export type ChangeTag = readonly [replica: ReplicaId, count: number];

export const byTag = (a: ChangeTag, b: ChangeTag): number => a[0] - b[0] || a[1] - b[1];
export const isTag = (a: ChangeTag, b: ChangeTag): boolean => a[0] === b[0] && a[1] === b[1];

/** Counts by replica id, sorted by id. Sparse, because under Raft the ids are terms and can be large. */
export type Counts = readonly (readonly [replica: ReplicaId, count: number])[];

export const countOf = (counts: Counts, replica: ReplicaId): number =>
  counts.find(([one]) => one === replica)?.[1] ?? 0;

export const sumOf = (counts: Counts): number => counts.reduce((sum, [, count]) => sum + count, 0);

export function combined(a: Counts, b: Counts, combine: (a: number, b: number) => number): Counts {
  const counts = new Map(a);
  for (const [replica, count] of b) counts.set(replica, combine(counts.get(replica) ?? 0, count));
  return [...counts].sort(([one], [other]) => one - other);
}

/** Per-replica maximum; a replica's greater count is its newer one. */
export const greater = (a: Counts, b: Counts): Counts =>
  combined(a, b, (one, other) => Math.max(one, other));

export const sums = (a: Counts, b: Counts): Counts => combined(a, b, (one, other) => one + other);

/** The amount that a change subtracts: a payment, or a negative `add`. */
export function takenBy(change: Change): number {
  if (change.kind === 'act') return 0;
  return change.kind === 'pay' ? change.amount : Math.max(0, -change.amount);
}

export const actionFieldsOf = (change: Change, name: string): ChangeFields | null =>
  change.kind === 'act' && change.name === name ? change.fields : null;

/** Overrides that give a data type another conflict rule, selected by the scenario's `join` option. */
export type Siblings = Partial<Kind> & Required<Pick<Kind, 'join'>>;

export type KindOf = (key: Key) => Kind;
