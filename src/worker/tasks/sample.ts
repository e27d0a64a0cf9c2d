import { simulationFor, valuesOf } from '../../engine/internal.ts';
import type { Micros, Run, Readings } from '../../engine/internal.ts';

/** A run, and the metrics to measure in it at each of `times`, which must be ascending. */
export interface Sample {
  readonly run: Run;
  readonly readings: Readings;
  readonly times: readonly Micros[];
}

/**
 * The metrics' values by name, for each time in `Sample.times`. The whole result is null if the run
 * could not be simulated.
 */
export type Sampled = readonly Readonly<Record<string, number | null>>[] | null;

export function measureSample({ run, readings, times }: Sample): Sampled {
  try {
    const simulation = simulationFor(run, Object.values(readings));
    return times.map((time) => {
      simulation.runUntil(time);
      return valuesOf(readings, simulation);
    });
  } catch {
    // Return null instead of throwing, so that invalid settings fail only this sample and not the
    // others.
    return null;
  }
}
