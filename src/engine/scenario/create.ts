import { composeSimulation } from './compose.ts';
import type { SimulationOptions } from './simulation-options.ts';
import { fullEngineParts } from './parts.ts';
import { resolveScenario } from './settings.ts';
import type { Simulation } from './simulation.ts';
import type { Run } from './types.ts';

/** Creates a simulation at time 0. Throws if the run is invalid, so validate it first with `resolveScenario`. */
export function createSimulation(run: Run, options: SimulationOptions = {}): Simulation {
  const scenario = resolveScenario(run);
  if (!scenario.ok) throw new Error(`${scenario.problem.path}: ${scenario.problem.kind}`);
  return composeSimulation(run, scenario.value, fullEngineParts, options);
}
