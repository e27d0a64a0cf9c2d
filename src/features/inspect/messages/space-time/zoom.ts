import { SPAN_MAX, SPAN_MIN } from './diagram-store.ts';
import type { DiagramSettings, MarkDetails, DiagramStoreState } from './diagram-store.ts';
import { timeScale } from '../../../../map/render/space-time.ts';

const MIDDLE = 0.5;

function momentOf(details: MarkDetails): number {
  switch (details.kind) {
    case 'message':
      return details.message.sentAt;
    case 'operation':
      return details.operation.invokedAt;
    case 'note':
      return details.note.time;
  }
}

/**
 * Returns the time window after zooming by the factor `by` (above 1 zooms in). The zoom centres on the selected item if
 * it is in view. The window never ends after `last`.
 */
export function zoomDiagramWindow(
  state: DiagramStoreState,
  by: number,
  last: number,
): Pick<DiagramSettings, 'visibleDuration' | 'endTime'> {
  const { visibleDuration, endTime, diagram } = state;
  const next = Math.round(Math.min(SPAN_MAX, Math.max(SPAN_MIN, visibleDuration / by)));
  if (endTime === null || !diagram) return { visibleDuration: next, endTime };
  const { stretches, filter, details } = diagram;
  const scale = timeScale(stretches, filter.visibleDuration, { left: 0, right: 1, label: 1 });
  const chosen = details ? scale.x(momentOf(details)) : MIDDLE;
  const anchor = chosen >= 0 && chosen <= 1 ? chosen : MIDDLE;
  const right = anchor + ((1 - anchor) * next) / filter.visibleDuration;
  const until =
    right <= 1 ? scale.timeAtX(right) : filter.until + (right - 1) * filter.visibleDuration;
  return { visibleDuration: next, endTime: until >= last ? null : Math.round(until) };
}
