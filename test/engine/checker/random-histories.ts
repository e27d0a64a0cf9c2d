import type { RecordedEvent, RecordedHistory } from '../../../src/library.ts';
import { react } from './search/plain-search.ts';
import type { PlainModel } from './search/plain-search.ts';

type Take = (below: number) => number;

/** Draws a random operation for a data model. It uses only a few distinct values, so that operations conflict. */
type Asks = (take: Take, fresh: number) => [string, unknown];
const ASKS: Readonly<Record<PlainModel, Asks>> = {
  register: (take, fresh) => (take(2) ? ['read', null] : ['write', fresh]),
  'update-register': (take, fresh) => {
    const f = (['read', 'read', 'write', 'update', 'update', 'cas'] as const)[take(6)]!;
    return [f, f === 'read' ? null : f === 'cas' ? [take(fresh), fresh] : fresh];
  },
  'cas-register': cas,
  'cas-jepsen': cas,
  'cas-strict': cas,
  'kv-append': (take, fresh) => [
    (['get', 'append', 'append', 'put'] as const)[take(4)]!,
    `${fresh} `,
  ],
  mutex: (take) => [take(2) ? 'acquire' : 'release', null],
  'multi-register': (take) => {
    const step = (): unknown => {
      const key = 'xyz'[take(3)]!;
      return take(2) ? ['read', key, null] : ['write', key, take(3)];
    };
    return ['txn', take(2) ? [step()] : [step(), step()]];
  },
  'rw-register': (take, fresh) => steps(take, fresh, 'w'),
  'list-append': (take, fresh) => steps(take, fresh, 'append'),
  queue: (take, fresh) => (take(2) ? ['enqueue', fresh] : ['dequeue', null]),
  bank: (take) => {
    const from = take(3);
    const transfer = {
      from: 'abc'[from],
      to: 'abc'[(from + 1 + take(2)) % 3],
      amount: 1 + take(4),
    };
    return take(3) ? ['transfer', transfer] : ['read', null];
  },
  set: (take) => [(['read', 'add', 'add', 'remove'] as const)[take(4)]!, take(4)],
  counter: (take) => (take(2) ? ['read', null] : ['add', 1 + take(3)]),
};

function steps(take: Take, fresh: number, writes: string): [string, unknown] {
  const step = (i: number): unknown => {
    const key = 'xy'[take(2)]!;
    return take(2) ? ['r', key, null] : [writes, key, 10 * fresh + i];
  };
  return ['txn', Array.from({ length: 1 + take(3) }, (_, i) => step(i))];
}

function cas(take: Take): [string, unknown] {
  const f = (['read', 'write', 'cas'] as const)[take(3)]!;
  return [f, f === 'read' ? null : f === 'write' ? take(4) : [take(4), take(4)]];
}

const INITIAL: Partial<Record<PlainModel, unknown>> = {
  'rw-register': {},
  'list-append': {},
  'kv-append': '',
  mutex: null,
  'multi-register': { x: 0, y: 0, z: 0 },
  queue: [],
  bank: { a: 5, b: 5, c: 5 },
  set: [],
};

export const MODELS = Object.keys(ASKS) as PlainModel[];

interface Pending {
  readonly f: string;
  readonly asked: unknown;
  /** The result once the operation has taken effect. Null until then. */
  done: { readonly answer: unknown; readonly refused: boolean } | null;
}

interface Shape {
  readonly processes?: number;
  readonly operations?: number;
  /** The percentage of operations answered from a random earlier state, which may make the history non-linearizable. */
  readonly lies?: number;
  /** The chance, in sixteenths, that an operation ends with an unknown outcome. */
  readonly losses?: number;
  readonly asks?: Asks;
}

export function recordedFrom(
  model: PlainModel,
  numbers: readonly number[],
  { processes = 3, operations = 12, lies = 6, losses = 1, asks = ASKS[model] }: Shape = {},
): RecordedHistory {
  const init = model in INITIAL ? INITIAL[model] : 0;
  const events: RecordedEvent[] = [];
  const pending = Array.from({ length: processes }, (): Pending | null => null);
  const names = pending.map((_, i) => i);
  const limbo: Pending[] = [];
  const states = [init];
  let next = 0;
  let asked = 0;
  const take: Take = (below) => (numbers[next++] ?? 0) % below;
  const takeEffect = (operation: Pending): void => {
    if (operation.done) return;
    const reaction = react(model, states.at(-1), operation.f, operation.asked);
    operation.done = { answer: reaction?.[0], refused: reaction === null };
    if (reaction) states.push(reaction[1]);
  };
  const answer = ({ f, asked: value, done }: Pending): unknown => {
    if (done!.refused) return value;
    if (take(100) >= lies) return done!.answer;
    return (react(model, states[take(states.length)], f, value) ?? [done!.answer])[0];
  };
  while (next < numbers.length) {
    const process = take(processes);
    const put = (type: RecordedEvent['type'], f: string, value: unknown): void => {
      events.push({ process: names[process]!, type, f, value, key: null });
    };
    const operation = pending[process];
    if (!operation) {
      if (asked === operations) continue;
      const [f, value] = asks(take, ++asked);
      pending[process] = { f, asked: value, done: null };
      put('invoke', f, value);
      continue;
    }
    const choice = take(16);
    if (choice < 5) {
      takeEffect(operation);
      continue;
    }
    if (choice === 5 && limbo.length > 0) {
      takeEffect(limbo[take(limbo.length)]!);
      continue;
    }
    pending[process] = null;
    if (choice > 15 - losses) {
      put('info', operation.f, operation.asked);
      names[process]! += processes;
      limbo.push(operation);
    } else if (choice === 6 && model !== 'cas-strict' && (!operation.done || take(100) < lies)) {
      put('fail', operation.f, operation.asked);
    } else {
      takeEffect(operation);
      // With a chance of `lies` percent, report a refused operation as ok.
      const refused = operation.done!.refused && take(100) >= lies;
      put(refused ? 'fail' : 'ok', operation.f, refused ? operation.asked : answer(operation));
    }
  }
  return { id: 'random', model, init, events };
}
