/**
 * Finds the writes on which the result of each operation may depend. The code that shrinks a
 * counterexample needs them. If it removed a write but kept the reads of that write, it would
 * create a false violation.
 */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { initialValueFor } from '../../history/recorded.ts';
import { MUTEX_FREE, registerEffectOf } from './registers.ts';
import type { RegisterEffect } from './registers.ts';

type Operations = readonly RecordedOperation[];
/** For each operation, the indices of the operations on which its result may depend. */
export type SourceWriteIndices = readonly (readonly number[])[];

/** An operation's read or write of one register, or of one key in a transaction. */
export interface KeyAccess extends RegisterEffect {
  readonly key: string;
}

/**
 * `findSourceWrites` takes quadratic time, so it gives up on histories with more operations than this. The
 * limit is lower for collections.
 */
const MAX_OPERATIONS = 30_000;
const MAX_COLLECTION_OPERATIONS = 3000;

/**
 * Returns, for each operation, the writes on which its result may depend. Returns null if there are
 * too many operations.
 */
export function findSourceWrites(
  model: RecordedModel,
  known: Operations,
): SourceWriteIndices | null {
  if (known.length > MAX_OPERATIONS) return null;
  const last = Math.max(...known.map(({ end }) => end).filter((end) => end < Infinity));
  // If the last operation to complete has failed, treat its outcome as unknown (`info`). A read may
  // have seen that operation's value before the failure, so the operation must remain a possible
  // source.
  const adjusted = known.map((operation): RecordedOperation => {
    const refused = operation.type === 'fail' && operation.end === last;
    return refused ? { ...operation, type: 'info' } : operation;
  });
  const accesses = adjusted.map((operation) => accessesOf(model, operation));
  if (accesses.every((ofOperation) => ofOperation !== null))
    return sourcesOfValues(known, accesses);
  if (known.length > MAX_COLLECTION_OPERATIONS) return null;
  return adjusted.map((reader) =>
    adjusted.flatMap((other, at) =>
      other !== reader && other.type !== 'fail' && mayDependOn(reader, other) ? [at] : [],
    ),
  );
}

/**
 * Returns the reads and writes of an operation, or null if the model does not consist of registers.
 */
export function accessesOf(
  model: RecordedModel,
  operation: RecordedOperation,
): readonly KeyAccess[] | null {
  switch (model) {
    case 'register':
    case 'update-register':
    case 'cas-register':
    case 'cas-jepsen':
    case 'cas-strict':
    case 'mutex': {
      const effect = registerEffectOf(model, operation);
      return effect ? [{ key: '', ...effect }] : [];
    }
    case 'multi-register':
    case 'rw-register':
      return operation.type === 'fail'
        ? []
        : accessesOfTransaction(operation, model === 'rw-register');
    case 'list-append':
    case 'unordered-queue':
    case 'kv-append':
    case 'queue':
    case 'set':
    case 'counter':
    case 'bank':
    case 'eventual-set':
    case 'eventual-counter':
    case 'unchecked':
    case 'merging':
      return null;
  }
}

function accessesOfTransaction(
  { type, asked, answered }: RecordedOperation,
  isNilSeen: boolean,
): readonly KeyAccess[] {
  const steps = (type === 'ok' ? answered : asked) as readonly (readonly unknown[])[];
  return steps.flatMap(([f, name, value]): KeyAccess[] => {
    const key = String(name);
    if (f === 'write' || f === 'w') return [{ key, writtenValue: value }];
    return type === 'ok' && (isNilSeen || value !== null) ? [{ key, readValue: value }] : [];
  });
}

export function initialValueOfKey(model: RecordedModel, init: unknown, key: string): unknown {
  if (model === 'mutex') return MUTEX_FREE;
  return model === 'multi-register' || model === 'rw-register' ? initialValueFor(init, key) : init;
}

export const isSameRecordedValue = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/** A write of `value` to `key`, made by the operation at index `at`. */
export interface ValueWrite {
  readonly at: number;
  readonly key: string;
  readonly value: unknown;
  readonly invokeIndex: number;
  /** Infinity if the write is pending or its outcome is unknown. */
  readonly completeIndex: number;
}

/**
 * Lists every write among `accesses`, which holds the reads and writes of each operation in
 * `known`.
 */
export function valueWritesOf(
  known: Operations,
  accesses: readonly (readonly KeyAccess[])[],
): readonly ValueWrite[] {
  return accesses.flatMap((ofOperation, at) => {
    const { call: invokeIndex, type, end } = known[at]!;
    return ofOperation
      .filter((access) => 'writtenValue' in access)
      .map(({ key, writtenValue: value }) => {
        return { at, key, value, invokeIndex, completeIndex: type === 'ok' ? end : Infinity };
      });
  });
}

/**
 * Returns the writes that an operation may have seen. Such a write began before the operation
 * ended, and had not been overwritten when the operation began.
 */
export function visibleWrites(
  writes: readonly ValueWrite[],
  { call, end }: Pick<RecordedOperation, 'call' | 'end'>,
): readonly ValueWrite[] {
  let replaced = -Infinity;
  for (const made of writes)
    if (made.completeIndex < call) replaced = Math.max(replaced, made.invokeIndex);
  return writes.filter((made) => made.invokeIndex < end && made.completeIndex >= replaced);
}

function sourcesOfValues(
  known: Operations,
  accesses: readonly (readonly KeyAccess[])[],
): SourceWriteIndices {
  const writes = new Map<string, ValueWrite[]>();
  for (const write of valueWritesOf(known, accesses)) {
    const ofKey = writes.get(write.key);
    if (ofKey) ofKey.push(write);
    else writes.set(write.key, [write]);
  }
  return accesses.map((ofOperation, reader) =>
    ofOperation.flatMap((access) => {
      const sees = 'readValue' in access;
      if (!sees && !('excludedValue' in access)) return [];
      const value = sees ? access.readValue : access.excludedValue;
      const fits = (made: ValueWrite): boolean =>
        made.at !== reader && isSameRecordedValue(made.value, value) === sees;
      const ofKey = writes.get(access.key) ?? [];
      const sources = visibleWrites(ofKey, known[reader]!).filter(fits);
      if (sources.length > 0 || !sees) return sources.map(({ at }) => at);
      // The read is stale: none of the writes that it was allowed to see has the value that it
      // returned. Use an overwritten write as its source: the last write of that value to begin
      // before the read ended.
      const old = ofKey.findLast((made) => made.invokeIndex < known[reader]!.end && fits(made));
      return old ? [old.at] : [];
    }),
  );
}

function mayDependOn(reader: RecordedOperation, other: RecordedOperation): boolean {
  const { f, type, asked, answered, end } = reader;
  if (other.call > end) return false;
  switch (f) {
    case 'get':
      return other.f !== 'get' && type === 'ok' && String(answered).includes(String(other.asked));
    // A dequeue depends on the enqueue of its item. An enqueue depends on every dequeue that may
    // have taken its item.
    case 'dequeue':
      return other.f === 'enqueue' && type === 'ok' && isSameRecordedValue(answered, other.asked);
    case 'enqueue':
      return (
        other.f === 'dequeue' && (other.type !== 'ok' || isSameRecordedValue(other.answered, asked))
      );
    case 'read': {
      if (type !== 'ok' || other.f === 'read') return false;
      if (!Array.isArray(answered)) return true;
      return (
        (other.f === 'add') === answered.some((member) => isSameRecordedValue(member, other.asked))
      );
    }
    case 'transfer':
      return (
        other.f === 'transfer' && isSameRecordedValue(partner(other, 'to'), partner(reader, 'from'))
      );
    default:
      return false;
  }
}

const partner = ({ asked }: RecordedOperation, side: 'from' | 'to'): unknown =>
  (asked as Readonly<Record<string, unknown>>)[side];
