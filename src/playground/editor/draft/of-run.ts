import { draftFromRun } from '../../../app/my-work/draft.ts';
import {
  resolveScenario,
  runWithResolvedInterventions,
  runsUserCode,
} from '../../../engine/internal.ts';
import type { Run, Scenario } from '../../../engine/internal.ts';

/**
 * Converts a run to a draft.
 *
 * Some faults pick their target at run time, such as "the leader". The draft names the actual
 * target instead, which is found by simulating the run. The simulation is skipped if the user wrote
 * the protocol, because user code cannot run on the page's thread.
 */
export function draftWithResolvedFaultTargets(run: Run): Scenario | null {
  const scenario = run.interventions.some(({ meant }) => meant) && resolveScenario(run);
  const canSimulate =
    scenario &&
    scenario.ok &&
    !Object.values(scenario.value.services).some(({ mode }) => runsUserCode(mode));
  return draftFromRun(canSimulate ? runWithResolvedInterventions(run) : run);
}
