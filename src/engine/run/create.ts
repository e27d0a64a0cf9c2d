import { composeSimulation } from '../simulation/compose.ts';
import type { SimulationOptions } from '../simulation/options.ts';
import { fullEngineParts } from '../simulation/parts.ts';
import { resolveScenario } from './resolve.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Run } from '../scenario/types.ts';

/** Creates a simulation at time 0. Throws if the run is invalid, so validate it first with `resolveScenario`. */
export function createSimulation(run: Run, options: SimulationOptions = {}): Simulation {
  const scenario = resolveScenario(run);
  if (!scenario.ok) throw new Error(`${scenario.problem.path}: ${scenario.problem.kind}`);
  return composeSimulation(run, scenario.value, fullEngineParts, options);
}
