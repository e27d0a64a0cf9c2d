import type { Micros } from '../model.ts';
import { earliestStartOf, startOf } from '../scenario/meaning.ts';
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
  const known = simulation.run.interventions.length;
  const due = interventions.slice(known);
  let count = due.findLastIndex((one) => startOf(one) <= target) + 1;
  // Interventions of one instant are played together, so they all start when the first does.
  const isJoined = (index: number): boolean => due[index]?.at === (due[index - 1]?.at ?? -1);
  while (isJoined(count)) count++;
  due.length = count;
  for (const [index, intervention] of due.entries()) {
    const before = earliestStartOf(due.slice(index)) - 1;
    if (before > simulation.now && !isJoined(index)) simulation.runUntil(before);
    simulation.replay(intervention);
  }
  simulation.runUntil(target);
}
