import {
  JSON_OPTION,
  RUNS_MAX,
  RUN_OPTIONS,
  SCENARIO_ARGUMENT,
  SEED_OPTION,
  TARGETS_OPTION,
} from './shared.ts';
import type { CommandDefinition } from './types.ts';

const SINGLE_RUN_OPTIONS = ['history', 'trace', 'incident'];

export const SIMULATE_DEFINITION = {
  name: 'simulate',
  argument: { ...SCENARIO_ARGUMENT, name: '[scenario]' },
  details:
    "Prints availability, latency and the checkers' verdicts. Faults come from the scenario's `timeline`: to add your own, edit the output of `--print-scenario`.",
  options: {
    list: { description: 'List the built-in scenarios' },
    ...RUN_OPTIONS,
    seed: SEED_OPTION,
    until: {
      value: 'TIME',
      description: 'The simulated time at which to stop, such as `30s` or `500ms`',
      default: "the scenario's duration, or the moment of a saved run or link if that is later",
    },
    runs: {
      value: 'N',
      description:
        'Run N consecutive seeds on all cores, and print the distribution of every number',
      range: [1, RUNS_MAX],
      conflicts: SINGLE_RUN_OPTIONS,
    },
    readings: {
      value: 'NAME,...',
      description:
        'Measure only these metrics, which makes `--runs` faster. Every scenario has `availability`, `p50`, `p99`, `longestOutage`, `lostWrites`, `recoveryPoint` and `splitBrainTime`',
      list: true,
      multiple: true,
      conflicts: SINGLE_RUN_OPTIONS,
    },
    history: {
      value: 'FILE',
      description:
        "Write what the clients saw, for `check`: Jepsen's EDN if the name ends in `.edn`, otherwise JSON Lines",
    },
    updates: {
      description:
        'In an EDN history, write each payment as one `update`, which only `check` reads',
    },
    trace: {
      value: 'FILE',
      description: 'Write a Chrome trace of operations, messages and faults, for Perfetto',
    },
    incident: {
      description:
        'Print an incident report: what failed, for whom, why, and what would have helped',
    },
    html: { description: 'With `--incident`: print the report as a web page', conflicts: ['json'] },
    targets: { ...TARGETS_OPTION, description: 'With `--incident`: the targets to judge by' },
    'print-scenario': {
      description:
        'Print the scenario as a file to edit, with the mode, strategy and settings applied, and run nothing',
      conflicts: ['runs', 'readings', 'until', ...SINGLE_RUN_OPTIONS],
    },
    json: JSON_OPTION,
  },
  examples: [
    ['Partition Mumbai, choosing consistency', 'mumbai-island-cut --mode cp'],
    [
      'Read from one replica, over 20 seeds',
      'mumbai-island-cut --mode tunable --set services.main.read=ONE --runs 20',
    ],
    ['Record a history', 'mumbai-island-cut --mode cp --history history.jsonl'],
    ['Start a scenario of your own', 'mumbai-island-cut --print-scenario > my-scenario.json'],
  ],
  exitCodes: { 0: 'The run finished, with or without violations' },
} as const satisfies CommandDefinition;
