import type { State } from '../state/state.ts';

/** When the user's latest anomaly was due, if a window that has ended leaves it out. */
function hiddenAnomalyAt({ summary: { outcomes, wholeRun } }: State): number | null {
  const { until } = outcomes.window;
  const own = wholeRun.example;
  if (until === null || !own?.record?.byHand || own.dueAt < until) return null;
  return own.dueAt === outcomes.example?.dueAt ? null : own.dueAt;
}

/**
 * Whether the figures should count the whole run after a change of state. They follow the user's latest
 * experiment: a new fault shows its window, and an own anomaly after the repair shows the whole run.
 */
export function wantsWholeRun(now: State, before: State): boolean {
  if (now.summary === before.summary) return now.showWholeRun;
  const hidden = hiddenAnomalyAt(now);
  if (hidden !== null && hidden !== hiddenAnomalyAt(before)) return true;
  const window = now.summary.outcomes.window;
  const was = before.summary.outcomes.window;
  return now.showWholeRun && window.kind === was.kind && window.since === was.since;
}
