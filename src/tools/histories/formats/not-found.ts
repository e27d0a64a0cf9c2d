import type { RecordedEvent } from '../../../engine/internal.ts';
import type { HistoryWarningCollector } from './warnings.ts';

const WRITES = new Set(['write', 'put', 'append', 'cas', 'update', 'add']);

/**
 * Returns the keys that some operation reported as "not found", and warns if such a key was known
 * to exist at the time. The checker would miss that contradiction, because it treats "not found" as
 * a failed operation and ignores it.
 */
export function keysReportedNotFound(
  events: readonly RecordedEvent[],
  notFoundIndexes: ReadonlySet<number>,
  lineNumbers: readonly number[],
  warnings: HistoryWarningCollector,
): ReadonlySet<string | null> {
  const absent = new Set<string | null>();
  if (notFoundIndexes.size === 0) return absent;
  // A "not found" is suspicious only if the key already existed when the read began. `existing`
  // maps each key known to exist so far to the kind of operation that showed it. When a process
  // invokes an operation, `before` saves that key's entry for the process.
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
