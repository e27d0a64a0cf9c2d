import type { OperationRecord } from '../history/history.ts';
import type { Slot } from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';
import { eventLogRulesOf } from './happenings.ts';
import type { EventLogLine, RunEvent } from './happenings.ts';

/**
 * Returns the ids of the operations that a protocol event mentions. They may include 0, which means
 * "no operation".
 */
const operationsIn = (note: { readonly kind: string }): readonly OperationId[] =>
  eventLogRulesOf(note as RunEvent).names?.(note as RunEvent) ?? [];

/** Converts a single protocol event into a line of the event log. */
export function noteToEventLogLine(
  { time, slot, note }: { time: Micros; slot: Slot; note: { readonly kind: string } },
  recordOf: (id: OperationId) => OperationRecord | undefined,
): EventLogLine {
  const event = note as RunEvent;
  const { chorus, lists } = eventLogRulesOf(event);
  const ids = new Set(operationsIn(note));
  return {
    serial: 0,
    first: time,
    last: time,
    count: 1,
    slot,
    event,
    all: chorus ? [slot] : (lists?.(event) ?? []),
    operations: [...ids].flatMap((id) => (id === 0 ? [] : (recordOf(id) ?? []))),
  };
}
