import { defineCommand } from './define-command.ts';
import { CHALLENGE, CHALLENGE_IDS } from './definitions/challenge.ts';
import { choice } from './options.ts';
import { protocolSource } from './protocol-file.ts';
import { effortOption, testProtocol } from './protocol-test.ts';

export const challenge = defineCommand(
  CHALLENGE,
  async ({ values, positionals, language, words }) => {
    const id = choice(words, '<id>', positionals[0]!, CHALLENGE_IDS);
    const search = { seed: values.seed ?? 1, effort: effortOption(words, values.effort) };
    const custom = { source: await protocolSource(positionals[1]!, words) };
    return testProtocol({ challenge: id, custom, search }, language, values.json ?? false);
  },
);
