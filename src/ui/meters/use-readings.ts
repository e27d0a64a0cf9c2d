import { inLesson } from '../../app/player/guided.ts';
import { displayedDataOf, focusOptions } from '../../app/run/focus.ts';
import type { Scenario } from '../../engine/internal.ts';
import { useApp, useShell } from '../kit/context.ts';
import { lookUpSystemText } from '../choices/controls.ts';
import { useVerdicts } from './use-verdict.ts';
import {
  availabilityMeterContent,
  consistencyMeterContent,
  judgedOutcomesOf,
} from '../wording/meters.ts';
import type { DashboardData } from './view.ts';

/**
 * Returns the name of the service whose requests the meters count, or undefined if the page already
 * makes that clear.
 */
function useCountedService(scenario: Scenario): string | undefined {
  const shell = useShell();
  const { service, isFlow, hasFrontServices } = displayedDataOf(scenario);
  const isOneOfMany =
    shell.system?.record.views?.length === 1 &&
    focusOptions(scenario).some((option) => option.service !== service);
  return isOneOfMany && !isFlow && !hasFrontServices
    ? lookUpSystemText(shell, `service.${service}`)
    : undefined;
}

/** Returns the contents of the Availability and Consistency meters for the run on screen. */
export function useMeterReadings(view: DashboardData) {
  const { text, scenario, metrics } = view;
  const verdicts = useVerdicts(scenario, metrics, judgedOutcomesOf(metrics));
  const isScripted = useApp(inLesson);
  const service = useCountedService(scenario);
  const availability = availabilityMeterContent(view);
  const scope = service ? [text.availability.only({ service })] : [];
  return {
    availability: { ...availability, notes: [...availability.notes, ...scope] },
    consistency: consistencyMeterContent(view, verdicts, isScripted),
  };
}
