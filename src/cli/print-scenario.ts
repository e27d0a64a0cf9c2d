/** `simulate --print-scenario`: writes a scenario file that reproduces the run without any options. */
import { LIMITS, modeOf, parseScenario, strategyOf, writtenScenario } from '../engine/index.ts';
import type { Run, Scenario } from '../engine/index.ts';
import { simulateRun } from './report.ts';

/** Serialises the run's scenario, with its interventions merged into the timeline. `run` must be valid. */
export function scenarioText(run: Run): string {
  const written = writtenScenario(run);
  if (!written.ok) throw new Error(`the run does not resolve: ${written.problem.path}`);
  const timeline = [...written.value.timeline, ...run.interventions].toSorted(
    (a, b) => a.at - b.at,
  );
  const scenario = withPromisesOf(run, { ...written.value, timeline });
  // Strategies patch the original scenario and may be invalid on top of another strategy or of settings.
  const keepsStrategies = strategyOf(run) === null && parseScenario(scenario).ok;
  const file = keepsStrategies ? scenario : withoutStrategies(scenario);
  const indented = `${JSON.stringify(file, null, 2)}\n`;
  // Drop the indentation if the file would exceed the size limit for loading.
  return indented.length <= LIMITS.text ? indented : `${JSON.stringify(file)}\n`;
}

/**
 * Updates each invariant's `promisedIn` for the run's mode. A strategy or setting can change whether an invariant
 * is promised, and the printed file keeps only the mode.
 */
function withPromisesOf(run: Run, scenario: Scenario): Scenario {
  if (!scenario.invariants) return scenario;
  const mode = modeOf(scenario);
  const atStart = simulateRun(run, 1).report.invariants;
  const invariants = scenario.invariants.map(({ promisedIn, ...invariant }, i) => ({
    ...invariant,
    promisedIn: atStart[i]!.promised
      ? [...new Set([...promisedIn, mode])]
      : promisedIn.filter((name) => name !== mode),
  }));
  return { ...scenario, invariants };
}

function withoutStrategies({ strategies = {}, ...scenario }: Scenario): Scenario {
  const invariants = scenario.invariants?.map((invariant) => ({
    ...invariant,
    promisedIn: invariant.promisedIn.filter((name) => !Object.hasOwn(strategies, name)),
  }));
  return { ...scenario, ...(invariants && { invariants }) };
}
