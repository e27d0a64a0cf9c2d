import { expect, test } from 'vitest';
import type { RunReport } from '../../src/cli/report.ts';
import { simulateCommand } from '../../src/cli/simulate.ts';
import type { CommandResult } from '../../src/cli/usage.ts';
import { BUILT_IN, builtIn } from '../../src/library.ts';
import { ms, pay, runOf } from '../engine/runs.ts';
import { scratchFolder } from './scratch.ts';
import { isSmall, oneIn, sample } from '../tiers.ts';

const { put } = scratchFolder();

const output = async (...argv: string[]) => (await simulateCommand(argv)) as CommandResult;
const report = async (...argv: string[]): Promise<RunReport> =>
  JSON.parse((await output(...argv, '--until', '1.5s', '--json')).text);

const saved = (text: string): string => put('saved.json', text);

const strategiesOf = (name: string): string[] => Object.keys(builtIn(name)!.strategies ?? {});

const PRINTED = sample(BUILT_IN, isSmall);

const ARGUMENT_LISTS: string[][] = [
  ...PRINTED.flatMap(({ name }) => [
    [name],
    ...sample(strategiesOf(name), oneIn(4)).map((strategy) => [name, '--strategy', strategy]),
  ]),
  ['mumbai-island-cut', '--mode', 'tunable', '--set', 'services.main.read=ONE'],
  ['mumbai-island-cut', '--as-shipped', '--set', 'fibres.harbour.latency=40ms'],
];

test.each(ARGUMENT_LISTS.map((argv) => [argv.join(' '), argv] as const))(
  'simulating the --print-scenario output for %s reproduces the original run',
  async (_, argv) => {
    const { traceHash, mode, invariants } = await report(...argv);
    const file = saved((await output(...argv, '--print-scenario')).text);
    expect(await report(file)).toMatchObject({ traceHash, mode, invariants });
  },
);

test('--print-scenario moves a saved run’s user actions into the scenario’s timeline', async () => {
  const run = runOf({ seed: 9, interventions: [pay(ms(1100), 'asha', 30)] });
  const { text, stderr } = await output(saved(JSON.stringify(run)), '--print-scenario');
  expect(JSON.parse(text).timeline).toEqual(run.interventions);
  expect(stderr).toContain('Run it with --seed 9');
});

test('--print-scenario keeps a scenario’s strategies (named presets of settings) unless --strategy selects one', async () => {
  const printed = async (...argv: string[]) =>
    JSON.parse((await output('trains', '--print-scenario', ...argv)).text);
  expect((await printed()).strategies).toEqual(builtIn('trains')!.strategies);
  expect(await printed('--strategy', strategiesOf('trains')[0]!)).not.toHaveProperty('strategies');
});

test('rejects --runs combined with --print-scenario', async () => {
  await expect(output('mumbai', '--print-scenario', '--runs', '3')).rejects.toThrow(
    "cannot be used with option '--runs",
  );
});

test.each(['en', 'hi-Latn', 'hi'])(
  'a misspelled --strategy value is rejected with a list of the valid ones (language: %s)',
  async (language) => {
    await expect(output('paytm', '--strategy', 'walet', '--lang', language)).rejects.toThrow(
      strategiesOf('paytm').join(', '),
    );
  },
);

test('`simulate` rejects --strategy for a scenario that defines no strategies', async () => {
  await expect(output('mumbai', '--strategy', 'quick')).rejects.toThrow('This scenario has none.');
});

test('mixed-case names and option values produce the same share link as the canonical spelling', async () => {
  const clean = await report('mumbai', '--mode', 'tunable', '--set', 'services.main.read=ALL');
  const typed = await report('Mumbai', '--mode', 'Tunable', '--set', 'Services.main.read = all');
  expect(typed.link).toBe(clean.link);
  const strategy = strategiesOf('trains')[0]!;
  expect((await report('trains', '--strategy', strategy.toUpperCase())).link).toBe(
    (await report('trains', '--strategy', strategy)).link,
  );
});
