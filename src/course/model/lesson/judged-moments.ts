import type { Micros } from '../../../engine/model.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import { LIMITS } from '../../../engine/validation/limits.ts';

/**
 * The delays after an action at which the goal is checked: when a quick reply has arrived, when a
 * client has timed out, and when the replicas have converged.
 */
const DELAYS: readonly Micros[] = [200_000, 1_200_000, 5_000_000];
/**
 * The number of most recent actions around which the goal is checked. It is limited because each
 * check reads the whole history.
 */
const ACTIONS_CHECKED = 20;

/**
 * Returns the sorted times at which to check whether a submitted run meets an exercise's goal. The
 * playhead in a shared link may be before or after the time of success, so the times around the
 * last actions are included too.
 */
export function goalCheckTimes(start: Micros, run: Run, playhead: Micros): Micros[] {
  const aroundActions = run.interventions
    .filter(({ at }) => at > start)
    .slice(-ACTIONS_CHECKED)
    // A check at time t includes the actions at t + 1 µs, so `at - 2` is the last time that
    // excludes this action.
    .flatMap(({ at }) => [at - 2, ...DELAYS.map((delay) => at + delay)]);
  const moments = [start, playhead, ...aroundActions]
    .map((at) => Math.min(Math.max(at, start), LIMITS.played))
    .toSorted((a, b) => a - b);
  return [...new Set(moments)];
}
