/**
 * Caches the reruns that some readings (named measurements) need. A rerun simulates the same run
 * with another mode or other settings.
 */
import {
  needsObservers,
  needsRerun,
  measurementsIn,
  runWithModeOrStrategy,
  createSimulationForReadings,
} from '../../engine/internal.ts';
import type { Simulation, RerunProvider, Reading } from '../../engine/internal.ts';
import { SIMULATION_STEP } from './run-host.ts';

type Measurement = Parameters<RerunProvider>[0];

export class OtherRunCache {
  private runs = new Map<string, Simulation>();

  /**
   * Advances the reruns that `readings` need to the time of `simulation`, and drops all other
   * reruns.
   */
  *catchUp(
    readings: readonly Reading[],
    simulation: Simulation,
  ): Generator<undefined, RerunProvider> {
    const wanted = new Map<string, Measurement[]>();
    const keyOf = (measurement: Measurement): string =>
      JSON.stringify(runWithModeOrStrategy(measurement, simulation));
    for (const measurement of readings.flatMap(measurementsIn).filter(needsRerun))
      wanted.set(keyOf(measurement), [...(wanted.get(keyOf(measurement)) ?? []), measurement]);
    const { now } = simulation;
    const runs = new Map<string, Simulation>();
    const simulations = new Map<Measurement, Simulation>();
    for (const [run, measurements] of wanted) {
      const own = measurements.map((measurement) => {
        const { strategy: _, mode: __, ...rest } = measurement;
        return rest as Measurement;
      });
      const key = `${needsObservers(own)} ${run}`;
      const cached = this.runs.get(key);
      const other =
        cached && cached.now <= now
          ? cached
          : createSimulationForReadings(runWithModeOrStrategy(measurements[0]!, simulation), own);
      runs.set(key, other);
      for (const measurement of measurements) simulations.set(measurement, other);
    }
    this.runs = runs;
    for (const other of runs.values()) {
      while (other.now < now) {
        const before = other.now;
        other.runUntil(Math.min(now, before + SIMULATION_STEP));
        // Stop if the simulation made no progress, which means that the run has hit an engine
        // limit.
        if (other.now === before) break;
        if (other.now < now) yield;
      }
    }
    return (measurement) => simulations.get(measurement)!;
  }
}
