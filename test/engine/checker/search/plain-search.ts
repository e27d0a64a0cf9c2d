/** Independent reference linearizability checker: Wing & Gong search with Lowe's memoization. */
import type { RecordedEvent, RecordedModel } from '../../../../src/engine/internal.ts';

/** An operation's result and the model's next state. Null means that the operation is refused and changes nothing. */
type Reaction = readonly [answer: unknown, state: unknown] | null;
type Table = Readonly<Record<string, unknown>>;

function register(state: unknown, f: string, asked: unknown): Reaction {
  if (f === 'read') return [state, state];
  if (f === 'write') return [asked, asked];
  if (f === 'update') return [[state, asked], asked];
  const [expected, made] = asked as [unknown, unknown];
  return state === expected ? [asked, made] : null;
}

function transaction(
  state: Table,
  _: string,
  asked: readonly [string, string, unknown][],
): Reaction {
  const after: Record<string, unknown> = { ...state };
  const answer = asked.map(([f, key, value]) => {
    if (f === 'w') after[key] = value;
    if (f === 'append') after[key] = [...((after[key] ?? []) as unknown[]), value];
    return [f, key, f === 'r' ? (after[key] ?? null) : value];
  });
  return [answer, after];
}

/** The deterministic data models: in these, the current state alone determines what an operation returns. */
export type PlainModel = Exclude<
  RecordedModel,
  'unordered-queue' | 'unchecked' | 'merging' | 'eventual-set' | 'eventual-counter'
>;

const OBJECTS: Readonly<Record<PlainModel, (state: never, f: string, asked: never) => Reaction>> = {
  register,
  'update-register': register,
  'cas-register': register,
  'cas-jepsen': register,
  'cas-strict': register,
  'kv-append': (state: string, f, asked: string) =>
    f === 'get' ? [state, state] : [asked, f === 'put' ? asked : state + asked],
  mutex: (state: 'held' | null, f) => {
    if (f === 'acquire') return state === null ? [null, 'held'] : null;
    return state === null ? null : [null, null];
  },
  'multi-register': (state: Table, _, asked: readonly [string, string, unknown][]) => {
    const after: Record<string, unknown> = { ...state };
    const answer = asked.map(([f, key, value]) => {
      if (f === 'write') after[key] = value;
      return [f, key, after[key]];
    });
    return [answer, after];
  },
  'rw-register': transaction,
  'list-append': transaction,
  queue: (state: readonly unknown[], f, asked) =>
    f === 'enqueue' ? [asked, [...state, asked]] : [state[0] ?? null, state.slice(1)],
  bank: (state: Table, f, asked: { from: string; to: string; amount: number }) => {
    if (f === 'read') return [state, state];
    const { from, to, amount } = asked;
    if ((state[from] as number) < amount) return null;
    const paid = { ...state, [from]: (state[from] as number) - amount };
    return [asked, { ...paid, [to]: (paid[to] as number) + amount }];
  },
  set: (state: readonly number[], f, asked: number) => {
    if (f === 'read') return [state, state];
    const others = state.filter((member) => member !== asked);
    return [asked, f === 'add' ? [...others, asked].sort((a, b) => a - b) : others];
  },
  counter: (state: number, f, asked: number) =>
    f === 'read' ? [state, state] : [asked, state + asked],
};

export function react(model: PlainModel, state: unknown, f: string, asked: unknown): Reaction {
  return OBJECTS[model](state as never, f, asked as never);
}

interface Operation {
  readonly f: string;
  readonly asked: unknown;
  readonly answered: unknown;
  readonly type: 'ok' | 'fail' | 'info';
  readonly call: number;
  readonly end: number;
}

const same = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);
const equal = (a: Uint32Array, b: Uint32Array): boolean => a.every((word, i) => word === b[i]);
const READS: readonly string[] = ['read', 'get'];

/** Returns the state after the operation, or undefined if the operation's recorded result contradicts the model. */
function after(model: PlainModel, state: unknown, operation: Operation): unknown {
  const { f, asked, answered, type } = operation;
  const reaction = react(model, state, f, asked);
  if (type === 'fail') return reaction === null ? state : undefined;
  if (reaction === null) return undefined;
  const hasResult =
    type === 'ok' && (READS.includes(f) || ['update', 'txn', 'dequeue'].includes(f));
  return hasResult && !same(reaction[0], answered) ? undefined : reaction[1];
}

/** Collects the operations, leaving out unfinished reads and any failures that reveal nothing about the state. */
function operationsOf(model: PlainModel, events: readonly RecordedEvent[]): Operation[] {
  const open = new Map<number | string, Operation>();
  const done: Operation[] = [];
  events.forEach(({ process, type, f, value }, position) => {
    if (type === 'invoke') {
      const begun = { f, asked: value, answered: null, call: position, end: Infinity } as const;
      open.set(process, { ...begun, type: 'info' });
      return;
    }
    const operation = open.get(process)!;
    open.delete(process);
    // Drop a read of null under Jepsen's CAS-register model, which accepts it in any state.
    const mute = model === 'cas-jepsen' && type === 'ok' && f === 'read' && value === null;
    const asserts = type === 'ok' ? !mute : model === 'cas-strict' && f === 'cas';
    if (type === 'info') done.push(operation);
    else if (asserts) done.push({ ...operation, type, answered: value, end: position });
  });
  return [...done, ...open.values()]
    .filter(({ f, type }) => !(READS.includes(f) && type === 'info'))
    .sort((a, b) => a.call - b.call);
}

/** A linked-list node for an operation's call or return. `end` links a call to its return, and is otherwise null. */
interface Entry {
  readonly task: number;
  readonly at: number;
  readonly end: Entry | null;
  previous: Entry;
  next: Entry;
}

function unlink(entry: Entry): void {
  entry.previous.next = entry.next;
  entry.next.previous = entry.previous;
}

function relink(entry: Entry): void {
  entry.previous.next = entry;
  entry.next.previous = entry;
}

function ringOf(operations: readonly Operation[]): Entry {
  const entry = (task: number, at: number, end: Entry | null): Entry => ({
    task,
    at,
    end,
    previous: null!,
    next: null!,
  });
  const entries = operations.flatMap(({ call, end }, task) => {
    const last = entry(task, end, null);
    return [entry(task, call, last), last];
  });
  // Compare for equality first: Infinity - Infinity is NaN.
  entries.sort((a, b) => (a.at === b.at ? 0 : a.at - b.at));
  const head = entry(-1, -1, null);
  [head, ...entries].forEach((each, i, all) => {
    each.next = all[(i + 1) % all.length]!;
    each.next.previous = each;
  });
  return head;
}

export function isLinearizablePlain(
  model: PlainModel,
  init: unknown,
  events: readonly RecordedEvent[],
): boolean {
  const operations = operationsOf(model, events);
  const head = ringOf(operations);
  let due = operations.filter(({ end }) => end !== Infinity).length;
  let placed = new Uint32Array((operations.length >> 5) + 1);
  let state = init;
  const known = new Map<number, { readonly placed: Uint32Array; readonly state: unknown }[]>();
  const choices: { entry: Entry; state: unknown }[] = [];
  let entry = head.next;
  while (due > 0) {
    if (entry.end) {
      const next = after(model, state, operations[entry.task]!);
      if (next !== undefined) {
        const now = placed.slice();
        now[entry.task >> 5]! |= 1 << (entry.task & 31);
        const hash = now.reduce((sum, word) => Math.imul(sum ^ word, 0x9e3779b1), 0);
        let list = known.get(hash);
        if (!list) known.set(hash, (list = []));
        if (!list.some((other) => same(other.state, next) && equal(other.placed, now))) {
          list.push({ placed: now, state: next });
          choices.push({ entry, state });
          state = next;
          placed = now;
          unlink(entry);
          unlink(entry.end);
          if (entry.end.at !== Infinity) due--;
          entry = head.next;
          continue;
        }
      }
      entry = entry.next;
      continue;
    }
    // Reached the return of an operation that is not linearized yet: backtrack.
    const choice = choices.pop();
    if (!choice) return false;
    ({ entry, state } = choice);
    placed = placed.slice();
    placed[entry.task >> 5]! &= ~(1 << (entry.task & 31));
    relink(entry.end!);
    relink(entry);
    if (entry.end!.at !== Infinity) due++;
    entry = entry.next;
  }
  return true;
}
