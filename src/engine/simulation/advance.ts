import type { Micros } from '../model.ts';
import { earliestEffectTimeFrom } from '../scenario/meaning.ts';
import type { Intervention } from '../scenario/types.ts';
import type { Simulation } from './simulation.ts';

/**
 * Advances a simulation to the time `target`. The simulation's own interventions must be a prefix
 * of `interventions`. Each remaining intervention is added only just before it can have an effect,
 * so a clone taken earlier can be reused for a run that continues differently.
 */
export function advanceSimulation(
  simulation: Simulation,
  interventions: readonly Intervention[],
  target: Micros,
): void {
  for (let next = simulation.run.interventions.length; next < interventions.length; next++) {
    const start = earliestEffectTimeFrom(interventions, next);
    if (start > target) break;
    if (start - 1 > simulation.now) simulation.runUntil(start - 1);
    simulation.replay(interventions[next]!);
  }
  simulation.runUntil(target);
}
