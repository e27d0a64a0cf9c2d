import { migratedRun } from '../migrations/index.ts';
import type { Run } from '../scenario/types.ts';
import type { SimulationOptions } from '../simulation/options.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { createSimulation as create } from './create.ts';

/**
 * Creates a simulation at time 0. Throws if the run is invalid, so validate it first with `parseRun` and
 * `resolveScenario`.
 */
export function createSimulation(run: Run, options?: SimulationOptions): Simulation {
  // An old field would be ignored, and the run would silently differ.
  migratedRun(run, ({ writtenPath, from, to }) => {
    throw new Error(`${writtenPath}: ${from} is now called ${to}. parseRun renames it.`);
  });
  return create(run, options);
}
