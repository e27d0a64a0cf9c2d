import { draftFromRun } from '../../../app/my-work/draft.ts';
import {
  resolveScenario,
  runWithResolvedInterventions,
  runsUserCode,
} from '../../../engine/internal.ts';
import type { Run, Scenario } from '../../../engine/internal.ts';

/**
 * Converts a run to a draft. A fault that picks its target at run time, such as "the leader", gets
 * the target that it had in the run. Finding that target needs a simulation, so this step is
 * skipped for a user's own protocol, which cannot run on the page's thread.
 */
export function draftOfRun(run: Run): Scenario | null {
  const scenario = run.interventions.some(({ meant }) => meant) && resolveScenario(run);
  const canSimulate =
    scenario &&
    scenario.ok &&
    !Object.values(scenario.value.services).some(({ mode }) => runsUserCode(mode));
  return draftFromRun(canSimulate ? runWithResolvedInterventions(run) : run);
}
