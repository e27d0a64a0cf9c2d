import type { Micros } from '../../../engine/model.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import { LIMITS } from '../../../engine/validation/limits.ts';

/**
 * The goal is checked at each of these delays after an action. By the first, a quick reply has
 * arrived. By the second, a client has timed out. By the third, the replicas have converged.
 */
const DELAYS: readonly Micros[] = [200_000, 1_200_000, 5_000_000];
/**
 * The goal is checked around only this many of the latest actions, because each check has to read
 * the whole history.
 */
const ACTIONS_CHECKED = 20;

/**
 * Returns the sorted times at which to check whether a student's run meets an exercise's goal. The
 * student's link includes a playhead, but the goal may hold only before or after that time. So
 * besides the playhead, the result has times around the student's last actions.
 */
export function goalCheckTimes(start: Micros, run: Run, playhead: Micros): Micros[] {
  const aroundActions = run.interventions
    .filter(({ at }) => at > start)
    .slice(-ACTIONS_CHECKED)
    // Check just before each action, and at several delays after it. "Just before" is `at - 2`,
    // because a check at time t simulates up to and including t + 1 µs. A check at `at - 1` would
    // already see the action.
    .flatMap(({ at }) => [at - 2, ...DELAYS.map((delay) => at + delay)]);
  const moments = [start, playhead, ...aroundActions]
    .map((at) => Math.min(Math.max(at, start), LIMITS.played))
    .toSorted((a, b) => a - b);
  return [...new Set(moments)];
}
