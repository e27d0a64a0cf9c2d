import type { RecordedEvent } from '../../../engine/internal.ts';
import type { HistoryWarningCollector } from './warnings.ts';

const WRITES = new Set(['write', 'put', 'append', 'cas', 'update', 'add']);

/**
 * Returns the keys that some operation reported as "not found". It also adds a warning if such a
 * key was known to exist at the time. The checker cannot catch that contradiction, because "not
 * found" counts as a failed operation, and the checker ignores those.
 */
export function keysReportedNotFound(
  events: readonly RecordedEvent[],
  notFoundIndexes: ReadonlySet<number>,
  lineNumbers: readonly number[],
  warnings: HistoryWarningCollector,
): ReadonlySet<string | null> {
  const absent = new Set<string | null>();
  if (notFoundIndexes.size === 0) return absent;
  // A "not found" is suspicious only if the key already existed when the read began. Two maps track
  // this. `existing` has the keys known to exist so far, each with the kind of operation that
  // showed it. `before` has, for each process, the key's entry in `existing` at the time of the
  // process's latest invocation.
  const existing = new Map<string | null, 'write' | 'read'>();
  const before = new Map<number | string, 'write' | 'read' | undefined>();
  events.forEach(({ process, type, f, key, value }, at) => {
    if (type === 'invoke') before.set(process, existing.get(key));
    if (type === 'ok' && WRITES.has(f)) existing.set(key, 'write');
    const hasValue = (f === 'read' && value !== null) || (f === 'get' && Boolean(value));
    if (type === 'ok' && hasValue && !existing.has(key)) existing.set(key, 'read');
    if (!notFoundIndexes.has(at)) return;
    absent.add(key);
    const proof = before.get(process);
    if (proof) warnings.add(`absent-after-${proof}`, lineNumbers[at]!);
  });
  return absent;
}
