import type { RecordedOperation } from '../history/recorded.ts';

/** One step of a transaction: `r` reads, `w` writes a register, `append` appends to a list. */
export interface MicroOperation {
  readonly f: 'r' | 'w' | 'append';
  readonly key: string;
  /**
   * The value that was written or read. For a read, null means that the key was never written or
   * that the result is unknown.
   */
  readonly value: unknown;
}

export interface RecordedTransaction {
  readonly at: number;
  readonly process: number | string;
  /**
   * The outcome, in Jepsen's terms. `info` means that the outcome and the results of the reads are
   * unknown.
   */
  readonly type: 'ok' | 'fail' | 'info';
  readonly microOperations: readonly MicroOperation[];
  /** Event indices of invocation and completion. `completeIndex` is Infinity if the outcome is unknown. */
  readonly invokeIndex: number;
  readonly completeIndex: number;
}

const SHORT_NAMES: Readonly<Record<string, MicroOperation['f']>> = {
  r: 'r',
  read: 'r',
  w: 'w',
  write: 'w',
  append: 'append',
};

export function transactionOf(operation: RecordedOperation): RecordedTransaction {
  const {
    index: at,
    process,
    type,
    asked,
    answered,
    call: invokeIndex,
    end: completeIndex,
    key: of,
  } = operation;
  const rawSteps = (type === 'ok' ? (answered ?? asked) : asked) as readonly (readonly unknown[])[];
  const microOperations = rawSteps.map(([f, key, value]): MicroOperation => {
    // An operation may have a key of its own (`of`), in addition to the keys of its steps. If so,
    // prefix each step's key with it.
    const name = of === null ? String(key) : `${of}/${String(key)}`;
    return { f: SHORT_NAMES[String(f)]!, key: name, value: value ?? null };
  });
  return { at, process, type, microOperations, invokeIndex, completeIndex };
}

/** Converts `value` to a key for a Map, so that structurally equal values get the same key. */
export const toMapKey = (value: unknown): unknown =>
  typeof value === 'object' && value !== null ? JSON.stringify(value) : value;

/**
 * Returns the versions that a transaction read and then replaced, by a write or an append. Each
 * version is given as the JSON of [key, value].
 */
export function versionsUpdatedBy({
  type,
  microOperations,
}: RecordedTransaction): readonly string[] {
  if (type !== 'ok') return [];
  const seen = new Map<string, unknown>();
  const touched = new Set<string>();
  const written = new Map<string, MicroOperation['f']>();
  for (const { f, key, value } of microOperations) {
    if (f !== 'r') written.set(key, f);
    else if (!touched.has(key)) seen.set(key, value);
    touched.add(key);
  }
  return [...seen].flatMap(([key, value]) => {
    // A read of an empty list may be recorded as nil, so treat nil as `[]` for a key that is appended to.
    const version = written.get(key) === 'append' ? (value ?? []) : value;
    return written.has(key) ? [JSON.stringify([key, version])] : [];
  });
}
