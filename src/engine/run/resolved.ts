import { NoopTrace } from '../kernel/no-trace.ts';
import type { Run } from '../scenario/types.ts';
import { createSimulation } from './create.ts';

/**
 * Returns the same run with a concrete target and time for every intervention. An intervention may
 * be symbolic (`meant`), such as "crash the leader", so the run is simulated until all of them have
 * been resolved.
 */
export function runWithResolvedInterventions(run: Run): Run {
  if (!run.interventions.some(({ meant }) => meant)) return run;
  const simulation = createSimulation(run, { measured: false, trace: new NoopTrace() });
  const isResolved = () =>
    simulation.played.interventions.length - simulation.resolution.transfers.length ===
    run.interventions.length;
  while (!isResolved()) simulation.runUntil(simulation.nextAt());
  return simulation.played;
}
