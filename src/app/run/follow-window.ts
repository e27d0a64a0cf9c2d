import type { State } from '../state/state.ts';

/**
 * Finds the latest anomaly among the user's own requests. Returns its time if it lies after the end
 * of the time window that the metrics cover. Otherwise returns null.
 */
function hiddenAnomalyAt({ summary: { outcomes, wholeRun } }: State): number | null {
  const { until } = outcomes.window;
  const own = wholeRun.example;
  if (until === null || !own?.record?.byHand || own.dueAt < until) return null;
  return own.dueAt === outcomes.example?.dueAt ? null : own.dueAt;
}

/**
 * Returns the new value of `showWholeRun` after a state change, so that the metrics follow the
 * user's latest experiment. After a new fault, the metrics cover only that fault's time window. But
 * one of the user's own requests may show an anomaly after the repair, outside that window. The
 * metrics then switch to the whole run, so that they include the anomaly.
 */
export function shouldMeasureWholeRun(now: State, before: State): boolean {
  if (now.summary === before.summary) return now.showWholeRun;
  const hidden = hiddenAnomalyAt(now);
  if (hidden !== null && hidden !== hiddenAnomalyAt(before)) return true;
  const window = now.summary.outcomes.window;
  const was = before.summary.outcomes.window;
  return now.showWholeRun && window.kind === was.kind && window.since === was.since;
}
