import { sampleDelay } from '../kernel/delay.ts';
import type { Micros } from '../model.ts';
import { delayRangeOf } from './model-card.ts';
import type { LatencySpec } from '../scenario/types.ts';

/**
 * The number of evenly spaced samples from which the percentiles of a latency distribution are
 * estimated.
 */
const SAMPLE_COUNT = 2000;

/** A summary of a latency distribution: its minimum, median and 99th percentile. */
export interface TypicalLatency {
  readonly least: Micros;
  readonly median: Micros;
  /** The 99th percentile of the latency. */
  readonly rare: Micros;
}

export function typicalLatencyOf(latency: LatencySpec): TypicalLatency {
  const delays = Array.from({ length: SAMPLE_COUNT }, (_, i) =>
    sampleDelay(latency, (i + 0.5) / SAMPLE_COUNT),
  ).sort((a, b) => a - b);
  return {
    least: delayRangeOf(latency).least,
    median: delays[SAMPLE_COUNT / 2 - 1]!,
    rare: delays[SAMPLE_COUNT * 0.99 - 1]!,
  };
}
