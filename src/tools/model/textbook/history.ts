/** A history as textbooks write it: a line for each process, with its reads and writes from left to right. */
import type { RecordedEvent, RecordedHistory } from '../../../engine/internal.ts';

export interface TextbookOperation {
  readonly process: string;
  readonly kind: 'read' | 'write';
  readonly key: string;
  /** The value as the user typed it, or null for a read of NIL. */
  readonly value: string | null;
  /** The first text column that the operation occupies. `end` is the column just after its last. */
  readonly start: number;
  readonly end: number;
  /** True for a write that was never answered. It may take effect at any later time, or never. */
  readonly isOpen: boolean;
  /** The line on which it was typed, counted from 1. */
  readonly line: number;
}

export interface TextbookHistory {
  readonly processes: readonly string[];
  /** The operations of all processes, sorted by `start`. */
  readonly operations: readonly TextbookOperation[];
  /** The initial values that the text states. */
  readonly initial: ReadonlyMap<string, string | null>;
  /**
   * True if the columns represent real time. If it is false, only the order within each process
   * counts.
   */
  readonly isTimed: boolean;
  /** The comments of the text, each with its `#` or `//`. */
  readonly comments?: readonly string[];
}

/** Returns the distinct keys that the history's operations read or write. */
export const textbookKeysOf = ({ operations }: TextbookHistory): string[] => [
  ...new Set(operations.map(({ key }) => key)),
];

/**
 * Returns the value that `key` has before any write, or null for NIL.
 *
 * Textbooks often assume an initial value of 0 without saying so. If the history states no initial
 * value, and a read returns 0 before any write of 0, the key is assumed to start at 0. The result's
 * `isAssumed` is then true, and the caller must tell the user.
 */
export function initialValueOf(history: TextbookHistory, key: string) {
  const stated = history.initial.get(key);
  if (stated !== undefined) return { value: stated, isAssumed: false };
  const zeros = history.operations.filter((other) => other.key === key && other.value === '0');
  const writes = zeros.filter(({ kind }) => kind === 'write');
  const isAssumed = zeros.some(
    (zero) => zero.kind === 'read' && writes.every((write) => precedes(history, zero, write)),
  );
  return { value: isAssumed ? '0' : null, isAssumed };
}

/** Returns the keys whose initial value is assumed to be 0. */
export const assumedZeroKeys = (history: TextbookHistory): string[] =>
  textbookKeysOf(history).filter((key) => initialValueOf(history, key).isAssumed);

/**
 * Returns the value that an operation wrote or read. A read of NIL counts as a read of the key's
 * initial value.
 */
export const operationValueOf = (history: TextbookHistory, { key, value }: TextbookOperation) =>
  value ?? initialValueOf(history, key).value;

/** Returns true if the history shows that `earlier` ended before `later` began. */
export function precedes(
  { isTimed }: Pick<TextbookHistory, 'isTimed'>,
  earlier: TextbookOperation,
  later: TextbookOperation,
): boolean {
  const isComparable = isTimed || earlier.process === later.process;
  return isComparable && !earlier.isOpen && earlier.end <= later.start;
}

/** Converts the history to the checkers' format, keeping the order of its operations. */
export function recordedHistoryOf(history: TextbookHistory, id: string): RecordedHistory {
  const timed = history.operations.flatMap((operation) => {
    const { process, kind, key, start, end, isOpen } = operation;
    const value = operationValueOf(history, operation);
    const event = (type: RecordedEvent['type']): RecordedEvent => ({
      process,
      type,
      f: kind,
      key,
      value: kind === 'read' && type === 'invoke' ? null : value,
    });
    // If one operation ends in the column in which another starts, the end must be ordered first.
    // To achieve that, double all times and add 1 to each start.
    return [
      { time: 2 * start + 1, event: event('invoke') },
      { time: 2 * end, event: event(isOpen ? 'info' : 'ok') },
    ];
  });
  return {
    id,
    model: 'register',
    init: Object.fromEntries(
      textbookKeysOf(history).map((key) => [key, initialValueOf(history, key).value]),
    ),
    events: timed.toSorted((a, b) => a.time - b.time).map(({ event }) => event),
    ...(!history.isTimed && { isUntimed: true }),
  };
}
