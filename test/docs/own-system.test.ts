import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'jsonc-parser';
import { expect, onTestFinished, test } from 'vitest';
import { STARTER_SYSTEM_FILE } from '../../src/cli/system-starter.ts';
import { root } from '../cli/command.ts';
import { shell } from '../cli/shell.ts';
import { blocksOf, pageAt } from './pages.ts';

test('the manual’s edits turn the starter into a system whose two strategies pay different prices', async () => {
  const [strategies, ...fields] = blocksOf(pageAt('src/docs/scenarios.md').text, 'text');
  const system = { ...parse(STARTER_SYSTEM_FILE), ...JSON.parse(`{${fields.join('')}}`) };
  Object.assign(system.scenario, JSON.parse(`{${strategies}}`));
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-own-system-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'mine.json'), JSON.stringify(system));

  const launcher = join(root, 'src/cli/launch.mjs');
  const { code, stdout, stderr } = await shell(
    `node '${launcher}' systems mine.json --demos`,
    folder,
  );
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatch(/Wait for one[^\d\n]+0[^\d\n]+[1-9]/);
  expect(stdout).toMatch(/Wait for all[^\d\n]+[1-9]\d*[^\d\n]+0/);
});
