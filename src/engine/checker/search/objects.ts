/** A history taken apart into the independent objects it is about, each to be judged alone. */
import { byKey, operationsOf, firstUnder } from '../../history/recorded.ts';
import type { RecordedHistory, RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { unitsOf } from './reads-from.ts';
import { transactionOf } from '../steps.ts';
import { CollectionMachine } from './collection-machine.ts';
import { appendable, bag, bank, counter, multiRegister, queue, set } from './collections.ts';
import type { Sequential } from './collections.ts';
import { growingSet } from './growing-set.ts';
import { SwiftQuest } from './quest.ts';
import type { Quest } from './quest.ts';
import { RegisterMachine, registerOf } from './registers.ts';
import { Search } from './search.ts';
import { SerialOrder } from './serial-order.ts';
import { uniqueQueue } from './unique-queue.ts';
import { madeOnce, uniqueValues } from './unique.ts';

/** The operations of one object, in the order of their calls. */
export type JudgedObject = readonly RecordedOperation[];

/** The state of one such object is a table; of others, a table gives each key's own. */
const WHOLE: ReadonlySet<RecordedModel> = new Set(['bank', 'multi-register', 'rw-register']);

/** Linearizability is local (Herlihy & Wing 1990). */
export function objectsOf({ model, events }: RecordedHistory): readonly JudgedObject[] {
  const operations = operationsOf(events);
  const isOne = model === 'bank' && operations.length > 0;
  return isOne ? [operations] : [...byKey(operations).values()];
}

/** What an object of a history was before the first event. */
export function firstOf({ model, init }: RecordedHistory, [operation]: JudgedObject): unknown {
  return WHOLE.has(model) ? init : firstUnder(init, operation!.key);
}

/**
 * What was known when the event at `until` had happened: whatever had not completed by then may take
 * effect later, or never, also what was to fail.
 */
export function knownAt(object: JudgedObject, until: number): JudgedObject {
  const known: RecordedOperation[] = [];
  for (const operation of object) {
    if (operation.call > until) break;
    const done = operation.end <= until;
    known.push(done ? operation : { ...operation, type: 'info', answered: null, end: Infinity });
  }
  return known;
}

/** Looks for an order that explains operations of one object, as far as they are known. */
export function questFor(model: RecordedModel, init: unknown, known: JudgedObject): Quest {
  const swift = swiftQuestFor(model, init, known);
  if (swift) return swift;
  const object = collectionOf(model, init, known);
  if (object) {
    const machine = new CollectionMachine(object, known);
    return new Search(machine, machine.tasks);
  }
  const register = registerOf(model, init, known);
  if (madeOnce(register)) return uniqueValues(register);
  const machine = new RegisterMachine(register);
  return new Search(machine, machine.tasks);
}

/** Where unique values spare the general search; else null. */
function swiftQuestFor(model: RecordedModel, init: unknown, known: JudgedObject): Quest | null {
  if (model === 'queue') return uniqueQueue(init, known);
  if (model === 'set') return growingSet(init, known);
  if (model !== 'rw-register' && model !== 'multi-register') return null;
  const transactions = known.map((operation) => {
    const transaction = transactionOf({ ...operation, key: null });
    if (model === 'rw-register') return transaction;
    // To Knossos a read of nil was not answered.
    const steps = transaction.steps.filter(({ f, value }) => f !== 'r' || value !== null);
    return { ...transaction, steps };
  });
  const units = unitsOf(transactions, init);
  if (units === 'ambiguous') return null;
  if (units === 'impossible') return new SwiftQuest(known.length, () => false);
  return new SerialOrder(units, true);
}

/** Null: it is a register. */
function collectionOf(
  model: RecordedModel,
  init: unknown,
  known: JudgedObject,
): Sequential<unknown> | null {
  switch (model) {
    case 'kv-append':
      return appendable(init, known);
    case 'queue':
      return queue(init);
    case 'set':
      return set(init);
    case 'counter':
      return counter(init);
    case 'bank':
      return bank(init, known);
    case 'multi-register':
      return multiRegister(init, known);
    case 'rw-register':
      return multiRegister(init, known, true);
    case 'unordered-queue':
      return bag(init);
    case 'list-append':
      throw new Error('lists tell their order: serial/ judges them');
    case 'eventual-set':
    case 'eventual-counter':
    case 'unchecked':
    case 'merging':
      throw new Error('of what merges no order is asked');
    case 'register':
    case 'update-register':
    case 'cas-register':
    case 'cas-jepsen':
    case 'cas-strict':
    case 'mutex':
      return null;
  }
}
