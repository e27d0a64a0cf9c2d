import { describe, expect, test } from 'vitest';
import { benchCommand } from '../bench/index.ts';
import { simulateCommand } from '../../src/cli/simulate.ts';
import { UsageError } from '../../src/cli/usage.ts';
import { mumbai } from '../../src/engine/scenario/library/mumbai.ts';
import { command, root } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { folder, put } = scratchFolder();
put('text.json', 'Asha pays Rs 400');
put('array.json', '[]');
put('deep.json', `${'['.repeat(200_000)}${']'.repeat(200_000)}`);
put('large.json', ' '.repeat(1_000_001));
put('host.json', JSON.stringify({ ...mumbai, hosts: mumbai.hosts.slice(1) }));
put('extra.json', JSON.stringify({ ...mumbai, colour: 'red' }));

async function refusal(result: Promise<unknown>): Promise<string> {
  try {
    await result;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
  throw new Error('expected a usage error');
}

describe('error messages for invalid command-line arguments', () => {
  test.each([
    [[], 'What to simulate?'],
    [['mumbai', '--colour', 'red'], '--colour'],
    [['mumbai', '--mode', 'ca'], '--mode'],
    [['mumbai', '--mode'], '--mode'],
    [['mumbai', '--seed', '-1'], '--seed is a whole number'],
    [
      ['mumbai', '--set', 'services.main.write=7'],
      'services.main.write: the quorum needs 7 replicas, and there are only 5.',
    ],
    [['mumbai', '--seed', '1e3'], '--seed'],
    [['mumbai', '--seed', '9007199254740993'], '--seed'],
    [['mumbai', '--runs', '0'], '--runs'],
    [['mumbai', '--runs', '2', '--history', 'x'], '--runs'],
    [['mumbai', '--until', 'soon'], '--until'],
    [['mumbai', '--until', '0s'], '--until'],
    [['mumbai', '--lang', 'fr'], '--lang'],
    [['mumbai', 'india'], 'too many arguments'],
    [['pune'], 'pune'],
    [['mumbai', '--set', 'duration'], '--set'],
    [['mumbai', '--set', 'duration=long'], 'duration'],
    [['mumbai', '--set', 'services.main.red=1'], 'services.main.red'],
    [['mumbai', '--set', 'fibres.tunnel.loss=1'], 'fibres.tunnel.loss'],
    [['mumbai', '--set', 'clients.asha.host=pune'], 'pune'],
    [['mumbai', '--until', '1s', '--history', '/no/such/folder/x'], '--history'],
    [['1.AAAA'], '1.AAAA'],
    [['#9.AAAA'], '#9.AAAA'],
    [['FOLDER'], 'cannot be read'],
    [['FOLDER/none.json'], 'none.json'],
    [['FOLDER/text.json'], 'text.json'],
    [['FOLDER/array.json'], 'array.json'],
    [['FOLDER/deep.json'], 'deep.json'],
    [['FOLDER/large.json'], 'large.json'],
    [['FOLDER/host.json'], 'nariman-point'],
    [['FOLDER/extra.json'], 'colour'],
  ])(
    '`simulate` rejects invalid arguments with a one-line message that names the problem: %j',
    async (options, names) => {
      const message = await refusal(
        simulateCommand(options.map((option) => option.replace('FOLDER', folder))),
      );
      expect(message).toContain(names);
      expect(message).not.toMatch(/undefined|\[object|\n/);
    },
  );

  test.each([
    [['mumbai', '--mode', 'ca', '--lang', 'hi-Latn'], 'inmein se ek'],
    [['--lang=hi', 'pune'], 'नाम का न सिनेरियो है'],
    [['--lang', 'hi', 'FOLDER/extra.json'], 'colour'],
  ])(
    '`simulate` with the arguments %j reports its error in the language given by --lang',
    async (options, names) => {
      const message = await refusal(
        simulateCommand(options.map((option) => option.replace('FOLDER', folder))),
      );
      expect(message).toContain(names);
    },
  );

  test.each([
    [['--only', 'slow'], 'slow'],
    [['--only', ''], '--only'],
    [['--fast'], '--fast'],
    [['--against', 'no-such-commit'], 'no-such-commit'],
  ])(
    '`bench` rejects an invalid option with an error that names the option or its value: %j',
    async (options, names) => {
      expect(await refusal(benchCommand(root)(options))).toContain(names);
    },
  );
});

test.each([[['--help']], [['simulate', '-h']], [['bench', '--help']]])(
  'the command line prints its usage and exits with 0 when given %j',
  async (options) => {
    const { code, stdout, stderr } = await command(options);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain('npm run --silent');
  },
);

test.each([
  [['dance'], 'dance'],
  [['simulate', 'pune'], 'pune'],
])(
  'given the invalid arguments %j, the CLI prints one line on stderr and nothing on stdout, and exits with 2',
  async (options, names) => {
    const { code, stdout, stderr } = await command(options);
    expect(stderr).toContain(names);
    expect(stderr.trimEnd().split('\n')).toHaveLength(1);
    expect([code, stdout]).toEqual([2, '']);
  },
);
