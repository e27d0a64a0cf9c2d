import { LIMITS, typicalLatencyOf } from '../../../engine/internal.ts';
import type { LatencySpec, Micros } from '../../../engine/internal.ts';

export const LATENCY_KINDS = [
  'constant',
  'uniform',
  'exponential',
  'pareto',
  'mixture',
] as const satisfies readonly LatencySpec['kind'][];

/** Fallback minimum and median, in microseconds, for a latency with invalid parameters. */
const FALLBACK = { least: 15_000, median: 16_000 };

const clampDelay = (micros: number): Micros =>
  Math.min(LIMITS.latency, Math.max(1, Math.round(micros)));

/**
 * Multiplying a median by these factors gives the mean of an exponential distribution, or the scale
 * of a Pareto distribution with alpha = 3.
 */
const PER_MEDIAN = { exponential: 1 / Math.LN2, pareto: 2 ** (-1 / 3) };

/** Converts a latency to another distribution with the same median. */
export function convertLatency(kind: LatencySpec['kind'], from: LatencySpec): LatencySpec {
  const typical = typicalLatencyOf(from);
  const sound = Number.isFinite(typical.median) && Number.isFinite(typical.least);
  const { least, median } = sound ? typical : FALLBACK;
  switch (kind) {
    case 'constant':
      return { kind, micros: clampDelay(median) };
    case 'uniform':
      return { kind, min: clampDelay(least), max: clampDelay(Math.max(least, 2 * median - least)) };
    case 'exponential':
      return {
        kind,
        min: clampDelay(least),
        mean: clampDelay((median - least) * PER_MEDIAN.exponential),
      };
    case 'pareto':
      return { kind, scale: clampDelay(median * PER_MEDIAN.pareto), alpha: 3 };
    case 'mixture': {
      const usual: LatencySpec = sound ? from : { kind: 'constant', micros: median };
      const parts = [
        { weight: 9, of: usual },
        { weight: 1, of: { kind: 'constant' as const, micros: clampDelay(10 * median) } },
      ];
      return { kind, parts };
    }
  }
}
