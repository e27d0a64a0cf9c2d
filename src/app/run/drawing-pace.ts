import { SECOND } from '../../engine/internal.ts';
import type { SimulationCost } from '../../worker/shared/messages.ts';
import { isPlayground } from '../state/destinations.ts';
import type { State } from '../state/state.ts';
import type { RunSession } from './session.ts';

/** Requests per simulated second above which traffic is heavy. Light traffic is about 30. */
export const HEAVY_RATE = 100;

export const requestRate = ({ operationCount, simulatedUntil }: SimulationCost): number =>
  (operationCount * SECOND) / Math.max(SECOND, simulatedUntil);

/**
 * How many times more seldom than usual the figures follow a playing run. Runs side by side share the time for drawing.
 * Under heavy traffic each update changes every cell and board, which costs a frame, and nobody reads five a second.
 * On a device where any update costs frames, the figures still follow more than twice a second.
 */
const drawingSlowdown = (runCount: number, isHeavy: boolean, isJerky: boolean): number =>
  Math.max((1 + 0.6 * (runCount - 1)) * (isHeavy ? 2.25 : 1), isJerky ? 2.1 : 1);

/**
 * On a device that drops frames, a run at full speed advances at most this often: every third frame at 60 Hz. The
 * map's sampled messages move on by themselves in the frames between.
 */
const JERKY_TICK_MS = 45;

/** How seldom the figures follow the run, and the least time between two of the run's steps. */
export function drawingPace(
  { guided, run, playing, speed, comparedRuns }: State,
  session: RunSession,
  device: { readonly isJerky: boolean } | undefined,
) {
  // The pictures of a script or a system are its point, and keep their pace.
  const isFree = !guided && isPlayground(run);
  const isJerky = isFree && device?.isJerky === true;
  const isHeavy = isFree && requestRate(session.client.simulationCost) > HEAVY_RATE;
  const mayWait = isJerky && playing && speed.multiplier >= 1 && !session.busy;
  return {
    slowdown: drawingSlowdown(1 + comparedRuns.length, isHeavy, isJerky),
    leastTickMs: mayWait ? JERKY_TICK_MS : 0,
  };
}
