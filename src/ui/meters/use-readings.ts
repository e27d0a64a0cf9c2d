import { inLesson } from '../../app/player/guided.ts';
import { displayedDataOf, focusOptions } from '../../app/run/focus.ts';
import type { Scenario } from '../../engine/internal.ts';
import { useApp, useShell } from '../kit/context.ts';
import { lookUpSystemText } from '../choices/controls.ts';
import { useVerdicts } from './use-verdict.ts';
import { availabilityMeterContent, consistencyMeterContent } from '../wording/meters.ts';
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
  // A relative's answer is wrong if it lacks any payment of the run, even one that was lost before a
  // switch of mode. The verdict below that count must therefore cover the whole run too.
  const judged = metrics.snapshot.countsPeople ? metrics.wholeRun : metrics.live.judged;
  const verdicts = useVerdicts(scenario, metrics, judged);
  const isScripted = useApp(inLesson);
  const service = useCountedService(scenario);
  const availability = availabilityMeterContent(view);
  const scope = service ? [text.availability.only({ service })] : [];
  return {
    availability: { ...availability, notes: [...availability.notes, ...scope] },
    consistency: consistencyMeterContent(view, verdicts, isScripted),
  };
}
