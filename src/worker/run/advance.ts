/**
 * Advances a simulation, handing it each intervention only just before that is due. A clone of the simulation therefore
 * never contains future interventions.
 */
import type { Intervention, Micros, Simulation } from '../../engine/index.ts';

export function advanceSimulation(
  simulation: Simulation,
  interventions: readonly Intervention[],
  target: Micros,
): void {
  for (const intervention of interventions) {
    if (intervention.at <= simulation.now) continue;
    if (intervention.at > target) break;
    simulation.runUntil(intervention.at - 1);
    simulation.replay(intervention);
  }
  simulation.runUntil(target);
}
