/** Simulates the displayed run to build its incident report. Resumes the previous simulation if possible. */
import { isSameRunPart } from '../../engine/index.ts';
import type { Run } from '../../engine/index.ts';
import { Watch, incidentOf } from '../../engine/internal.ts';
import type { Incident, Thresholds, TimedRun } from '../../engine/internal.ts';

export interface LiveIncidentInput extends TimedRun {
  readonly thresholds: Thresholds;
}

/**
 * Returns the interventions that `run` has beyond those of the running simulation. Returns null if the runs differ in
 * any other way, or if an added intervention is at a time already simulated.
 */
function addedTo({ simulation }: Watch, run: Run): Run['interventions'] | null {
  const { length } = simulation.run.interventions;
  const added = run.interventions.slice(length);
  const isSame = isSameRunPart(simulation.run, {
    ...run,
    interventions: run.interventions.slice(0, length),
  });
  return isSame && added.every(({ at }) => at > simulation.now) ? added : null;
}

export function createIncidentReporter(): (input: LiveIncidentInput) => Incident {
  let watch: Watch | null = null;
  return ({ run, until, thresholds }) => {
    const added = watch && watch.simulation.now <= until && addedTo(watch, run);
    if (!watch || !added) watch = new Watch(run);
    else for (const intervention of added) watch.simulation.replay(intervention);
    return incidentOf(watch.runUntil(until), thresholds);
  };
}
