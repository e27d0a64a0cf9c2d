import { FIRST_SEED_OPTION, JSON_OPTION, RUNS_MAX } from './shared.ts';
import type { CommandDefinition } from './types.ts';

/**
 * The default number of runs used to check a claim. A claim states the range in which a number
 * measured from a system's runs should lie.
 */
export const DEFAULT_CLAIM_RUNS = 20;

export const SYSTEMS_DEFINITION = {
  name: 'systems',
  argument: {
    name: '[system]',
    description:
      'A built-in name, a system file, or `-` for standard input. Without it, all built-in systems are measured, which is slow',
  },
  details:
    'A system is a scenario with a story, demos and claims. A claim gives the range in which a metric should lie.',
  options: {
    list: {
      description: 'List the built-in systems, with their strategies',
      conflicts: ['runs', 'from', 'demos', 'starter', 'print', 'all-languages'],
    },
    runs: {
      value: 'N',
      description: 'How many seeds to measure',
      default: `${DEFAULT_CLAIM_RUNS}; 1 with \`--demos\``,
      range: [1, RUNS_MAX],
    },
    from: FIRST_SEED_OPTION,
    demos: {
      description:
        'Play the demos, and print their steps and tables; ✗ marks a broken invariant, and ! a missed goal',
      conflicts: ['print', 'json'],
    },
    starter: {
      description: 'Print a short system file from which to begin your own',
      conflicts: ['demos', 'print', 'json'],
    },
    print: {
      description: 'Print the named system as a file, and run nothing',
      conflicts: ['runs', 'from'],
    },
    'all-languages': { description: 'With `--print`: include the text in all three languages' },
    json: JSON_OPTION,
  },
  examples: [
    ['Measure the claims of one system', 'trains --runs 5'],
    ['Start a system of your own', '--starter > my-system.json'],
    ['Play its demos', 'my-system.json --demos'],
  ],
  exitCodes: { 1: 'A claim does not hold, or a step of a demo was never reached' },
} as const satisfies CommandDefinition;
