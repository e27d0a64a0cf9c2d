/** Simulates Raft without faults, and measures nothing. See `engine.ts` for the three engines. */
import {
  composeSimulation,
  leaderOf,
  raftOnlyEngineParts,
  replicasOf,
  resolveDefaultScenario,
} from '../../engine/internal.ts';
import type { Scenario, Simulation } from '../../engine/internal.ts';
import { displayedDataOf } from '../../engine/summary/focus.ts';
import { UNCHECKED_SESSION, initialSummary } from '../../engine/summary/initial.ts';
import type { RunSummary } from '../../engine/summary/types.ts';
import type { RunEngine } from './engine.ts';
import { phonesOf } from './phones.ts';

function summarize(simulation: Simulation, scenario: Scenario): RunSummary {
  const initial = initialSummary(scenario);
  const focus = displayedDataOf(scenario);
  return {
    ...initial,
    isUnmeasured: true,
    time: simulation.now,
    prefixHash: simulation.prefixHash(),
    traceHash: simulation.traceHash(),
    operations: simulation.history,
    leader: leaderOf(simulation, focus.service),
    // This engine runs only standard Raft, without faults.
    promisesLinearizability: true,
    phones: phonesOf(simulation, scenario, () => ({ session: UNCHECKED_SESSION })),
    snapshot: { ...initial.snapshot, replicas: replicasOf(simulation, focus) },
  };
}

export const unmeasuredEngine: RunEngine = {
  createSimulation: (run) =>
    composeSimulation(run, resolveDefaultScenario(run)!, raftOnlyEngineParts),
  summarize,
  pacingOf: () => ({}),
  measureMetrics: () => null,
};
