/**
 * Sequential specifications of collections, for the linearizability search. A specification defines
 * how a data type behaves when its operations run one at a time. To keep the search small, the
 * specifications ignore values that no operation observed, so states that differ only in such
 * values are equal.
 */
import { bisectLeft } from 'd3-array';
import { initialValueFor } from '../../history/recorded.ts';
import type { RecordedOperation } from '../../history/recorded.ts';

export interface SequentialSpec<State> {
  readonly initialState: State;
  /**
   * Returns the state after `operation`, or undefined if the operation's result is impossible in
   * `state`. An operation with an unknown outcome may have had any result.
   */
  apply(state: State, operation: RecordedOperation): State | undefined;
  isReadOnly(operation: RecordedOperation): boolean;
  /**
   * Returns the values that must be written before `operation` becomes legal in `state`. The search
   * uses this only for pruning.
   */
  requiredValues?(state: State, operation: RecordedOperation): readonly unknown[];
  /**
   * Returns true if `operation` writes the value `want`. The search calls this with the values that
   * `requiredValues` returned.
   */
  writesValue?(operation: RecordedOperation, want: unknown): boolean;
  /**
   * For an operation with an unknown outcome, returns the event index after which its effect can no
   * longer be observed. The search uses this only for pruning.
   */
  expiryIndex?(operation: RecordedOperation): number;
}

type Operations = readonly RecordedOperation[];
type Table = Readonly<Record<string, unknown>>;

const same = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);
const isRead = ({ f }: RecordedOperation): boolean => f === 'read';

/**
 * Returns the sequential specification of a string with get, put and append. An append only extends
 * the string. So a stored string can affect a later read only if that read's result starts with it.
 * All other strings are equivalent for the search, and are represented by a single state, null.
 */
export function appendableStringSpec(
  init: unknown,
  operations: Operations,
): SequentialSpec<string | null> {
  const isGet = ({ f }: RecordedOperation): boolean => f === 'get';
  const answers = operations
    .filter((operation) => isGet(operation) && operation.type === 'ok')
    .map(({ answered }) => answered as string)
    .sort();
  const isPrefixOfAnswer = (text: string): boolean =>
    answers[bisectLeft(answers, text)]?.startsWith(text) === true;
  return {
    initialState: init as string,
    isReadOnly: isGet,
    apply(state, { f, asked, answered }) {
      if (f === 'get') return state === answered ? state : undefined;
      if (f === 'append' && state === null) return null;
      const text = f === 'put' ? (asked as string) : `${state!}${asked as string}`;
      return isPrefixOfAnswer(text) ? text : null;
    },
    // An append only extends the string. So if a read's result (`answered`) does not start with
    // `state`, appends alone cannot produce it. A `put` must first replace the string with a prefix
    // of that result.
    requiredValues: (state, { answered }) =>
      state === null || !(answered as string).startsWith(state) ? [answered] : [],
    writesValue: ({ f, asked }, answer) =>
      f === 'put' && (answer as string).startsWith(asked as string),
  };
}

/**
 * Returns the sequential specification of a FIFO queue. A dequeue that returned null found the
 * queue empty.
 */
export function fifoQueueSpec(init: unknown): SequentialSpec<readonly unknown[]> {
  return {
    initialState: init as readonly unknown[],
    isReadOnly: () => false,
    apply(state, { f, type, asked, answered }) {
      if (f === 'enqueue') return [...state, asked];
      const right = type === 'info' || same(answered, state[0] ?? null);
      return right ? state.slice(1) : undefined;
    },
  };
}

/**
 * A marker in the state of an unordered queue. It records that a dequeue had an unknown outcome, so
 * any one item may be gone.
 */
const TAKEN = '';

/**
 * Returns the sequential specification of an unordered queue, in which `dequeue` returns any one
 * item and `drain` returns all items.
 */
export function unorderedQueueSpec(init: unknown): SequentialSpec<readonly string[]> {
  const text = (item: unknown): string => JSON.stringify(item);
  const without = (state: readonly string[], items: readonly unknown[]) =>
    items.reduce<readonly string[] | undefined>((left, item) => {
      const at = left?.indexOf(text(item)) ?? -1;
      return at < 0 ? undefined : left!.toSpliced(at, 1);
    }, state);
  /**
   * Applies a dequeue that found the queue empty. The state may still list some items, which
   * earlier dequeues with an unknown outcome must then have removed. Each such dequeue left one
   * `TAKEN` marker, and can account for one item. If there are fewer markers than items, the result
   * is undefined, meaning impossible.
   */
  const emptied = (state: readonly string[]): readonly string[] | undefined => {
    const left = state.filter((item) => item !== TAKEN).length;
    return 2 * left > state.length ? undefined : state.slice(0, state.length - 2 * left);
  };
  return {
    initialState: (init as readonly unknown[]).map(text).sort(),
    isReadOnly: () => false,
    apply(state, { f, type, asked, answered }) {
      if (f === 'enqueue') return [...state, text(asked)].sort();
      const taken = f === 'drain' ? state.map(() => TAKEN) : [TAKEN];
      if (type === 'info') return [...taken, ...state];
      if (f === 'dequeue') return answered === null ? emptied(state) : without(state, [answered]);
      const left = without(state, answered as readonly unknown[]);
      return left && emptied(left);
    },
  };
}

/**
 * Returns the sequential specification of a set. Its state is the sorted list of its members, each
 * as JSON.
 */
export function sequentialSetSpec(init: unknown): SequentialSpec<readonly string[]> {
  const texts = (members: unknown): string[] =>
    (members as readonly unknown[]).map((member) => JSON.stringify(member)).sort();
  return {
    initialState: texts(init),
    isReadOnly: isRead,
    apply(state, { f, asked, answered }) {
      if (f === 'read') return same(texts(answered), state) ? state : undefined;
      const others = state.filter((member) => member !== JSON.stringify(asked));
      return f === 'add' ? [...others, JSON.stringify(asked)].sort() : others;
    },
    requiredValues(state, { answered }) {
      const returned = new Set(texts(answered));
      const there = new Set(state);
      return [
        ...[...returned].filter((member) => !there.has(member)).map((member) => ['add', member]),
        ...state.filter((member) => !returned.has(member)).map((member) => ['remove', member]),
      ];
    },
    writesValue: ({ f, asked }, want) => same([f, JSON.stringify(asked)], want),
  };
}

export function sequentialCounterSpec(init: unknown): SequentialSpec<number> {
  return {
    initialState: init as number,
    isReadOnly: isRead,
    apply(state, { f, asked, answered }) {
      if (f === 'read') return state === answered ? state : undefined;
      return state + (asked as number);
    },
  };
}

/**
 * Returns the sequential specification of a bank without overdrafts. If the initial balances are
 * unknown, the state is null until the first read.
 */
export function bankSpec(init: unknown, operations: Operations): SequentialSpec<Table | null> {
  const answers =
    init === null
      ? operations.filter((operation) => isRead(operation) && operation.type === 'ok')
      : [];
  const known = answers.reduce((first, { end }) => Math.min(first, end), Infinity);
  const mayBeFirst = new Set(answers.filter(({ call }) => call < known));
  return {
    initialState: init as Table | null,
    isReadOnly: (operation) => isRead(operation) && !mayBeFirst.has(operation),
    apply(state, { f, asked, answered }) {
      if (state === null) return f === 'read' ? sorted(answered as Table) : null;
      if (f === 'read') return same(sorted(answered as Table), sorted(state)) ? state : undefined;
      const { from, to, amount } = asked as { from: string; to: string; amount: number };
      const balance = (table: Table, account: string): number => (table[account] ?? 0) as number;
      if (balance(state, from) < amount) return undefined;
      const paid = { ...state, [from]: balance(state, from) - amount };
      return sorted({ ...paid, [to]: balance(paid, to) + amount });
    },
  };
}

interface Step {
  readonly isReadStep: boolean;
  readonly key: string;
  readonly value: string;
}

/**
 * Returns the sequential specification of transactions on several registers. By default, a read of
 * null is ignored. If `isNilSeen` is set, such a read means that the register was never written.
 */
export function multiRegisterSpec(
  init: unknown,
  operations: Operations,
  isNilSeen = false,
): SequentialSpec<Readonly<Record<string, string | null>>> {
  const steps = new Map(operations.map((operation) => [operation, stepsOf(operation, isNilSeen)]));
  /** The values that reads of each key have returned. */
  const returned = new Map<string, Set<string>>();
  const lastRead = new Map<string, number>();
  for (const [{ end }, operationSteps] of steps) {
    for (const { isReadStep, key, value } of operationSteps) {
      if (!isReadStep) continue;
      returned.set(key, (returned.get(key) ?? new Set<string>()).add(value));
      lastRead.set(key, Math.max(end, readUntil(key)));
    }
  }
  function readUntil(key: string): number {
    return lastRead.get(key) ?? -1;
  }
  const valueIn = (state: Readonly<Record<string, string | null>>, key: string) =>
    Object.hasOwn(state, key) ? state[key] : JSON.stringify(initialValueFor(init, key));
  return {
    initialState: {},
    isReadOnly: (operation) => steps.get(operation)!.every(({ isReadStep }) => isReadStep),
    apply(state, operation) {
      let after: Record<string, string | null> | undefined;
      for (const { isReadStep, key, value } of steps.get(operation)!) {
        if (isReadStep) {
          if (valueIn(after ?? state, key) !== value) return undefined;
        } else {
          after ??= { ...state };
          after[key] = returned.get(key)?.has(value) ? value : null;
        }
      }
      // To keep the state small, drop the keys that are never read again. Skip this for a read-only
      // transaction, because the search assumes that a read-only operation leaves `state`
      // unchanged.
      if (!after) return state;
      const live: typeof after = {};
      for (const key of Object.keys(after).sort())
        if (readUntil(key) > operation.call) live[key] = after[key] ?? null;
      return live;
    },
    expiryIndex: (operation) =>
      Math.max(-1, ...steps.get(operation)!.map(({ key }) => readUntil(key))),
    requiredValues(state, operation) {
      const own = new Set<string>();
      return steps.get(operation)!.filter(({ isReadStep, key, value }) => {
        if (!isReadStep) own.add(key);
        return isReadStep && !own.has(key) && valueIn(state, key) !== value;
      });
    },
    writesValue(operation, want) {
      const { key, value } = want as Step;
      return steps
        .get(operation)!
        .some((step) => !step.isReadStep && step.key === key && step.value === value);
    },
  };
}

function stepsOf(
  { type, asked, answered }: RecordedOperation,
  isNilSeen: boolean,
): readonly Step[] {
  const returned = type === 'ok';
  return ((returned ? answered : asked) as readonly (readonly unknown[])[])
    .map(([f, key, value]) => {
      return {
        isReadStep: f === 'read' || f === 'r',
        key: String(key),
        value: JSON.stringify(value ?? null),
      };
    })
    .filter(
      ({ isReadStep, value }) => !isReadStep || (returned && (isNilSeen || value !== 'null')),
    );
}

/** Sorts the keys so that equal tables serialise identically. */
function sorted<Value>(table: Readonly<Record<string, Value>>): Readonly<Record<string, Value>> {
  return Object.fromEntries(Object.entries(table).sort(([a], [b]) => (a < b ? -1 : 1)));
}
