/**
 * Normalises the values in a history's events, and checks that each completion matches its
 * invocation.
 */

import type { RecordedEvent, RecordedModel } from '../../../engine/internal.ts';
import { HistoryFileError, inputExcerpt } from './problem.ts';
import type { HistoryWarningCollector } from './warnings.ts';

type Steps = readonly (readonly unknown[])[];

const isRead = (f: unknown): boolean => f === 'r' || f === 'read';
const isShortRead = (step: unknown): step is readonly unknown[] =>
  Array.isArray(step) && step.length === 2 && isRead(step[0]);

/**
 * Adds the missing `nil` to each read in a transaction that omits its value. For example, Elle's
 * `[:r :x]` becomes `[:r :x nil]`.
 */
export function expandShortReads(value: unknown): unknown {
  if (!Array.isArray(value) || !value.some(isShortRead)) return value;
  return value.map((step: unknown) => (isShortRead(step) ? [...step, null] : step));
}

/**
 * For each data model, the operation (`f`) whose `nil` result means "empty", and the value that
 * replaces that `nil`.
 */
const EMPTY: Partial<Record<RecordedModel, readonly [f: string, value: unknown]>> = {
  'kv-append': ['get', ''],
  set: ['read', []],
  'eventual-set': ['read', []],
  'unordered-queue': ['drain', []],
  'list-append': ['txn', []],
  'rw-register': ['txn', []],
  'multi-register': ['txn', []],
};

/**
 * Returns the event with its value written out in full. A `nil` result becomes the data model's
 * empty value, and a read such as `[:r :x]` in a transaction becomes `[:r :x nil]`.
 */
export function expandEventValue(model: RecordedModel, event: RecordedEvent): RecordedEvent {
  const { type, f, value } = event;
  const empty = EMPTY[model];
  if (f !== empty?.[0] || (type !== 'ok' && (f !== 'txn' || type !== 'invoke'))) return event;
  const whole = f === 'txn' ? expandShortReads(value ?? empty[1]) : (value ?? empty[1]);
  return whole === value ? event : { ...event, value: whole };
}

/** For these operations, any value in the completion event must equal the value in the invocation. */
const REPEATS = new Set([
  'write',
  'cas',
  'put',
  'append',
  'add',
  'broadcast',
  'remove',
  'enqueue',
  'transfer',
]);

const isSame = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

function hasSameSteps(asked: Steps, answered: Steps): boolean {
  return (
    asked.length === answered.length &&
    asked.every(([f, key, value], at) => {
      const [g, other, answeredValue] = answered[at]!;
      if (isRead(f) || isRead(g)) return isRead(f) && isRead(g) && isSame(key, other);
      return (
        (f === 'append') === (g === 'append') && isSame(key, other) && isSame(value, answeredValue)
      );
    })
  );
}

/**
 * Compares each completion with its invocation: warns if the value differs, and throws if a transaction's steps differ.
 * `events` must already be valid for their data model.
 */
export function checkCompletionValues(
  events: readonly RecordedEvent[],
  lines: readonly number[],
  warnings: HistoryWarningCollector,
): void {
  const open = new Map<number | string, number>();
  events.forEach(({ process, type, f, value }, at) => {
    if (type === 'invoke') open.set(process, at);
    if (type !== 'ok') return;
    const call = open.get(process)!;
    const asked = events[call]!.value;
    const both = (): Record<string, string> => ({
      asked: inputExcerpt(asked),
      answered: inputExcerpt(value),
    });
    if (f === 'txn' && !hasSameSteps(asked as Steps, value as Steps)) {
      const parameters = { process: inputExcerpt(process), ...both(), since: lines[call]! };
      throw new HistoryFileError('other-operation', lines[at]!, parameters);
    }
    if ((f === 'acquire' || f === 'release') && (value ?? asked) !== null)
      warnings.add('unread-value', lines[at]!, { f, found: inputExcerpt(value ?? asked) });
    if (REPEATS.has(f) && value !== null && !isSame(asked, value)) {
      warnings.add('other-value', lines[at]!, { f, ...both() });
    }
  });
}
