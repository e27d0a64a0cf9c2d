import { SECOND } from '../../engine/internal.ts';
import type { SimulationCost } from '../../worker/shared/messages.ts';
import { isPlayground } from '../state/destinations.ts';
import type { State } from '../state/state.ts';
import type { RunSession } from './session.ts';

/**
 * The rate above which traffic counts as heavy, in requests per simulated second. Light traffic has
 * about 30.
 */
export const HEAVY_REQUEST_RATE = 100;

/** Returns the run's average number of requests per simulated second. */
export const requestRate = ({ operationCount, simulatedUntil }: SimulationCost): number =>
  (operationCount * SECOND) / Math.max(SECOND, simulatedUntil);

/**
 * Returns the factor by which to lengthen the interval between updates of the metrics during
 * playback. Three things raise the factor:
 * - Side-by-side runs, which share the rendering time.
 * - Heavy traffic, where each update re-renders every metric and costs a frame. Nobody reads five
 *   updates a second anyway.
 * - A device that stutters on any update. Even there, the metrics update more than twice a second.
 */
const drawingSlowdown = (runCount: number, isHeavy: boolean, isJerky: boolean): number =>
  Math.max((1 + 0.6 * (runCount - 1)) * (isHeavy ? 2.25 : 1), isJerky ? 2.1 : 1);

/**
 * The minimum time between ticks while a run plays at full speed on a device that drops frames
 * (`isJerky`). At 60 Hz this allows a tick every third frame. The map still animates its messages
 * on every frame.
 */
const JERKY_TICK_MS = 45;

/**
 * Decides how much to throttle rendering. The result has two fields:
 * - `slowdown` multiplies the interval between updates of the metrics.
 * - `leastTickMs` is the minimum time between two ticks of the run.
 */
export function renderThrottlingFor(
  { guided, run, playing, speed, comparedRuns }: State,
  session: RunSession,
  device: { readonly isJerky: boolean } | undefined,
) {
  // Throttle rendering for heavy traffic or dropped frames only in free play. In a script or a
  // modelled system, the animation is the main content, so it keeps its full rate.
  const isFree = !guided && isPlayground(run);
  const isJerky = isFree && device?.isJerky === true;
  const isHeavy = isFree && requestRate(session.client.simulationCost) > HEAVY_REQUEST_RATE;
  const mayWait = isJerky && playing && speed.multiplier >= 1 && !session.busy;
  return {
    slowdown: drawingSlowdown(1 + comparedRuns.length, isHeavy, isJerky),
    leastTickMs: mayWait ? JERKY_TICK_MS : 0,
  };
}
