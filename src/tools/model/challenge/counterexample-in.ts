import { createSimulation } from '../../../engine/run/create.ts';
import type { Run, Scenario } from '../../../engine/scenario/types.ts';
import { explainFailure } from './cause/cause.ts';
import { checkAnswersLinearizable } from './goals.ts';
import { failureTimeOf } from './play.ts';
import { RaftSafetyChecker } from '../../../engine/measure/raft-safety.ts';
import type { Counterexample } from './search.ts';

/**
 * Simulates any run of a user's protocol, and returns its first violation of linearizability with
 * an explanation. Returns null if the run is linearizable.
 */
export function findCounterexample(run: Run): Counterexample | null {
  const simulation = createSimulation(run, { chronicle: false });
  simulation.runUntil((run.scenario as Scenario).duration);
  const failure = checkAnswersLinearizable(
    simulation,
    new RaftSafetyChecker(simulation.replicas.length),
  );
  if (!failure) return null;
  const at = Math.min(simulation.now, failureTimeOf({ run, simulation, failure }));
  const requests = [...simulation.history];
  return { ...failure, run, requests, from: 0, at, ...explainFailure(run, at, failure) };
}
