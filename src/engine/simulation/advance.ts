import type { Micros } from '../model.ts';
import { earliestEffectTimeFrom } from '../scenario/meaning.ts';
import type { Intervention } from '../scenario/types.ts';
import type { Simulation } from './simulation.ts';

/**
 * Advances a simulation to the time `target`, and adds the `interventions` that it does not have
 * yet. The interventions that it already has must be a prefix of that list.
 *
 * Each intervention is added as late as possible, just before it can have an effect. That way, an
 * earlier clone of the simulation can be reused for a run that does not have the intervention.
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
