import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import manifest from '../../package.json';
import { createCommands } from '../../src/cli/commands.ts';
import { systemsCommand } from '../../src/cli/systems.ts';
import { BUILT_IN_SYSTEMS } from '../../src/course/content/systems/index.ts';
import { command, commandProcess, root } from './command.ts';
import { scratchFolder } from './scratch.ts';
import { commandLine, shell, shellOrThrow } from './shell.ts';
import { sample } from '../tiers.ts';

const COMMANDS = new Map(createCommands('dist').map((one) => [one.definition.name as string, one]));
const cli = `node "${join(root, 'src/cli/launch.mjs')}"`;
const { folder, put } = scratchFolder();
put('round-trips.csv', 'Mumbai,Delhi,28\nMumbai,Chennai,24\nDelhi,Chennai,38\n');

test.each([...COMMANDS])(
  'the help of %s explains every option and has examples',
  async (name, run) => {
    const help = await run(['--help'], (one) => `cap-local ${one}`);
    for (const option of Object.keys(run.definition.options))
      expect(help).toMatch(new RegExp(`^  (-\\w, )?--${option}( <\\S+>)?  +[A-Z]`, 'm'));
    expect(help).toMatch(new RegExp(`^Examples:\n  # .+\n  cap-local ${name} `, 'm'));
  },
);

test('`help COMMAND` prints that command’s help, and `--version` the version', async () => {
  expect((await command(['help', 'systems'])).stdout).toBe(await systemsCommand(['-h']));
  expect((await command(['--version'])).stdout).toBe(`${manifest.version}\n`);
});

test.each([
  ['simulate mumbai --sede 3', 'Did you mean --seed?'],
  ['simulate mumbai --mode tuneable', 'Did you mean tunable?'],
  ['simulate mumbay', 'Did you mean mumbai?'],
  ['simulate mumbai --history --json', '--history needs a value.'],
  ['swarm mumbai', 'too many arguments'],
  ['systems --list --all-languages', "'--list' cannot be used with option '--all-languages'"],
])('`%s` is refused with: %s', async (line, message) => {
  const [name, ...rest] = line.split(' ');
  await expect(COMMANDS.get(name!)!(rest)).rejects.toThrow(message);
});

test('a misspelled command gets a suggestion', async () => {
  expect(await command(['simualte'])).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('Did you mean simulate?'),
  });
});

test('`systems --list` has every system, with its translated title and its strategies', async () => {
  const rows = JSON.parse((await systemsCommand(['--list', '--json', '--lang', 'hi'])) as string);
  expect(rows).toHaveLength(BUILT_IN_SYSTEMS.length);
  expect(rows).toContainEqual({
    name: 'trains',
    title: expect.stringMatching(/\p{Script=Devanagari}/u),
    strategies: expect.arrayContaining(['wait']),
  });
});

describe('`-` reads standard input', () => {
  test('a piped scenario gives the same run as the original', async () => {
    const hash = async (line: string): Promise<string> =>
      JSON.parse(await shellOrThrow(`${line} --until 1s --json`, folder)).traceHash;
    expect(await hash(`${cli} simulate mumbai --print-scenario | ${cli} simulate -`)).toBe(
      await hash(`${cli} simulate mumbai`),
    );
  });

  test.each([
    ['printf "{\\n,"', 'systems', /^stdin, line 2/],
    ['yes', 'simulate', /^stdin: /],
    ['true', 'decide', /^stdin: /],
    ['echo nonsense', 'check', /stdin/],
  ])('the output of `%s` is refused by %s', async (source, name, message) => {
    expect(await shell(`${source} | ${cli} ${name} -`, folder)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(message),
    });
  });
});

// In order, since one example may read what another wrote. The other commands need a built page or a user's files.
const EXAMPLES = ['simulate', 'check', 'swarm', 'battery', 'systems', 'decide', 'schema'].flatMap(
  (name) => COMMANDS.get(name)!.definition.examples.map(([, rest]) => `${name} ${rest}`),
);

/** The other examples take long. decide.test.ts and operate.test.ts run those commands on smaller layouts. */
const isQuick = (example: string) => !/^(decide|battery|swarm --scenario)/.test(example);

test.each(sample(EXAMPLES, isQuick))(
  'the example `%s` works',
  async (example) => {
    const line = example.replace(/--runs \d+/, '--runs 1').replace(/^decide/, '$& --runs 1');
    const { code, stderr } = await commandLine(line, folder);
    expect(code, stderr).toBe(Number(/exits with (\d)/.exec(example)?.[1] ?? 0));
    expect(stderr).not.toMatch(/^\s+at /m);
  },
  300_000,
);

// Other tests call the commands in process. These also check the launcher, its output and its exit code.
test.each(
  sample(
    [
      ['simulate mumbai --until 1s', 0, /mumbai/],
      ['check no-such-file.jsonl', 2, /no-such-file/],
      ['swarm --runs 2', 0, /\b2\b/],
      ['battery no-such-scenario', 2, /no-such-scenario/],
      ['systems --list', 0, /trains/],
      ['decide no-such-file.json', 2, /no-such-file/],
      ['grade pending-4 no-such-file.csv', 2, /no-such-file/],
      ['schema', 0, /"\$schema"/],
    ],
    (_, index) => index < 3,
  ),
)('`%s` gives the same as a process and in process', async (line, code, output) => {
  const untimed = (text: string): string => text.replaceAll(/[\d.,]+/g, '#');
  const own = await commandProcess(line.split(' '));
  const shared = await command(line.split(' '));
  expect([own.code, shared.code]).toEqual([code, code]);
  expect(own.stdout + own.stderr).toMatch(output);
  expect([shared.stdout, shared.stderr].map(untimed)).toEqual(
    [own.stdout, own.stderr].map(untimed),
  );
});

test('an option before the command is refused, and never passes as a request for help', async () => {
  expect(await command(['--json', 'check', 'history.jsonl'])).toMatchObject({
    code: 2,
    stdout: '',
  });
});
