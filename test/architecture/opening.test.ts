// @everyday
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openingScript } from '../../src/playground/opening/script.ts';

const ids = openingScript(1)
  .steps.map(({ id }) => id)
  .join('|');
const NAMES_A_STEP = new RegExp(
  String.raw`(?:data-step=|(?:step\??\.id|[sS]tepId|[lL]ayoutStep(?:Id\(\w+\))?|caption) [!=]== )['"](?:${ids})['"]`,
);

test.each([
  ".stage[data-step='refused'] {}",
  "guided?.step.id === 'end'",
  "screenLayoutStepId(state) !== 'hello'",
  "guided.caption === 'settled'",
])('%s counts as knowing a step of the opening', (code) => {
  expect(code).toMatch(NAMES_A_STEP);
});

test('only the opening’s folder names its steps', () => {
  const folders = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(tsx?|css)$/.test(file))
    .filter((file) => NAMES_A_STEP.test(readFileSync(`src/${file}`, 'utf8')))
    .map((file) => file.split(/[\\/]/).slice(0, 2).join('/'));
  expect([...new Set(folders)]).toEqual(['playground/opening']);
});
