import { defineCommand } from './define-command.ts';
import { CHALLENGE, CHALLENGE_IDS } from './definitions/challenge.ts';
import { choice, integerOption } from './options.ts';
import { protocolSource } from './protocol-file.ts';
import { effortOption, testProtocol } from './protocol-test.ts';
import { UsageError } from './usage.ts';

export const challenge = defineCommand(
  CHALLENGE,
  async ({ values, positionals, language, words, usageText }) => {
    if (positionals.length !== 2) throw new UsageError(words.challenge.arguments({ usageText }));
    const id = choice(words, '<id>', positionals[0]!, CHALLENGE_IDS);
    const seed = integerOption(words, '--seed', values.seed ?? '1', 0, 2 ** 32 - 1);
    const search = { seed, effort: effortOption(words, values.effort) };
    const custom = { source: await protocolSource(positionals[1]!, words) };
    return testProtocol({ challenge: id, custom, search }, language, values.json ?? false);
  },
);
