/** Advances a simulation, adding each intervention only when it is due. Clones therefore contain no future ones. */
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
