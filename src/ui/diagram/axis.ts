/** Places moments on the time axis. Lengths are in em. */
import type { Micros } from '../../engine/internal.ts';

export interface Axis {
  readonly length: number;
  readonly positionOf: (time: Micros) => number;
}

/** The least distance from one moment to a later one. Infinity stands for the axis's end. */
export type Distance = readonly [from: Micros, to: Micros, least: number];

const LEAST_STEP = 0.06;
/** A few steps do not spread over a whole page, so that a diagram can grow without its parts moving. */
const MOST_STEP = 5;

/**
 * Spaces the moments evenly, except where `distances` ask for more, and as widely as `space` allows. If even the narrowest
 * spacing needs more, the axis is longer than `space`.
 */
export function evenAxis(
  times: readonly Micros[],
  distances: readonly Distance[],
  space: number,
): Axis {
  const steps = [...new Set([...times, Infinity])].sort((a, b) => a - b);
  const indexOf = new Map(steps.map((time, index) => [time, index]));
  const needs = steps.map((): [earlier: number, least: number][] => []);
  for (const [from, to, least] of distances)
    if (from < to) needs[indexOf.get(to)!]!.push([indexOf.get(from)!, least]);
  const spaced = (step: number): number[] => {
    const positions = [0];
    for (let at = 1; at < steps.length; at++)
      positions[at] = needs[at]!.reduce(
        (most, [earlier, least]) => Math.max(most, positions[earlier]! + least),
        positions[at - 1]! + (at === steps.length - 1 ? LEAST_STEP : step),
      );
    return positions;
  };
  let low = LEAST_STEP;
  let high = MOST_STEP;
  while (high - low > 0.005) {
    const middle = (low + high) / 2;
    if (spaced(middle).at(-1)! <= space) low = middle;
    else high = middle;
  }
  const positions = spaced(low);
  const length = Math.max(space, positions.at(-1)!);
  return {
    length,
    positionOf: (time) =>
      time === Infinity
        ? length
        : positions[
            indexOf.get(time) ??
              Math.max(
                0,
                steps.findLastIndex((step) => step <= time),
              )
          ]!,
  };
}

/** `span` takes the axis from `start` to `end`. */
export const trueAxis = (
  from: Micros,
  span: Micros,
  [start, end, length]: readonly [number, number, number],
): Axis => ({
  length,
  positionOf: (time) => Math.min(length, start + ((end - start) * Math.max(0, time - from)) / span),
});
