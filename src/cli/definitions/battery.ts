import { SIMULATED_CHECKLIST_ITEMS, BATTERY_TESTS } from '../../tools/model.ts';
import {
  JSON_OPTION,
  RUN_OPTIONS,
  SCENARIO_ARGUMENT,
  SEED_OPTION,
  SURVIVAL_GOAL_OPTION,
  TARGETS_OPTION,
} from './shared.ts';
import type { CommandDefinition } from './types.ts';

/** The arguments and help of `battery`, the command that runs the standard failure tests. */
export const BATTERY_DEFINITION = {
  name: 'battery',
  argument: SCENARIO_ARGUMENT,
  details:
    'Prints what the system survives, then six named tests and a checklist. Only a broken guarantee sets the exit code, unless you add `--survive`, `--strict` or `--require`.',
  options: {
    ...RUN_OPTIONS,
    seed: SEED_OPTION,
    targets: TARGETS_OPTION,
    survive: SURVIVAL_GOAL_OPTION,
    strict: {
      description:
        'Fail if the goal is not met, the table of failures loses a write under CP, a test loses a confirmed write or misses its availability, as a CP system does in a partition, or any answer of the checklist is no',
    },
    require: {
      value: 'NAME,...',
      description: 'Fail if one of these tests or questions is missed or untested',
      choices: [...BATTERY_TESTS, ...SIMULATED_CHECKLIST_ITEMS],
      list: true,
      multiple: true,
    },
    json: JSON_OPTION,
    html: { description: 'Print the report as a web page', conflicts: ['json'] },
  },
  examples: [
    ['Test Raft in Mumbai, and insist that it recovers', 'mumbai --mode cp --require recovery'],
  ],
  exitCodes: { 1: 'A guarantee was broken, or `--survive`, `--strict` or `--require` was not met' },
} as const satisfies CommandDefinition;
