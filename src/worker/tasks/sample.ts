import { createSimulationForReadings, evaluateReadings } from '../../engine/internal.ts';
import type { Micros, Run, Readings } from '../../engine/internal.ts';

/**
 * A run, and the readings (named measurements) to take from it at each of `times`, which must be
 * ascending.
 */
export interface SampleRequest {
  readonly run: Run;
  readonly readings: Readings;
  readonly times: readonly Micros[];
}

/**
 * The readings' values by name, for each time in `SampleRequest.times`. The whole result is null if
 * the run could not be simulated.
 */
export type SampleResult = readonly Readonly<Record<string, number | null>>[] | null;

export function measureSample({ run, readings, times }: SampleRequest): SampleResult {
  try {
    const simulation = createSimulationForReadings(run, Object.values(readings));
    return times.map((time) => {
      simulation.runUntil(time);
      return evaluateReadings(readings, simulation);
    });
  } catch {
    // Return null instead of throwing, so that invalid settings fail only this sample and not the
    // others.
    return null;
  }
}
