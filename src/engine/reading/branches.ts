import type { Micros } from '../model.ts';
import type { Simulation } from '../scenario/simulation.ts';
import type { Intervention } from '../scenario/types.ts';

/**
 * Simulates each list of interventions on its own clone of `start`, up to `until`. `start` must be at time 0. It is
 * first run to just before the earliest intervention, so that the common part is simulated only once.
 */
export function* branchesOf(
  start: Simulation,
  branches: readonly (readonly Intervention[])[],
  until: Micros,
): Generator<Simulation> {
  const first = Math.min(...branches.flat().map(({ at }) => at));
  if (first <= until) start.runUntil(first - 1);
  for (const interventions of branches) {
    const branch = start.clone();
    for (const one of interventions.toSorted((a, b) => a.at - b.at)) branch.replay(one);
    branch.runUntil(until);
    yield branch;
  }
}
