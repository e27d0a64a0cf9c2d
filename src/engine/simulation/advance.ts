import type { Micros } from '../model.ts';
import { earliestStartOf } from '../scenario/meaning.ts';
import type { Intervention } from '../scenario/types.ts';
import type { Simulation } from './simulation.ts';

/**
 * Advances a simulation that has the first few of `interventions`. It is told of each only when that can have an
 * effect, so its clones also suit runs that go on differently.
 */
export function advanceSimulation(
  simulation: Simulation,
  interventions: readonly Intervention[],
  target: Micros,
): void {
  for (let next = simulation.run.interventions.length; next < interventions.length; next++) {
    const start = earliestStartOf(interventions, next);
    if (start > target) break;
    if (start - 1 > simulation.now) simulation.runUntil(start - 1);
    simulation.replay(interventions[next]!);
  }
  simulation.runUntil(target);
}
