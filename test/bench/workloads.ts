/**
 * Generates Jepsen-style histories of a correct system for every model. Each operation takes effect at a random
 * point between invocation and completion. Values are unique where the model allows, and keys are retired after a
 * number of writes, as in Elle's workloads.
 */
import type { RecordedEvent, RecordedHistory, RecordedModel } from '../../src/engine/internal.ts';

export type JudgedModel = Exclude<RecordedModel, 'unchecked' | 'merging'>;

export interface HistoryWorkload {
  readonly eventCount: number;
  readonly seed?: number;
  readonly clientCount?: number;
  /** The number of keys in use at once. A key is retired once its write count reaches `writesPerKey`. */
  readonly activeKeyCount?: number;
  readonly writesPerKey?: number;
  /** Operations per thousand that get no reply. About half of those take no effect. */
  readonly lostRepliesPerThousand?: number;
}

interface Request {
  readonly f: string;
  readonly key: string | null;
  readonly value: unknown;
  /** Applies the operation and returns its result. Undefined means that the operation failed. */
  readonly apply: () => unknown;
}

class Store {
  private randomState: number;
  private valuesIssued = 0;
  private retiredKeyCount = 0;
  private readonly writes: number;
  private readonly activeKeys: { name: number; writes: number }[];
  private readonly valuesByKey = new Map<string, unknown>();

  constructor({ seed = 1, activeKeyCount = 10, writesPerKey = 32 }: HistoryWorkload) {
    this.randomState = 48_271 * seed;
    this.writes = writesPerKey;
    this.activeKeys = Array.from({ length: activeKeyCount }, (_, name) => ({ name, writes: 0 }));
  }

  randomBelow(end: number): number {
    return (this.randomState = (this.randomState * 48_271) % 2_147_483_647) % end;
  }

  nextUniqueValue(): number {
    return ++this.valuesIssued;
  }

  key(isWrite: boolean): string {
    const slot = this.activeKeys[this.randomBelow(this.activeKeys.length)]!;
    const { name } = slot;
    if (isWrite && ++slot.writes === this.writes) {
      Object.assign(slot, { name: this.activeKeys.length + this.retiredKeyCount++, writes: 0 });
    }
    return String(name);
  }

  get<Value>(key: string, first: Value): Value {
    return this.valuesByKey.has(key) ? (this.valuesByKey.get(key) as Value) : first;
  }

  set<Value>(key: string, value: unknown, answer: Value): Value {
    this.valuesByKey.set(key, value);
    return answer;
  }
}

type RequestGenerator = (store: Store) => Request;

const keyed =
  (
    read: string,
    first: unknown,
    write: (store: Store, key: string) => Omit<Request, 'key'>,
  ): RequestGenerator =>
  (store) => {
    const isWrite = store.randomBelow(2) === 0;
    const key = store.key(isWrite);
    if (isWrite) return { key, ...write(store, key) };
    return { f: read, key, value: null, apply: () => store.get(key, first) };
  };

const register = (others: readonly string[]): RequestGenerator =>
  keyed('read', null, (store, key) => {
    const f = others[store.randomBelow(others.length + 1)] ?? 'write';
    const made = store.nextUniqueValue();
    const now = (): unknown => store.get(key, null);
    if (f === 'write') return { f, value: made, apply: () => store.set(key, made, made) };
    if (f === 'update') return { f, value: made, apply: () => store.set(key, made, [now(), made]) };
    const value = [now(), made];
    return {
      f,
      value,
      apply: () => (now() === value[0] ? store.set(key, made, value) : undefined),
    };
  });

const adding = <State>(
  [read, f]: readonly [string, string],
  first: State,
  made: (store: Store) => unknown,
  added: (state: State, value: never) => State,
): RequestGenerator =>
  keyed(read, first, (store, key) => {
    const value = made(store);
    const apply = () => store.set(key, added(store.get(key, first), value as never), value);
    return { f, value, apply };
  });

const fresh = (store: Store): number => store.nextUniqueValue();
const appended = (list: readonly number[], value: number): readonly number[] => [...list, value];
const set = adding(['read', 'add'], [], fresh, appended);
const counter = adding(
  ['read', 'add'],
  0,
  (store) => 1 + store.randomBelow(5),
  (sum, value: number) => sum + value,
);

const queue: RequestGenerator = (store) => {
  const request = adding(['dequeue', 'enqueue'], [], fresh, appended)(store);
  if (request.f === 'enqueue') return request;
  const apply = (): unknown => {
    const [first = null, ...rest] = request.apply() as readonly number[];
    return store.set(request.key!, rest, first);
  };
  return { ...request, apply };
};

const transactions =
  (read: string, write: string): RequestGenerator =>
  (store) => {
    const steps = Array.from({ length: 1 + store.randomBelow(4) }, () => {
      const isWrite = store.randomBelow(2) === 0;
      return [
        isWrite ? write : read,
        store.key(isWrite),
        isWrite ? store.nextUniqueValue() : null,
      ] as const;
    });
    const apply = (): unknown =>
      steps.map(([f, key, value]) => {
        if (f === read) return [f, key, store.get(key, null)];
        const state = f === 'append' ? appended(store.get(key, []), value!) : value;
        return store.set(key, state, [f, key, value]);
      });
    return { f: 'txn', key: null, value: steps, apply };
  };

const BALANCES = { a: 20, b: 20, c: 20, d: 20, e: 20 };
const ACCOUNTS = Object.keys(BALANCES);

const bank: RequestGenerator = (store) => {
  const now = () => store.get<Readonly<Record<string, number>>>('', BALANCES);
  if (store.randomBelow(2) === 0) return { f: 'read', key: null, value: null, apply: now };
  const at = store.randomBelow(ACCOUNTS.length);
  const from = ACCOUNTS[at]!;
  const to = ACCOUNTS[(at + 1 + store.randomBelow(4)) % ACCOUNTS.length]!;
  const value = { from, to, amount: 1 + store.randomBelow(5) };
  const apply = (): unknown => {
    const moved = { [from]: now()[from]! - value.amount, [to]: now()[to]! + value.amount };
    return moved[from]! < 0 ? undefined : store.set('', { ...now(), ...moved }, value);
  };
  return { f: 'transfer', key: null, value, apply };
};

const mutex: RequestGenerator = (store) => {
  const key = store.key(true);
  const takes = store.randomBelow(2) === 0;
  const apply = () => (store.get(key, false) === takes ? undefined : store.set(key, takes, null));
  return { f: takes ? 'acquire' : 'release', key, value: null, apply };
};

const WORKLOADS: Readonly<Record<JudgedModel, readonly [init: unknown, asks: RequestGenerator]>> = {
  register: [null, register([])],
  'update-register': [null, register(['update', 'update'])],
  'cas-register': [null, register(['cas'])],
  'cas-jepsen': [null, register(['cas'])],
  'cas-strict': [null, register(['cas'])],
  'kv-append': [
    '',
    adding(
      ['get', 'append'],
      '',
      (store) => `${store.nextUniqueValue()} `,
      (text, more: string) => text + more,
    ),
  ],
  mutex: [null, mutex],
  'multi-register': [{}, transactions('read', 'write')],
  'rw-register': [{}, transactions('r', 'w')],
  'list-append': [{}, transactions('r', 'append')],
  queue: [[], queue],
  'unordered-queue': [[], queue],
  bank: [BALANCES, bank],
  set: [[], set],
  counter: [0, counter],
  'eventual-set': [[], set],
  'eventual-counter': [0, counter],
};

export const JUDGED_MODELS = Object.keys(WORKLOADS) as readonly JudgedModel[];

export function historyOf(model: JudgedModel, workload: HistoryWorkload): RecordedHistory {
  const { clientCount: count = 10, lostRepliesPerThousand = 10 } = workload;
  const [init, nextRequest] = WORKLOADS[model];
  const store = new Store(workload);
  const events: RecordedEvent[] = [];
  const clients = Array.from({ length: count }, (_, process) => ({
    process,
    open: null as Request | null,
    done: null as { readonly isLost: boolean; readonly answer: unknown } | null,
  }));
  while (events.length < workload.eventCount) {
    const client = clients[store.randomBelow(count)]!;
    const { process, open, done } = client;
    if (!open) {
      const { f, key, value } = (client.open = nextRequest(store));
      events.push({ process, type: 'invoke', f, key, value });
    } else if (done) {
      const { isLost } = done;
      const type = isLost ? 'info' : done.answer === undefined ? 'fail' : 'ok';
      const value = type === 'ok' ? done.answer : open.value;
      events.push({ process, type, f: open.f, key: open.key, value });
      Object.assign(client, { process: process + (isLost ? count : 0), open: null, done: null });
    } else {
      const isLost = store.randomBelow(1000) < lostRepliesPerThousand;
      client.done = { isLost, answer: isLost && store.randomBelow(2) === 0 ? null : open.apply() };
    }
  }
  if (!model.startsWith('eventual-')) return { id: model, model, init, events };
  // Replicas are shown to converge only by last reads that are all answered, and that agree.
  const finalReads = [...new Set(events.map(({ key }) => key!))].flatMap((key) =>
    [null, store.get(key, init)].map((value, at): RecordedEvent => ({
      process: 'final',
      type: at ? 'ok' : 'invoke',
      f: 'read',
      key,
      value,
    })),
  );
  const lastAdd = new Map(
    events.flatMap(({ f, type, key }, at) => (f === 'add' && type === 'ok' ? [[key, at]] : [])),
  );
  const isLate = new Map<RecordedEvent['process'], boolean>();
  const earlier = events.filter(({ process, type, f, key }, at) => {
    if (type === 'invoke') isLate.set(process, f === 'read' && at > (lastAdd.get(key) ?? -1));
    return !isLate.get(process);
  });
  return { id: model, model, init, events: [...earlier, ...finalReads] };
}
