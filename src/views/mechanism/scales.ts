/** The scales of the views. A mechanism's `total` or `span` gives all the strategies of a part the same one. */
import type { LanesMechanism, QueueSnapshot, RequestLane } from '../../engine/internal.ts';

export const MAX_MARKS = 300;
/** On a phone, a crowd of more than twice `MAX_MARKS` gets so many marks at most. */
const MAX_PHONE_MARKS = 100;
/** In µs. */
const LEAST_SPAN = 50_000;

/** Rounds up to one of `steps` times a power of ten. */
function roundUp(value: number, steps = [1, 2, 5, 10]): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return power * steps.find((step) => step * power >= value)!;
}

/** How many requests a mark stands for. */
export function requestsPerMark(
  least: number,
  { counts, stock }: QueueSnapshot,
  isCompact: boolean,
): number {
  const most = Math.max(
    least,
    Object.values(counts).reduce((sum, n) => sum + n),
    stock.reduce((sum, one) => sum + Math.max(one.size, one.sold), 0),
  );
  return roundUp(most / (isCompact && most > 2 * MAX_MARKS ? MAX_PHONE_MARKS : MAX_MARKS));
}

/** A request that times out would squeeze all the others, so it runs off the axis. */
export const longestOf = (lanes: readonly RequestLane[]): number =>
  Math.max(
    0,
    ...lanes.map(({ request }) =>
      !request || request.result === 'timedOut' ? 0 : request.latency,
    ),
  );

/** The length of the time axis. */
export function laneSpan(
  { span = LEAST_SPAN }: LanesMechanism,
  lanes: readonly RequestLane[],
): number {
  const longest = longestOf(lanes);
  return longest <= span ? span : roundUp(longest, [1, 1.5, 2, 3, 5, 10]);
}
