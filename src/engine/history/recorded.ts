/**
 * Histories as files carry them: ours, Jepsen's, anybody's. Values are plain data, processes are
 * whatever the recorder called them, and the order of events is real time: an event's position is its
 * instant, so there are no ties.
 */

/** What the recorded system promised to be; each has its sequential specification in `checker/`. */
export type RecordedModel =
  | 'register'
  | 'update-register'
  | 'cas-register'
  | 'cas-jepsen'
  | 'cas-strict'
  | 'kv-append'
  | 'mutex'
  | 'multi-register'
  | 'rw-register'
  | 'list-append'
  | 'queue'
  | 'unordered-queue'
  | 'bank'
  | 'set'
  | 'counter'
  /** They promise only that replicas converge, as Maelstrom's sets, broadcast and counters do. */
  | 'eventual-set'
  | 'eventual-counter'
  /** CRDTs and payments of a simulated run: they are no registers, and the live check passes over them too. */
  | 'unchecked'
  /** CRDTs, as earlier releases exported them. */
  | 'merging';

/** One line of a log. */
export interface RecordedEvent {
  /** At most one operation of a process is open; after `info` its name never returns. */
  readonly process: number | string;
  /** `info`: nobody knows; it may take effect at any later time, or never. */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** read, write, update, cas, get, put, append, acquire, release, txn, transfer, add, ... */
  readonly f: string;
  readonly value: unknown;
  /** Which of several independent objects; null where the history has only one. */
  readonly key: string | null;
  /** A read made after the system was given time to settle (Jepsen's `:final? true`). */
  readonly isFinal?: true;
}

export interface RecordedHistory {
  readonly id: string;
  readonly model: RecordedModel;
  /** The state before the first event: a value, or what the model says. */
  readonly init: unknown;
  readonly events: readonly RecordedEvent[];
  /** Of transactions whose invocations were not recorded: positions order only each process's own. */
  readonly isUntimed?: true;
}

type Table = Readonly<Record<string, unknown>>;

/** A value as a table, if it is one. */
export function tableOf(value: unknown): Table | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Table)
    : null;
}

/** What there was under a key at first: a table says it of each key, anything else of all. */
export function firstUnder(init: unknown, key: string | null): unknown {
  const table = key === null ? null : tableOf(init);
  return table ? (table[key!] ?? null) : init;
}

/** An operation with its interval, paired from two events. */
export interface RecordedOperation {
  /** Position among the history's operations, in the order of invocation. */
  readonly index: number;
  readonly process: number | string;
  readonly f: string;
  readonly key: string | null;
  /** What the invocation carried, and what the completion did (null without one). */
  readonly asked: unknown;
  readonly answered: unknown;
  /** An operation that never completed is `info`. */
  readonly type: 'ok' | 'fail' | 'info';
  /** Positions of its two events; `end` is Infinity where nobody knows whether it happened. */
  readonly call: number;
  readonly end: number;
}

/** Pairs the events of a history, which must be well-formed: the reader of files has seen to that. */
export function operationsOf(events: readonly RecordedEvent[]): RecordedOperation[] {
  const operations: RecordedOperation[] = [];
  const open = new Map<number | string, number>();
  events.forEach((event, position) => {
    const { process, type, f, key, value } = event;
    if (type === 'invoke') {
      const index = operations.length;
      open.set(process, index);
      operations.push({
        index,
        process,
        f,
        key,
        asked: value,
        answered: null,
        type: 'info',
        call: position,
        end: Infinity,
      });
      return;
    }
    const index = open.get(process);
    if (index === undefined) throw new Error(`event ${position} completes nothing`);
    open.delete(process);
    if (type === 'info') return;
    operations[index] = { ...operations[index]!, type, answered: value, end: position };
  });
  return operations;
}

/** Events or operations by the object that they are about, each group in the given order. */
export function byKey<Item extends { readonly key: string | null }>(
  items: readonly Item[],
): Map<string | null, Item[]> {
  const groups = new Map<string | null, Item[]>();
  for (const item of items) {
    const group = groups.get(item.key);
    if (group) group.push(item);
    else groups.set(item.key, [item]);
  }
  return groups;
}
