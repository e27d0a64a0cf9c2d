/**
 * Supports Jepsen's "independent keys" tests, in which every event's value is a [key, value] pair.
 */
import type { RecordedEvent } from '../../../engine/internal.ts';
import { HistoryFileError, inputExcerpt } from './problem.ts';

/** Splits `[7 [1 2]]` into key and value. Also accepts a cas written as `[7 1 2]`. */
function keyedValue({ f, value }: RecordedEvent): readonly [unknown, unknown] | null {
  if (!Array.isArray(value)) return null;
  const [key, ...rest] = value as readonly unknown[];
  if (rest.length === 1) return [key, rest[0]];
  return f === 'cas' && rest.length === 2 ? [key, rest] : null;
}

/**
 * Returns true if the history uses independent keys. Every invocation must have a [key, value]
 * pair, and at least one must be unambiguous: a read `[7 nil]`, a cas `[7 [1 2]]` or a txn `[7 [[:r
 * 1 nil]]]`.
 */
export function hasIndependentKeys(events: readonly RecordedEvent[]): boolean {
  let isShown = false;
  for (const event of events) {
    if (event.type !== 'invoke') continue;
    const [key, asked] = keyedValue(event) ?? [];
    if (typeof key !== 'number' && typeof key !== 'string') return false;
    const isNested = (event.f === 'cas' || event.f === 'txn') && Array.isArray(asked);
    isShown ||= asked === null || isNested;
  }
  return isShown;
}

/**
 * Splits each event's [key, value] pair into its `key` and `value` fields. Throws if an invocation
 * has no such pair.
 */
export function withSplitKeys(
  events: readonly RecordedEvent[],
  lines: readonly number[],
): RecordedEvent[] {
  const asked = new Map<number | string, { readonly key: string; readonly line: number }>();
  return events.map((event, at) => {
    const { process, type, f, value } = event;
    const line = lines[at]!;
    const pair = keyedValue(event);
    if (type === 'invoke') {
      if (pair === null) {
        throw new HistoryFileError('unsuited', line, {
          f,
          expected: 'keyed',
          found: inputExcerpt(value),
        });
      }
      const key = String(pair[0]);
      asked.set(process, { key, line });
      return { ...event, key, value: pair[1] };
    }
    const { key, line: since } = asked.get(process)!;
    const same = pair !== null && String(pair[0]) === key;
    // An `ok` must repeat its invocation's key. A `fail` or `info` need not, as it may carry an error.
    if (!same && type === 'ok') {
      const answered = pair === null ? inputExcerpt(value) : `${f} ${inputExcerpt(pair[0])}`;
      const parameters = {
        process: inputExcerpt(process),
        asked: `${f} ${key}`,
        answered,
        since,
      };
      throw new HistoryFileError('other-operation', line, parameters);
    }
    return { ...event, key, value: same ? pair[1] : value };
  });
}
