/** Lesson helpers for the UI. None of them runs a simulation. */
import { resolveScenario } from '../../engine/index.ts';
import type { Run, Scenario } from '../../engine/index.ts';

export function scenarioOf(run: Run): Scenario {
  const scenario = resolveScenario(run);
  if (!scenario.ok) throw new Error(`${scenario.problem.path}: ${scenario.problem.kind}`);
  return scenario.value;
}
