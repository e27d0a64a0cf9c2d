/**
 * The types of a history as it is stored in a file, whether that file comes from this app, from
 * Jepsen or from another tool. Values are plain data, and process names are arbitrary. An event's
 * index serves as its time, so no two events are simultaneous.
 */

/**
 * The data type against which a recorded history is checked. The specification of each data type is
 * in `checker/`.
 */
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
  /** The two `eventual-` models guarantee only convergence, like Maelstrom's set, broadcast and counter workloads. */
  | 'eventual-set'
  | 'eventual-counter'
  /**
   * The model of an exported run that used CRDTs or multi-step payments. Such data does not behave
   * like a register, so linearizability is not checked.
   */
  | 'unchecked'
  /** The model name that earlier releases used when exporting CRDT histories. */
  | 'merging';

export interface RecordedEvent {
  /**
   * The process (client) to which the event belongs. A process has at most one open operation, and
   * starts no further operations after an `info` event (an unknown outcome).
   */
  readonly process: number | string;
  /** `info` means an unknown outcome: the operation may take effect at any later time, or never. */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  /** The operation's name: read, write, update, cas, get, put, append, acquire, release, txn, transfer, add, ... */
  readonly f: string;
  readonly value: unknown;
  /**
   * The key of the object, such as a register, that the event concerns. It is null if the history
   * has only one object.
   */
  readonly key: string | null;
  /**
   * Set on a read that was made after the system was given time to settle (Jepsen's `:final?
   * true`).
   */
  readonly isFinal?: true;
}

export interface RecordedHistory {
  readonly id: string;
  readonly model: RecordedModel;
  readonly init: unknown;
  readonly events: readonly RecordedEvent[];
  /**
   * Set if the invocations were not recorded. The event indices then give only the order within
   * each process, and not the real-time order.
   */
  readonly isUntimed?: true;
}

type Table = Readonly<Record<string, unknown>>;

function tableOf(value: unknown): Table | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Table)
    : null;
}

/**
 * Returns the initial value of `key`. `init` is either an object with a value for each key, or a
 * single value for all keys.
 */
export function initialValueFor(init: unknown, key: string | null): unknown {
  const table = key === null ? null : tableOf(init);
  return table ? (table[key!] ?? null) : init;
}

export interface RecordedOperation {
  /** The operation's index among all operations of the history, in order of invocation. */
  readonly index: number;
  readonly process: number | string;
  readonly f: string;
  readonly key: string | null;
  /** `asked` is the value in the invocation event; `answered` is the value in the completion event, or null. */
  readonly asked: unknown;
  readonly answered: unknown;
  /** The outcome, in Jepsen's terms. `info` means unknown, which includes an operation that never completed. */
  readonly type: 'ok' | 'fail' | 'info';
  /** Indices of the invocation and completion events. `end` is Infinity if the outcome is unknown. */
  readonly call: number;
  readonly end: number;
}

type OpenOperation = { -readonly [Field in keyof RecordedOperation]: RecordedOperation[Field] };

/** Pairs invocations with completions. The events must be well-formed, which the file reader ensures. */
export function recordedOperationsOf(events: readonly RecordedEvent[]): RecordedOperation[] {
  const operations: RecordedOperation[] = [];
  /** The open operation of each process. Entries are overwritten, since deleting them is slow. */
  const open = new Map<number | string, OpenOperation | undefined>();
  events.forEach((event, position) => {
    const { process, type, f, key, value } = event;
    if (type === 'invoke') {
      const invoked: OpenOperation = {
        index: operations.length,
        process,
        f,
        key,
        asked: value,
        answered: null,
        type: 'info',
        call: position,
        end: Infinity,
      };
      open.set(process, invoked);
      operations.push(invoked);
      return;
    }
    const operation = open.get(process);
    if (!operation) throw new Error(`event ${position} completes nothing`);
    open.set(process, undefined);
    if (type === 'info') return;
    operation.type = type;
    operation.answered = value;
    operation.end = position;
  });
  return operations;
}

export function groupByKey<Item extends { readonly key: string | null }>(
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
