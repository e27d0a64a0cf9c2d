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
 * Returns the sorted times at which to check whether a submitted run meets an exercise's goal.
 * Checking only at the playhead in the shared link is not enough, because the goal may hold earlier
 * or later. So the times around the last actions are included too.
 */
export function goalCheckTimes(start: Micros, run: Run, playhead: Micros): Micros[] {
  const aroundActions = run.interventions
    .filter(({ at }) => at > start)
    .slice(-ACTIONS_CHECKED)
    // Check just before each action, and at several delays after it. A check at time t already
    // includes the actions at t + 1 µs. So the last time that excludes this action is `at - 2`, not
    // `at - 1`.
    .flatMap(({ at }) => [at - 2, ...DELAYS.map((delay) => at + delay)]);
  const moments = [start, playhead, ...aroundActions]
    .map((at) => Math.min(Math.max(at, start), LIMITS.played))
    .toSorted((a, b) => a - b);
  return [...new Set(moments)];
}
