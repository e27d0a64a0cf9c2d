import { sampleDelay } from '../kernel/delay.ts';
import type { Micros } from '../model.ts';
import { delayRangeOf } from './model-card.ts';
import type { LatencySpec } from '../scenario/types.ts';

/** Number of evenly spaced samples from which a latency distribution's percentiles are estimated. */
const DRAWS = 2000;

export interface TypicalLatency {
  readonly least: Micros;
  readonly median: Micros;
  /** 99th percentile. */
  readonly rare: Micros;
}

export function typicalOf(latency: LatencySpec): TypicalLatency {
  const delays = Array.from({ length: DRAWS }, (_, i) =>
    sampleDelay(latency, (i + 0.5) / DRAWS),
  ).sort((a, b) => a - b);
  return {
    least: delayRangeOf(latency).least,
    median: delays[DRAWS / 2 - 1]!,
    rare: delays[DRAWS * 0.99 - 1]!,
  };
}
