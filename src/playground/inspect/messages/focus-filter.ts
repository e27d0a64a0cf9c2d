/** Filters log events to the service and key being viewed. Network events always pass. */
import type { EventLogLine, Scenario } from '../../../engine/internal.ts';
import { focusOperationFilter, displayedDataOf, focusOptions } from '../../../app/run/focus.ts';
import { isMultiReplicaEvent } from './kinds.ts';
import { replicaSlotsOf } from '../../../ui/wording/slots.ts';

type LogFilter = (line: EventLogLine) => readonly EventLogLine[];

export function logFilterForDisplayedKey(scenario: Scenario): LogFilter {
  if (focusOptions(scenario).length < 2) return (line) => [line];
  const focus = displayedDataOf(scenario);
  const concerns = focusOperationFilter(focus);
  const own = replicaSlotsOf(scenario, focus.service);
  const service = Object.keys(scenario.services).indexOf(focus.service);
  return (line) => {
    const { event: note, slot, all, operations } = line;
    if (note.kind === 'switched' && note.service !== service) return [];
    if (operations.length > 0 && !operations.some(concerns)) return [];
    if (slot >= 0) return own.includes(slot) ? [line] : [];
    if (!isMultiReplicaEvent(line)) return [line];
    const here = all.filter((replicaSlot) => own.includes(replicaSlot));
    if (here.length === all.length) return [line];
    // This log line merges the events of several replicas. Keep only those of the displayed service.
    return here.length === 0 ? [] : [{ ...line, all: here, count: here.length }];
  };
}
