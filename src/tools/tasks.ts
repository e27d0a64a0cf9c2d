import '../entries/systems.ts';
import { SHARED_TASKS } from './model.ts';
import type { TaskTable } from '../engine/internal.ts';
import { measureExperiment } from './laboratory/task.ts';
import { createIncidentReporter } from './test-layout/open-run/incident-task.ts';
import type { LiveIncidentInput } from './test-layout/open-run/incident-task.ts';

/**
 * Creates the table of the tools' background tasks. Each worker needs its own table, because
 * `liveIncident` resumes that worker's previous simulation.
 */
export function createToolTasks() {
  const reportIncident = createIncidentReporter();
  return {
    ...SHARED_TASKS,
    experiment: measureExperiment,
    liveIncident: (input: LiveIncidentInput) => [reportIncident(input)],
  } satisfies TaskTable;
}
