/**
 * A kind of data as the rest of the engine knows it: one record, in the folder of the kind. What a key holds
 * is the kind's own; protocols carry it, and ask the kind what a change makes of it.
 */
import { CALLERS, STEPS, clientOf, operationId, ordinalOf } from '../model.ts';
import type {
  Change,
  ClientId,
  Content,
  Fields,
  Key,
  Micros,
  OperationId,
  Outcome,
  ReplicaId,
} from '../model.ts';
import type { FlowTable } from './flow/table.ts';

/** What is shown of a content that is more than its number, in the few forms that the page draws. */
export type Shown =
  /** Things as they are: people's own words, or numbers. */
  | { readonly as: 'list'; readonly items: readonly string[] }
  /** Several versions of one thing, each in a line: somebody has to decide. `all`: what is on any of them. */
  | {
      readonly as: 'versions';
      readonly items: readonly string[];
      readonly all: readonly string[];
    }
  /** A text that people write, line by line; at least one. */
  | { readonly as: 'lines'; readonly items: readonly string[] };

/** What a phone offers to do with a key, and what it asks for then. */
export interface ActForm {
  readonly name: string;
  /** Filled in in this order. */
  readonly fields: readonly ActField[];
}

export interface ActField {
  readonly name: string;
  /** `place`: of a sign in the text that was shown, from 0 on. `key`: another one of the same service. */
  readonly is: 'text' | 'place' | 'count' | 'key';
}

/** Where a change is made. */
export interface At {
  /** Who makes it: all earlier changes of this one are in what it sees. Each term of a log is another. */
  readonly replica: ReplicaId;
  /** How many copies there are; absent: a log, which counts for all. */
  readonly copies?: number;
  /** Of the change. */
  readonly id?: OperationId;
  /** Whose change it is, and what they saw last of the key; absent: nobody said. */
  readonly client?: ClientId;
  readonly shown?: Content;
  /** By the copy's clock; a log has none. */
  readonly now?: Micros;
  /** Of a kind that `needsOthers`: what each other copy is known to have; null: nothing. Absent under a log. */
  readonly others?: readonly (Content | null)[];
}

/** A copy, and those of the others that it hears. */
export interface Among {
  readonly replica: ReplicaId;
  readonly copies: number;
  readonly heard: readonly ReplicaId[];
}

/** What a scenario says of a group of keys, as far as their kind of data goes by it. */
export interface Options {
  readonly join?: string;
  readonly limit?: number | 'share';
  readonly every?: Micros;
  readonly flow?: FlowTable;
}

/** A rule that answers from now on, and the copy that goes over to it. */
export interface Moving {
  readonly replica: ReplicaId;
  readonly copies: number;
  /** When it began, for all: two have different ones. */
  readonly since: Micros;
  /** `log`: one order for all; `versions`: each copy answers by itself. */
  readonly to: 'log' | 'versions';
}

/** A change that somebody asked for, and what they know of it. */
export interface Asked {
  readonly id: OperationId;
  readonly change: Change;
  readonly outcome: Outcome | null;
  readonly from: Micros;
  readonly to: Micros;
}

/** What another service is asked to do. The act `returned` tells the key what became of it. */
export interface Call {
  /** The same whoever asks, and however often. */
  readonly id: OperationId;
  readonly service: string;
  readonly key: Key;
  readonly change: Change;
  /** The stage that makes it; in the next one its timeout and its pauses begin anew. */
  readonly stage: string;
  /** Pauses from one time of asking to the next; the last is repeated. */
  readonly pauses: readonly Micros[];
  /** Not first of the nearest copy, which has been silent. */
  readonly elsewhere?: boolean;
  /** After so long without a yes or no the key is told that nobody answers. */
  readonly patience?: Micros;
}

/** Id of a step of a payment, at the bank that is asked for it. */
export const stepId = (payment: OperationId, step: number): OperationId =>
  operationId(CALLERS + clientOf(payment), STEPS * ordinalOf(payment) + step);

/** Which service keeps the account with this address. */
export const bankOf = (address: Key): string => address.slice(0, address.indexOf(':'));

/** Yes, or why not. */
export type Told = 'ok' | 'insufficient' | 'returned' | 'overload' | 'partition-limit';

/** A limit of the system stood in the way of a change. That is a failure, and no answer about the data. */
export type Limited =
  | { readonly why: 'partition-limit' | 'share-limit' }
  | { readonly why: 'size-limit'; readonly limit: number };

export const sizeLimit = (limit: number): Limited => ({ why: 'size-limit', limit });

/** What the act `returned` says of a call. */
export type Returned = 'yes' | 'no' | 'silent';

export interface Kind {
  readonly name: string;
  /** Links count by position: only ever append. Absent: people pay from it, and add to it. */
  readonly acts?: readonly ActForm[];
  /** Of a kind without acts that keeps each change: what people may ask for. Nobody replaces it. */
  readonly only?: readonly ('pay' | 'add')[];
  /** What is otherwise with these options. */
  readonly under?: (options: Options) => Partial<Kind>;
  /** Where it merges: its "no" rests on what other copies have confirmed. */
  readonly needsOthers?: true;
  /** Where it merges: what a copy changes by itself, once a second; null: nothing. */
  readonly tend?: (content: Content, among: Among) => Content | null;
  /** Changes wait for the act `batch`, which a log gives it at set times. `first`: the oldest that waits. */
  readonly batches?: {
    readonly every: Micros;
    readonly first: (content: Content) => OperationId | undefined;
  };
  /** Of a kind that calls: the table that it executes. */
  readonly flow?: FlowTable;
  /** The acts that a flow may call. */
  readonly serves?: readonly string[];
  /** What a key holds for which the scenario gives this number. */
  readonly initial: (written: number) => Content;
  /** What a change leaves behind; null: the answer is no. The same for the same arguments. */
  readonly change: (seen: Content, change: Change, at: At) => Content | null;
  /** Asked when `change` gave null: the limit that refused it. Null, and absent: there was too little. */
  readonly limited?: (seen: Content, change: Change) => Limited | null;
  /**
   * What two contents that know nothing of each other come to. Whatever the order, the grouping or the
   * repetition: the same. Absent, and where a scenario does not ask for it: the later write wins.
   */
  readonly join?: (a: Content, b: Content) => Content;
  /**
   * Where it merges: what a copy makes of its content as it goes over to another rule, whether or not anybody
   * ever changed it. Absent: it keeps what was changed.
   */
  readonly move?: (content: Content, moving: Moving) => Content;
  /** The same where both of two versions that know nothing of each other stay until somebody writes the next. */
  readonly siblings?: Siblings;
  /** The same where the greater of two numbers wins. */
  readonly greatest?: Siblings;
  /** Where it merges: a write is sent as an `add` of its number, which merges with what is there. */
  readonly mergesWrites?: true;
  /** How many confirmed changes a copy lacks that began with `first`, for all that can be told from outside. */
  readonly missing?: (content: Content, asked: readonly Asked[], first: Content) => number;
  /**
   * Of a kind that keeps each change with what was said to it: that, or null while nobody can say. Such a
   * change may come twice, late, or after what undoes it. Only a log keeps such kinds.
   */
  readonly told?: (content: Content, id: OperationId, change: Change) => Told | null;
  /** What keeps a change that the content knows nothing of from happening later; null: it is known. */
  readonly callOff?: (content: Content, id: OperationId) => Change | null;
  /** What is kept in place of a change that the service has no time for; null: it is never declined. */
  readonly decline?: (change: Change) => Change | null;
  /** Services without which a change cannot end; none if it is under way already. */
  readonly needs?: (
    content: Content,
    key: Key,
    change: Change,
    id: OperationId,
  ) => readonly string[];
  /** What other services have to do now, so that what was asked of this key can end. */
  readonly calls?: (content: Content, key: Key) => readonly Call[];
  /** What is otherwise with a well-known mistake, by its name. */
  readonly mistakes?: Readonly<Record<string, Partial<Kind>>>;
  /** Absent: the number is all, and is rupees. */
  readonly show?: (content: Content) => Shown;
}

/** Who made a change, and the how-manieth of that copy's it was: no two changes share one. */
export type Tag = readonly [replica: ReplicaId, count: number];

/** The same order at every copy. */
export const byTag = (a: Tag, b: Tag): number => a[0] - b[0] || a[1] - b[1];
export const isTag = (a: Tag, b: Tag): boolean => a[0] === b[0] && a[1] === b[1];

/**
 * A number for each replica that has one, by replica. Few do, and their own numbers may be great: a log's
 * changes are made in the name of its terms.
 */
export type Counts = readonly (readonly [replica: ReplicaId, count: number])[];

export const countOf = (counts: Counts, replica: ReplicaId): number =>
  counts.find(([one]) => one === replica)?.[1] ?? 0;

export const sumOf = (counts: Counts): number => counts.reduce((sum, [, count]) => sum + count, 0);

/** What `way` makes of the two numbers of each replica. */
export function combined(a: Counts, b: Counts, way: (a: number, b: number) => number): Counts {
  const counts = new Map(a);
  for (const [replica, count] of b) counts.set(replica, way(counts.get(replica) ?? 0, count));
  return [...counts].sort(([one], [other]) => one - other);
}

/** Of two numbers that came from one replica the greater is the newer. */
export const greater = (a: Counts, b: Counts): Counts =>
  combined(a, b, (one, other) => Math.max(one, other));

export const sums = (a: Counts, b: Counts): Counts => combined(a, b, (one, other) => one + other);

/** What a change takes from a number: a negative `add` takes as a payment does. */
export function takenBy(change: Change): number {
  if (change.kind === 'act') return 0;
  return change.kind === 'pay' ? change.amount : Math.max(0, -change.amount);
}

/** The fields of an act of that name, if it is one; else null. */
export const fieldsOf = (change: Change, name: string): Fields | null =>
  change.kind === 'act' && change.name === name ? change.fields : null;

/** What a kind does otherwise under a `join` other than `merge`. */
export type Siblings = Partial<Kind> & Required<Pick<Kind, 'join'>>;

export type KindOf = (key: Key) => Kind;
