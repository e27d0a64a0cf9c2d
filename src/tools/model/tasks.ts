/** The background tasks that both the page and the command line can run. */
import { testChallenge } from './challenge/search.ts';
import { measureLoad } from './decision/load.ts';
import { measureFailures } from './decision/measure.ts';
import { planBattery } from './operate/battery.ts';
import { searchForBreak } from './operate/break.ts';
import { incidentIn } from './operate/incident.ts';
import type { TimedRun } from '../../engine/scenario/types.ts';
import type { Run } from '../../engine/scenario/types.ts';
import { findChange } from './survival/change.ts';
import { measureFamily } from './survival/measure.ts';
import type { TaskTable } from '../../engine/task-runner.ts';

export const SHARED_TASKS = {
  grid: measureFailures,
  load: measureLoad,
  incident: (run: TimedRun) => [incidentIn(run)],
  planBattery: (run: Run) => [planBattery(run)],
  survival: (task: Parameters<typeof measureFamily>[0]) => [measureFamily(task)],
  survivalChange: (task: Parameters<typeof findChange>[0]) => [findChange(task)],
  challenge: testChallenge,
  break: searchForBreak,
} satisfies TaskTable;
