/**
 * Splits a history into independent objects, such as the keys of a store, and picks the fastest
 * linearizability check that applies to each object.
 */

import { groupByKey, recordedOperationsOf, initialValueFor } from '../../history/recorded.ts';
import type { RecordedHistory, RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { atomicStepsOf } from './reads-from.ts';
import { transactionOf } from '../steps.ts';
import { CollectionMachine } from './collection-machine.ts';
import {
  appendableStringSpec,
  unorderedQueueSpec,
  bankSpec,
  sequentialCounterSpec,
  multiRegisterSpec,
  fifoQueueSpec,
  sequentialSetSpec,
} from './collections.ts';
import type { SequentialSpec } from './collections.ts';
import { createGrowOnlySetCheck } from './growing-set.ts';
import { SearchFreeCheck } from './incremental-search.ts';
import type { IncrementalSearch } from './incremental-search.ts';
import { RegisterMachine, registerHistoryOf } from './registers.ts';
import { LinearizationSearch } from './search.ts';
import { SerialOrderSearch } from './serial-order.ts';
import { createUniqueQueueCheck } from './unique-queue.ts';
import { hasUniqueValues, createUniqueValuesCheck } from './unique.ts';

/** The operations on one independent object, such as one key. */
export type ObjectHistory = readonly RecordedOperation[];

/**
 * The models (data types) in which a history's `init` field is the initial state of one whole
 * object. In all other models, `init` holds one initial value per key.
 */
const WHOLE_STATE_MODELS: ReadonlySet<RecordedModel> = new Set([
  'bank',
  'multi-register',
  'rw-register',
]);

/**
 * Splits a history by object. The objects can be checked separately, because a history is
 * linearizable if the history of each object is (Herlihy & Wing 1990).
 */
export function splitByObject({ model, events }: RecordedHistory): readonly ObjectHistory[] {
  const operations = recordedOperationsOf(events);
  const isOne = model === 'bank' && operations.length > 0;
  return isOne ? [operations] : [...groupByKey(operations).values()];
}

export function initialStateOf(
  { model, init }: RecordedHistory,
  [operation]: ObjectHistory,
): unknown {
  return WHOLE_STATE_MODELS.has(model) ? init : initialValueFor(init, operation!.key);
}

/**
 * Returns the object's history as it was known at event index `until`. An operation that had not
 * completed by then gets an unknown outcome, even if it later failed.
 */
export function operationsUntil(object: ObjectHistory, until: number): ObjectHistory {
  const known: RecordedOperation[] = [];
  for (const operation of object) {
    if (operation.call > until) break;
    const done = operation.end <= until;
    known.push(done ? operation : { ...operation, type: 'info', answered: null, end: Infinity });
  }
  return known;
}

export function createLinearizabilitySearch(
  model: RecordedModel,
  init: unknown,
  known: ObjectHistory,
): IncrementalSearch {
  const fast = fastCheckFor(model, init, known);
  if (fast) return fast;
  const object = collectionOf(model, init, known);
  if (object) {
    const machine = new CollectionMachine(object, known);
    return new LinearizationSearch(machine, machine.tasks);
  }
  const register = registerHistoryOf(model, init, known);
  if (hasUniqueValues(register)) return createUniqueValuesCheck(register);
  const machine = new RegisterMachine(register);
  return new LinearizationSearch(machine, machine.tasks);
}

/**
 * Returns a fast check for a history with unique values, or null if the general search is needed.
 */
function fastCheckFor(
  model: RecordedModel,
  init: unknown,
  known: ObjectHistory,
): IncrementalSearch | null {
  if (model === 'queue') return createUniqueQueueCheck(init, known);
  if (model === 'set') return createGrowOnlySetCheck(init, known);
  if (model !== 'rw-register' && model !== 'multi-register') return null;
  const transactions = known.map((operation) => {
    const transaction = transactionOf({ ...operation, key: null });
    if (model === 'rw-register') return transaction;
    // Drop the reads that returned nil. In histories written for Jepsen's Knossos checker, nil
    // means that the read has no result, so there is nothing to check.
    const microOperations = transaction.microOperations.filter(
      ({ f, value }) => f !== 'r' || value !== null,
    );
    return { ...transaction, microOperations };
  });
  const units = atomicStepsOf(transactions, init);
  if (units === 'ambiguous') return null;
  if (units === 'impossible') return new SearchFreeCheck(known.length, () => false);
  return new SerialOrderSearch(units, true);
}

/** Returns the sequential specification of a collection model, such as a queue or a set; null for a register model. */
function collectionOf(
  model: RecordedModel,
  init: unknown,
  known: ObjectHistory,
): SequentialSpec<unknown> | null {
  switch (model) {
    case 'kv-append':
      return appendableStringSpec(init, known);
    case 'queue':
      return fifoQueueSpec(init);
    case 'set':
      return sequentialSetSpec(init);
    case 'counter':
      return sequentialCounterSpec(init);
    case 'bank':
      return bankSpec(init, known);
    case 'multi-register':
      return multiRegisterSpec(init, known);
    case 'rw-register':
      return multiRegisterSpec(init, known, true);
    case 'unordered-queue':
      return unorderedQueueSpec(init);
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
