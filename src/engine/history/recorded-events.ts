/**
 * Converts the operations of a run to the events of a `RecordedHistory`, whose model is
 * `update-register`. These events are exported to files, and are the input of the offline checker.
 */
import type { OperationRecord } from './history.ts';
import type { RecordedEvent } from './recorded.ts';

/**
 * Returns an operation's invocation event and its completion event. The completion is null if the
 * operation is still open.
 */
export function recordedEventsOf(
  record: OperationRecord,
): readonly [RecordedEvent, RecordedEvent | null] {
  const { op, process, outcome, seen } = record;
  const { key } = op;
  const isAnswered = outcome === 'ok' || outcome === 'declined';
  const isRead =
    op.f === 'read' || (op.f !== 'cas' && outcome === 'declined' && seen !== undefined);
  const isBlind = op.f === 'update' && outcome === 'ok' && seen === undefined;
  const f = isRead ? 'read' : isBlind ? 'write' : op.f;
  const made = op.f === 'cas' ? [op.expected, record.id] : record.id;
  const asked = isRead ? null : made;
  const invoke: RecordedEvent = { process, type: 'invoke', f, value: asked, key };
  if (outcome === null) return [invoke, null];
  if (isRead ? isAnswered && seen !== undefined : outcome === 'ok') {
    const value = isRead ? seen!.id : f === 'update' ? [seen!.id, record.id] : made;
    return [invoke, { process, type: 'ok', f, value, key }];
  }
  // Use `info` for an unknown outcome, and `fail` for an operation that had no effect, such as a CAS mismatch.
  const type = outcome === 'unknown' ? 'info' : 'fail';
  return [invoke, { process, type, f, value: asked, key }];
}
