import { SWITCHABLE_MODES } from '../../engine/internal.ts';
import { KPI_TARGET_PRESETS, DEFAULT_SURVIVAL_GOAL, FAILURE_FAMILIES } from '../../tools/model.ts';
import type { TargetPreset } from '../../tools/model.ts';
import { LINK_LANGUAGES } from '../../formats/link/link.ts';
import type { OptionDefinitions } from './types.ts';

export const LANGUAGE_OPTION = {
  value: 'LANGUAGE',
  description:
    'The language of results and messages; `hi-Latn` is Hinglish. Errors in the command line itself may be in English',
  choices: LINK_LANGUAGES,
  default: 'en',
};

export const HELP_OPTION = { short: 'h', description: 'Show the help' };

export const COMMON_EXIT_CODES = { 0: 'Success', 2: 'Bad input; standard error names the problem' };

export const JSON_OPTION = { description: 'Print the result as JSON' };

export const SEED_OPTION = {
  value: 'N',
  description: 'The random seed; the same seed gives the same run',
  default: '1, or that of the saved run or link',
  range: [0, Number.MAX_SAFE_INTEGER],
} as const;

/** The largest value of `--runs`. The `swarm` command has its own limit. */
export const RUNS_MAX = 100_000;
export const SWARM_RUNS_MAX = 10_000_000;

export const FIRST_SEED_OPTION = {
  value: 'SEED',
  description: 'The seed of the first run',
  default: 1,
  range: [0, Number.MAX_SAFE_INTEGER - SWARM_RUNS_MAX],
} as const;

export const TARGETS_OPTION = {
  value: 'NAME',
  description: 'The targets for availability and consistency to judge by',
  choices: Object.keys(KPI_TARGET_PRESETS) as TargetPreset[],
  default: 'fintech',
} as const;

export const SCENARIO_ARGUMENT = {
  name: '<scenario>',
  description:
    'A built-in name (see `simulate --list`), the JSON file of a scenario, system or saved run, a shared link in quotes, or `-` for standard input',
};

export const RUN_OPTIONS = {
  mode: {
    value: 'MODE',
    description:
      'The mode of every switchable service: `cp` is Raft, `ap` answers from one replica, `tunable` uses read and write quorums',
    choices: SWITCHABLE_MODES,
    default: "the scenario's",
  },
  protocol: {
    value: 'FILE.js',
    description: 'Run your own protocol, written in JavaScript, in place of a mode',
    conflicts: ['mode'],
  },
  strategy: {
    value: 'NAME',
    description: "Apply one of the scenario's named groups of settings (see `systems --list`)",
  },
  set: {
    value: 'PATH=VALUE',
    description:
      'Change a field of the scenario, such as `clients.asha.deadline=250ms`. List items go by id or index. On Mumbai and India, `replicas=4` or `replicas=2+2+1` (by place) changes the layout',
    multiple: true,
  },
  'as-shipped': {
    description:
      "Use the defaults of the original systems, such as the timeouts of etcd and Cassandra, in place of the simulator's",
  },
} as const satisfies OptionDefinitions;

export const PUBLIC_URL_OPTION = {
  'public-url': {
    value: 'URL',
    description:
      'Where the site is published, for links, QR codes, embeds and the preview image. Without it: `CAP_LOCAL_URL`, or else the address that the page is opened at',
  },
} as const;

export const SURVIVAL_GOAL_OPTION = {
  value: 'FAILURE',
  description: 'What must be survived. If you give it, a miss sets the exit code',
  choices: FAILURE_FAMILIES,
  default: DEFAULT_SURVIVAL_GOAL,
} as const;
