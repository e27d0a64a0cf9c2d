import { expect, test } from 'vitest';
import { loadSandboxFor } from '../../src/engine/internal.ts';
import { example, runOf, simulate } from '../engine/protocol/custom/protocols.ts';
import { command, commandJson } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { put } = scratchFolder();
const GOSSIP = 'src/docs/protocols/gossip.js';

test('`simulate --protocol` gives the engine’s hash, also for a file saved on Windows', async () => {
  const run = runOf(example('gossip'));
  await loadSandboxFor(run);
  const file = put('windows.js', `\ufeff${example('gossip').replaceAll('\n', '\r\n')}`);
  expect(
    await commandJson('simulate', 'mumbai-island-cut', '--until', '2s', '--protocol', file),
  ).toMatchObject({ traceHash: simulate(run, 2).traceHash() });
});

test('`swarm --protocol` finds gossip not linearizable, with a link that replays', async () => {
  const { code, stdout } = await command(['swarm', '--protocol', GOSSIP, '--runs', '1', '--json']);
  const { property, link } = JSON.parse(stdout).firstFailure;
  expect([code, property]).toEqual([1, 'linearizable']);
  expect((await command(['simulate', link, '--json'])).stdout).toContain('"violated"');
});

test.each([['simulate', 'mumbai-island-cut'], ['swarm'], ['battery', 'mumbai']])(
  '`%s` names the line and cause of an error in the code',
  async (...words) => {
    const file = put('broken.js', 'function onRequest(node) {\n  node.state.waiting.push(1);\n}');
    const { code, stderr } = await command([...words, '--protocol', file]);
    expect(stderr).toMatch(/^Line 2: The code threw TypeError: .*'push'.*\n$/);
    expect(code).toBe(2);
  },
);

test('`--protocol` and `--mode` exclude each other', async () => {
  const { code, stderr } = await command([
    'simulate',
    'mumbai',
    '--mode',
    'cp',
    '--protocol',
    GOSSIP,
  ]);
  expect(stderr).toMatch(/--protocol.*--mode/);
  expect(code).toBe(2);
});
