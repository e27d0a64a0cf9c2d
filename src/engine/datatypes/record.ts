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
  /** A list of user-supplied strings or numbers. */
  | { readonly as: 'list'; readonly items: readonly string[] }
  /** Conflicting versions (siblings), one per item. `all` is the union of their elements. */
  | {
      readonly as: 'versions';
      readonly items: readonly string[];
      readonly all: readonly string[];
    }
  /** A text, split into at least one line. */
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
   * The id under which the change is recorded: the replica making it or, under Raft, an id for the leader's term. Each
   * id has seen all its own earlier changes.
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
  /**
   * If the data type sets `needsOthers`: each other replica's content as known here, or null. Absent under a
   * replicated log.
   */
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
  /** The stage of the multi-step payment that makes the call. Timeout and backoff restart in the next stage. */
  readonly stage: string;
  /** Backoff between attempts; the last pause repeats. */
  readonly pauses: readonly Micros[];
  /** Time before the stage's first attempt. */
  readonly delay?: Micros;
  /** Do not try the nearest replica first, because it has not been answering. */
  readonly elsewhere?: boolean;
  /** Timeout after which the calling key is told that the call went unanswered. */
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

/**
 * The reason why a limit blocked a change. Such a request ends as `failed`, whereas insufficient funds make it
 * `declined`.
 */
export type Limited =
  | { readonly why: 'partition-limit' | 'share-limit' }
  | { readonly why: 'size-limit'; readonly limit: number };

export const sizeLimit = (limit: number): Limited => ({ why: 'size-limit', limit });

/** The result of a call, as reported by the action `returned`. */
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
  /** For data types that merge (CRDTs): set if refusing a change depends on what other replicas have confirmed. */
  readonly needsOthers?: true;
  /**
   * For data types that merge (CRDTs): a background change that each replica makes once a second. Returns null for
   * no change.
   */
  readonly tend?: (content: Content, among: ReachablePeers) => Content | null;
  /** If set, changes are queued and then applied together once per `every`. `first` returns the oldest queued change. */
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
  /**
   * For a CRDT: converts a replica's content for every key when the consistency mode switches. If absent, content
   * carries over as it is.
   */
  readonly move?: (content: Content, moving: ModeSwitchContext) => Content;
  /** Variant that keeps concurrent versions as siblings until the next write. */
  readonly siblings?: Siblings;
  /** Variant in which the greater of two numbers wins. */
  readonly greatest?: Siblings;
  /**
   * For data types that merge (CRDTs): a write is sent as an `add` of its value, which merges with the current
   * content.
   */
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
  /**
   * Returns a change that cancels operation `id` in advance, in case it arrives later; null if it has already
   * arrived.
   */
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
  /** Overrides for injected bugs, by bug name. */
  readonly mistakes?: Readonly<Record<string, Partial<Kind>>>;
  /** Formats the content for display. If absent, the content is shown as an amount in rupees. */
  readonly show?: (content: Content) => DisplayValue;
}

/** Uniquely identifies a change: its replica and that replica's sequence number. */
export type ChangeTag = readonly [replica: ReplicaId, count: number];

export const byTag = (a: ChangeTag, b: ChangeTag): number => a[0] - b[0] || a[1] - b[1];
export const isTag = (a: ChangeTag, b: ChangeTag): boolean => a[0] === b[0] && a[1] === b[1];

/** A sparse map from replica to count, sorted by replica. Ids can be large: a log uses its terms as ids. */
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

/**
 * Overrides of a data type's members that give it another conflict rule, such as keeping siblings. The scenario's
 * `join` option selects them.
 */
export type Siblings = Partial<Kind> & Required<Pick<Kind, 'join'>>;

export type KindOf = (key: Key) => Kind;
