import { SWARM_PROPERTIES, FAULT_SEARCH_RUN_COUNT, FAULT_SEARCH_GOALS } from '../../tools/model.ts';
import { EFFORT_OPTION } from './challenge.ts';
import { FIRST_SEED_OPTION, JSON_OPTION, RUN_OPTIONS, SWARM_RUNS_MAX } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const DEFAULT_SWARM_RUNS = 1000;
/** Default number of seeds that `--table` runs with each bug, and again without it. */
export const DEFAULT_BUG_TABLE_RUNS = 2000;

/** The protocols for which `swarm` has properties to check. */
export const SWARM_PROTOCOLS = [...new Set(SWARM_PROPERTIES.map(({ protocol }) => protocol))];

/**
 * The options that are valid only when `swarm` generates random systems. They cannot be used to
 * test a given scenario or a user's protocol.
 */
export const RANDOM_SYSTEM_OPTIONS = [
  'serial',
  'bug',
  'sound',
  'all',
  'table',
  'list-bugs',
  'list-promises',
];

export const SWARM_DEFINITION = {
  name: 'swarm',
  details:
    'Each run is checked against what its settings guarantee. A failure prints its seed and a link with the fewest faults that still cause it. `--goal`, `--mode`, `--strategy`, `--set` and `--as-shipped` need `--scenario`.',
  options: {
    runs: {
      value: 'N',
      description: 'How many seeds to try',
      default: `${DEFAULT_SWARM_RUNS}; ${DEFAULT_BUG_TABLE_RUNS} with \`--table\`; ${FAULT_SEARCH_RUN_COUNT} for each goal with \`--scenario\``,
      range: [1, SWARM_RUNS_MAX],
    },
    from: FIRST_SEED_OPTION,
    serial: {
      description: 'Test only contended conditional writes (Paxos)',
      conflicts: ['protocol', 'bug', 'table'],
    },
    bug: { value: 'NAME', description: 'Inject a well-known bug, and stop at the first failure' },
    all: { description: 'With `--bug`: go on after the first failure' },
    sound: { description: 'With `--bug`: run the same faults without the bug' },
    table: { description: 'Run with and without each bug, or the one named, and print a table' },
    'list-bugs': { description: 'List the bugs that can be injected' },
    'list-promises': { description: 'List the guarantees that are checked' },
    scenario: {
      value: 'SCENARIO',
      description:
        'Search for the fewest faults that break this one system: a name, file, link or `-`, as for `simulate`',
      conflicts: RANDOM_SYSTEM_OPTIONS,
    },
    goal: {
      value: 'GOAL',
      description: 'What to search for',
      choices: FAULT_SEARCH_GOALS,
      default: 'each in turn',
    },
    ...RUN_OPTIONS,
    protocol: {
      value: 'NAME',
      description: `Test only this protocol: ${SWARM_PROTOCOLS.join(', ')}, or your own as \`FILE.js\`, which must be linearizable and answer again after the repair`,
      default: 'raft and dynamo',
      conflicts: ['mode'],
    },
    search: {
      description:
        'With `--protocol FILE.js`: in place of random runs, use the search of `challenge` with every kind of fault. It checks only safety, and `--from` is its seed',
      conflicts: ['runs'],
    },
    effort: { ...EFFORT_OPTION, description: 'With `--search`: search this many times as long' },
    json: JSON_OPTION,
  },
  examples: [
    ['Test Raft under random faults', '--protocol raft --runs 100'],
    ['Catch an injected bug', '--bug majority-of-reachable  # exits with 1'],
    [
      'Make one system lose a write',
      '--scenario mumbai --mode ap --goal lost-write  # exits with 1',
    ],
  ],
  exitCodes: {
    1: 'A failure was found (an outage counts only with `--goal outage`); with `--table`, a bug was missed or a run without it failed',
  },
} as const satisfies CommandDefinition;
