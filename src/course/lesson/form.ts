/** Lesson helpers for the UI. None of them runs a simulation. */
import { resolveScenario } from '../../engine/internal.ts';
import type { Run, Scenario } from '../../engine/internal.ts';

/** Returns the scenario of a run, with its settings applied. Throws if the run is invalid. */
export function resolveScenarioOrThrow(run: Run): Scenario {
  const scenario = resolveScenario(run);
  if (!scenario.ok) throw new Error(`${scenario.problem.path}: ${scenario.problem.kind}`);
  return scenario.value;
}
