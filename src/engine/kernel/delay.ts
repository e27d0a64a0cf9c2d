import type { Micros } from '../model.ts';
import { uniformInteger } from './random.ts';
import { ln, power } from './exact-math.ts';

/** A latency distribution, structurally identical to a scenario's latency type. */
export type DelayDistribution =
  | { readonly kind: 'constant'; readonly micros: Micros }
  | { readonly kind: 'uniform'; readonly min: Micros; readonly max: Micros }
  /** `min` plus an exponentially distributed delay with mean `mean`. */
  | { readonly kind: 'exponential'; readonly mean: Micros; readonly min?: Micros }
  /** P(delay > x) = (scale / x)^alpha for x >= scale. */
  | { readonly kind: 'pareto'; readonly scale: Micros; readonly alpha: number }
  | {
      readonly kind: 'mixture';
      readonly parts: readonly { readonly weight: number; readonly of: DelayDistribution }[];
    };

/** Heavy-tailed samples are capped at one hour, which is effectively forever. */
const DELAY_MAX: Micros = 3_600_000_000;
const roundAndCap = (micros: number): Micros => Math.min(Math.round(micros), DELAY_MAX);

/**
 * Maps a uniform random draw in [0, 1) to a delay. A larger draw never gives a shorter delay. For a
 * mixture, this holds only within each part.
 */
export function sampleDelay(delay: DelayDistribution, draw: number): Micros {
  return delay.kind === 'uniform'
    ? uniformInteger(delay.min, delay.max, draw)
    : sampleOther(delay, draw);
}

/**
 * Samples any distribution except the uniform one. The uniform case is the common one. Moving the
 * other cases here keeps `sampleDelay` small enough to be inlined.
 */
function sampleOther(delay: Exclude<DelayDistribution, { kind: 'uniform' }>, draw: number): Micros {
  switch (delay.kind) {
    case 'constant':
      return delay.micros;
    case 'exponential':
      return roundAndCap((delay.min ?? 0) - delay.mean * ln(1 - draw));
    case 'pareto':
      return roundAndCap(delay.scale * power(1 - draw, -1 / delay.alpha));
    case 'mixture':
  }
  return sampleMixture(delay.parts, draw);
}

/**
 * Samples a weighted mixture of distributions. `draw` first picks one part of the mixture. It is
 * then rescaled to [0, 1) and reused to sample that part.
 */
function sampleMixture(
  parts: readonly { readonly weight: number; readonly of: DelayDistribution }[],
  draw: number,
): Micros {
  let left = draw * parts.reduce((sum, part) => sum + part.weight, 0);
  for (const { weight, of } of parts) {
    if (left < weight) return sampleDelay(of, left / weight);
    left -= weight;
  }
  // Only a rounding error can get here. Treat it as the highest possible draw from the last part.
  const last = parts.at(-1);
  if (!last) throw new Error('a mixture has no parts');
  return sampleDelay(last.of, 1 - 2 ** -32);
}

/**
 * Returns the expected delay of a distribution: its mean, or its median if the mean is infinite.
 * Routing uses this as the cost of a connection between two sites.
 */
export function expectedDelay(delay: DelayDistribution): Micros {
  switch (delay.kind) {
    case 'constant':
      return delay.micros;
    case 'uniform':
      return (delay.min + delay.max) / 2;
    case 'exponential':
      return (delay.min ?? 0) + delay.mean;
    case 'pareto':
      return delay.alpha > 1
        ? (delay.scale * delay.alpha) / (delay.alpha - 1)
        : delay.scale * power(2, 1 / delay.alpha);
    case 'mixture':
  }
  const weight = delay.parts.reduce((sum, part) => sum + part.weight, 0);
  return delay.parts.reduce((sum, part) => sum + part.weight * expectedDelay(part.of), 0) / weight;
}
