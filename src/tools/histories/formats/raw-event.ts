/** Defines the unvalidated event that the history parsers produce, and validates it. */
import type { RecordedEvent } from '../../../engine/internal.ts';
import { expandShortReads } from './answers.ts';
import { isTransaction } from '../../../formats/history/transaction-steps.ts';
import { HistoryFileError, inputExcerpt, wrongTypeError } from './problem.ts';

/**
 * An event as a parser found it in a file, before validation. `f` is Jepsen's term for the
 * operation's name.
 */
export interface RawEvent {
  readonly process: unknown;
  readonly type: unknown;
  readonly f: unknown;
  readonly value: unknown;
  /** Undefined if the format has no key field; the key may then be part of the value. */
  readonly key: unknown;
  /**
   * The value in a form that keeps the EDN distinctions that JSON loses, such as `:a` versus `"a"`.
   * Absent for other formats, or if it would equal `value`.
   */
  readonly exactValue?: unknown;
  /**
   * The timestamp of the event's log line, in nanoseconds. It is used to sort the events, but is
   * not displayed as their time.
   */
  readonly loggedAt?: number;
  readonly otherFields?: Readonly<Record<string, unknown>>;
}

const TYPES: readonly string[] = ['invoke', 'ok', 'fail', 'info'] satisfies RecordedEvent['type'][];

/** Validates a raw event. Fills in `f` and `process` if a transaction omits them, as Elle's test histories do. */
export function validateRawEvent(
  raw: RawEvent,
  line: number,
  asked: string | undefined,
  at: number,
): RecordedEvent {
  const { type, value, key } = raw;
  const f = raw.f ?? asked ?? (isTransaction(expandShortReads(value)) ? 'txn' : undefined);
  const process = raw.process === undefined && f === 'txn' ? `#${at >> 1}` : raw.process;
  const wrong = (field: string, expected: string, found: unknown): never => {
    if (found === undefined) throw new HistoryFileError('missing', line, { field });
    throw wrongTypeError(line, field, expected, found);
  };
  if (typeof process !== 'number' && typeof process !== 'string') {
    return wrong('process', 'name', process);
  }
  const kind = typeof type === 'string' ? type.trim().toLowerCase() : '';
  if (!TYPES.includes(kind)) return wrong('type', 'type', type);
  if (typeof f !== 'string') return wrong('f', 'text', f);
  if (key !== undefined && key !== null && typeof key !== 'string' && typeof key !== 'number') {
    return wrong('key', 'name', key);
  }
  return {
    process,
    type: kind as RecordedEvent['type'],
    f,
    value: withSortedKeys(value ?? null),
    key: key === undefined || key === null ? null : String(key),
  };
}

/** Creates the error for a completion that has no matching invocation. */
export const unmatchedCompletionError = (
  { process, type }: RecordedEvent,
  line: number,
): HistoryFileError =>
  new HistoryFileError('completes-nothing', line, { process: inputExcerpt(process), type });

/** Describes an event's operation and key, for an error message. */
export const describeEventOperation = ({ f, key }: RecordedEvent): string =>
  inputExcerpt(key === null ? f : `${f} ${key}`);

/** Sorts map keys recursively, so that equal maps serialize identically. */
export function withSortedKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const isFlat = value.every((part) => typeof part !== 'object' || part === null);
    return isFlat ? value : value.map(withSortedKeys);
  }
  const fields = Object.entries(value).map(([key, of]) => [key, withSortedKeys(of)] as const);
  return Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
}
