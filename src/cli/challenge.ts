import { defineCommand } from './define-command.ts';
import { CHALLENGE_DEFINITION, CHALLENGE_IDS } from './definitions/challenge.ts';
import { parseChoice } from './options.ts';
import { readProtocolSource } from './protocol-file.ts';
import { parseEffortOption, testProtocol } from './protocol-test.ts';

export const challengeCommand = defineCommand(
  CHALLENGE_DEFINITION,
  async ({ values, positionals, language, words }) => {
    const id = parseChoice(words, '<id>', positionals[0]!, CHALLENGE_IDS);
    const search = { seed: values.seed ?? 1, effort: parseEffortOption(words, values.effort) };
    const custom = { source: await readProtocolSource(positionals[1]!, words) };
    return testProtocol({ challenge: id, custom, search }, language, values.json ?? false);
  },
);
