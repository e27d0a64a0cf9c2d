/** Simulates the displayed run to build its incident report. Resumes the previous simulation if possible. */
import { interventionsToAdd } from '../../../engine/internal.ts';
import { MonitoredSimulation, buildIncidentReport } from '../../model.ts';
import type { TimedRun } from '../../../engine/internal.ts';
import type { IncidentReport, AlertThresholds } from '../../model.ts';

export interface LiveIncidentInput extends TimedRun {
  readonly thresholds: AlertThresholds;
}

/**
 * Returns a function that builds the incident report of a run. It keeps its simulation between
 * calls, so that it can resume it.
 */
export function createIncidentReporter(): (input: LiveIncidentInput) => IncidentReport {
  let watch: MonitoredSimulation | null = null;
  return ({ run, until, thresholds }) => {
    const added =
      watch && watch.simulation.now <= until && interventionsToAdd(watch.simulation, run);
    if (!watch || !added) watch = new MonitoredSimulation(run);
    else for (const intervention of added) watch.simulation.replay(intervention);
    return buildIncidentReport(watch.runUntil(until), thresholds);
  };
}
