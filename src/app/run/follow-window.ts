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
 * Returns the new value of `showWholeRun` after a state change. The metrics normally cover only the
 * time window of the latest fault. If one of the user's requests shows an anomaly after that
 * window, they switch to the whole run to include it. They switch back when a new window begins.
 */
export function shouldMeasureWholeRun(now: State, before: State): boolean {
  if (now.summary === before.summary) return now.showWholeRun;
  const hidden = hiddenAnomalyAt(now);
  if (hidden !== null && hidden !== hiddenAnomalyAt(before)) return true;
  const window = now.summary.outcomes.window;
  const was = before.summary.outcomes.window;
  return now.showWholeRun && window.kind === was.kind && window.since === was.since;
}
