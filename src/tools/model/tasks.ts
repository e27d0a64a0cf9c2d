/** The background tasks that both the page and the command line can run. */
import { testChallenge } from './challenge/search.ts';
import { measureLoad } from './decision/load.ts';
import { measureFailures } from './decision/measure.ts';
import { planBattery } from './operate/battery.ts';
import { searchForHarmfulFaults } from './operate/break.ts';
import { simulateIncident } from './operate/incident.ts';
import type { TimedRun } from '../../engine/scenario/types.ts';
import type { Run } from '../../engine/scenario/types.ts';
import { findSurvivalFix } from './survival/change.ts';
import { measureFailureFamily } from './survival/measure.ts';
import type { TaskTable } from '../../engine/task-runner.ts';

export const SHARED_TASKS = {
  grid: measureFailures,
  load: measureLoad,
  incident: (run: TimedRun) => [simulateIncident(run)],
  planBattery: (run: Run) => [planBattery(run)],
  survival: (task: Parameters<typeof measureFailureFamily>[0]) => [measureFailureFamily(task)],
  survivalChange: (task: Parameters<typeof findSurvivalFix>[0]) => [findSurvivalFix(task)],
  challenge: testChallenge,
  break: searchForHarmfulFaults,
} satisfies TaskTable;
