/** Tests the CLI's `systems` command. It is run in a child process, because its worker threads need the built bundle. */
import { expect, test, vi } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../src/engine/internal.ts';
import { command } from './command.ts';

vi.setConfig({ testTimeout: 300_000 });

test('the `systems` command prints the expected range and the measured value for each claim of a system', async () => {
  const { code, stdout } = await command(['systems', 'trains', '--runs', '2', '--json']);
  const rows = JSON.parse(stdout) as readonly { readonly id: string; readonly holds: boolean }[];
  expect(rows.find(({ id }) => id === 'cut-cp-north-answered')).toMatchObject({
    system: 'trains',
    run: 'cut-cp',
    range: [0, 0],
    mean: 0,
    runs: 2,
    within: 2,
    holds: true,
  });
  expect(code).toBe(rows.every(({ holds }) => holds) ? 0 : 1);
});

test('the `systems` command rejects an unknown system and lists the valid ones', async () => {
  const { code, stderr } = await command(['systems', 'trams']);
  const names = BUILT_IN_SYSTEMS.map(({ scenario }) => scenario.name).join(', ');
  expect(stderr).toBe(`systems is one of ${names}, not "trams".\n`);
  expect(code).toBe(2);
});
