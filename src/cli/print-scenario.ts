import {
  LIMITS,
  modeOf,
  parseScenario,
  strategyOf,
  scenarioAsSaved,
  playedInterventions,
  runWithResolvedInterventions,
} from '../engine/internal.ts';
import type { Run, Scenario } from '../engine/internal.ts';
import { simulateRun } from './report.ts';

/**
 * Returns the text of a scenario file that reproduces the run. The run's settings are applied to
 * the scenario, and its interventions are added to the timeline.
 */
export function scenarioFileText(run: Run): string {
  const written = scenarioAsSaved(run);
  if (!written.ok) throw new Error(`the run does not resolve: ${written.problem.path}`);
  const timeline = playedInterventions(written.value, runWithResolvedInterventions(run)).toSorted(
    (a, b) => a.at - b.at,
  );
  const scenario = withUpdatedGuarantees(run, { ...written.value, timeline });
  // Omit the scenario's strategies (named presets of settings) in two cases: the run already uses
  // one, or the run's settings have made them invalid.
  const keepsStrategies = strategyOf(run) === null && parseScenario(scenario).ok;
  const file = keepsStrategies ? scenario : withoutStrategies(scenario);
  const indented = `${JSON.stringify(file, null, 2)}\n`;
  // Drop the indentation if the file would exceed the size limit for loading.
  return indented.length <= LIMITS.text ? indented : `${JSON.stringify(file)}\n`;
}

/**
 * Updates each invariant's `guaranteedIn`, the list of consistency modes that guarantee the
 * invariant. The run's mode is added to the list if the invariant is guaranteed with the run's
 * settings, and is removed otherwise.
 */
function withUpdatedGuarantees(run: Run, scenario: Scenario): Scenario {
  if (!scenario.invariants) return scenario;
  const mode = modeOf(scenario);
  const atStart = simulateRun(run, 1).report.invariants;
  const invariants = scenario.invariants.map(({ guaranteedIn, ...invariant }, i) => ({
    ...invariant,
    guaranteedIn: atStart[i]!.promised
      ? [...new Set([...guaranteedIn, mode])]
      : guaranteedIn.filter((name) => name !== mode),
  }));
  return { ...scenario, invariants };
}

function withoutStrategies({ strategies = {}, ...scenario }: Scenario): Scenario {
  const invariants = scenario.invariants?.map((invariant) => ({
    ...invariant,
    guaranteedIn: invariant.guaranteedIn.filter((name) => !Object.hasOwn(strategies, name)),
  }));
  return { ...scenario, ...(invariants && { invariants }) };
}
