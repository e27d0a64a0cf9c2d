import {
  createCachedRerunProvider,
  createSimulationForReadings,
  evaluateReadings,
} from '../../engine/internal.ts';
import type { Micros, Run, Simulation, RerunProvider, Readings } from '../../engine/internal.ts';

/**
 * A request to measure `readings` in each of `runs` at the time `at`. Each run is one row of the
 * table that compares strategies.
 */
export interface LiveRowsInput {
  readonly runs: readonly Run[];
  readonly readings: Readings;
  readonly at: Micros;
}

/**
 * Returns a function that measures several runs at the same simulated time. It keeps the
 * simulations of its previous call, and continues them if the time has moved forward.
 */
export function createMultiRunMeasurer() {
  let previous = new Map<string, { simulation: Simulation; otherRuns: RerunProvider }>();
  return ({ runs, readings, at }: LiveRowsInput): Record<string, number | null>[] => {
    const all = Object.values(readings);
    const rows = runs.map((run) => {
      const key = JSON.stringify([run, readings]);
      const known = previous.get(key);
      const row =
        known && known.simulation.now <= at
          ? known
          : {
              simulation: createSimulationForReadings(run, all),
              otherRuns: createCachedRerunProvider(all),
            };
      row.simulation.runUntil(at);
      return [key, row] as const;
    });
    previous = new Map(rows);
    return rows.map(([, { simulation, otherRuns }]) =>
      evaluateReadings(readings, simulation, otherRuns),
    );
  };
}
