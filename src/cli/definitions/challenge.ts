import { CHALLENGES } from '../../tools/model.ts';
import { JSON_OPTION } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const CHALLENGE_IDS = CHALLENGES.map(({ id }) => id);

export const EFFORT_OPTION = {
  value: 'FACTOR',
  description: 'Search this many times as long, from 0.01 to 100',
  default: 1,
} as const;

export const CHALLENGE_DEFINITION = {
  name: 'challenge',
  argument: { name: '<id>', description: `The challenge: ${CHALLENGE_IDS.join(', ')}` },
  secondArgument: { name: '<FILE.js>', description: 'Your protocol, or `-` for standard input' },
  details:
    'Like Test on the page, it plays the fixed runs and then searches for a failure, which can take a minute. The same code, seed and effort always get the same result. A pass says what it covered; a failure prints the shrunk run, the steps that caused it, and a link.',
  options: {
    seed: {
      value: 'SEED',
      description: 'Another seed searches other runs',
      default: 1,
      range: [0, 2 ** 32 - 1],
    },
    effort: EFFORT_OPTION,
    json: JSON_OPTION,
  },
  examples: [
    ['Test your Raft', 'raft-commit raft.js'],
    ['Search other runs, for ten times as long', 'never-wrong mine.js --seed 2 --effort 10'],
  ],
  exitCodes: { 1: 'A run failed', 2: 'The code stopped with an error, or the input is bad' },
} as const satisfies CommandDefinition;
