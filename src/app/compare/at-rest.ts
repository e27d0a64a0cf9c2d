/** Placeholder state for a run whose worker has not replied yet: its mode and settings, with no operations. */
import { resolveScenario, playedInterventions } from '../../engine/internal.ts';
import type { Micros, Run, Scenario } from '../../engine/internal.ts';
import { displayedServiceSettings } from '../../engine/summary/groups.ts';
import { initialSummary } from '../../engine/summary/initial.ts';
import { mainServiceOf } from '../run/main-service.ts';
import type { State } from '../state/state.ts';

/**
 * Returns the mode that the main service has switched to by `playhead`, or null if the service is
 * still in its starting mode.
 */
function switchedModeAt(run: Run, scenario: Scenario, playhead: Micros): State['mode'] | null {
  const { id, settings } = mainServiceOf(scenario);
  const interventions = playedInterventions(scenario, run)
    .filter(({ at }) => at <= playhead)
    .sort((a, b) => a.at - b.at);
  const last = interventions.findLast(
    (intervention) => intervention.kind === 'switch' && intervention.service === id,
  );
  return last?.kind === 'switch' && last.mode !== settings.mode ? last.mode : null;
}

/** Returns the state to display for `run` before it is simulated. Uses `fallback` if the run's scenario is invalid. */
export function placeholderRunState(
  run: Run,
  fallback: Scenario,
  playhead: Micros,
): Pick<State, 'scenario' | 'mode' | 'summary'> {
  const resolved = resolveScenario(run);
  const scenario = resolved.ok ? resolved.value : fallback;
  const summary = {
    ...initialSummary(scenario),
    switchedMode: switchedModeAt(run, scenario, playhead),
  };
  return { scenario, mode: displayedServiceSettings(scenario).mode, summary };
}
