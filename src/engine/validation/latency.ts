import * as v from 'valibot';
import type { Micros } from '../model.ts';
import { checkMinNotAboveMax } from './checks.ts';
import type { ValidationFailure } from './checks.ts';
import { microsInRange, numberInRange, listSchema } from './fields.ts';
import { LIMITS } from './limits.ts';

/**
 * The latency distribution of one hop, in whole microseconds. A mixture picks among its parts by
 * `weight`.
 */
export type LatencySpec =
  | { kind: 'constant'; micros: Micros }
  | { kind: 'uniform'; min: Micros; max: Micros }
  | { kind: 'exponential'; mean: Micros; min?: Micros }
  | { kind: 'pareto'; scale: Micros; alpha: number }
  | { kind: 'mixture'; parts: { weight: number; of: LatencySpec }[] };

const delay = microsInRange(1, LIMITS.latency);

/** The schema of a bare time, which is shorthand for a constant latency. */
const constant = v.pipe(
  delay,
  v.transform((micros): LatencySpec => ({ kind: 'constant', micros })),
);
export const latencySchema: v.GenericSchema<unknown, LatencySpec> = v.lazy((input) =>
  typeof input === 'string' || typeof input === 'number' ? constant : shapedLatency,
);
const shapedLatency: v.GenericSchema<unknown, LatencySpec> = v.variant('kind', [
  v.strictObject({ kind: v.literal('constant'), micros: delay }),
  v.strictObject({ kind: v.literal('uniform'), min: delay, max: delay }),
  v.strictObject({ kind: v.literal('exponential'), mean: delay, min: v.exactOptional(delay) }),
  v.strictObject({ kind: v.literal('pareto'), scale: delay, alpha: numberInRange(0.1, 100) }),
  v.strictObject({
    kind: v.literal('mixture'),
    parts: listSchema(
      v.strictObject({ weight: numberInRange(0.000_001, 1_000_000), of: latencySchema }),
      16,
      1,
    ),
  }),
]);

export function checkLatency(latency: LatencySpec, path: string): ValidationFailure | null {
  if (latency.kind === 'uniform')
    return checkMinNotAboveMax(latency.min, latency.max, path, ['min', 'max']);
  if (latency.kind !== 'mixture') return null;
  for (const [index, part] of latency.parts.entries()) {
    const problem = checkLatency(part.of, `${path}.parts.${index}.of`);
    if (problem) return problem;
  }
  return null;
}
