// @everyday
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../', import.meta.url));
const copy = mkdtempSync(join(tmpdir(), 'cap-local-lint-'));
for (const file of ['.oxlintrc.json', 'tsconfig.json', 'src/engine/tsconfig.json'])
  cpSync(join(root, file), join(copy, file));
symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
afterAll(() => rmSync(copy, { recursive: true, force: true }));

function check(expression: string, tool: string, ...options: string[]) {
  writeFileSync(join(copy, 'src/engine/planted.ts'), `export const planted = ${expression};\n`);
  return spawnSync(join(root, 'node_modules/.bin', tool), options, { cwd: copy, encoding: 'utf8' });
}

test.each(['Math.random()', 'Math.exp(1)', 'Date.now()', 'globalThis'])(
  'lint rejects %s in the engine',
  (expression) => expect(check(expression, 'oxlint', 'src').stdout).toContain('no-restricted-'),
);

test.each(['document', 'performance', 'setTimeout', 'process'])(
  'the compiler rejects %s in the engine',
  (name) =>
    expect(check(name, 'tsc', '-p', 'src/engine').stdout).toContain(`Cannot find name '${name}'`),
);

test('the linter and the compiler accept deterministic arithmetic', () => {
  expect(check('Math.max(1, 2)', 'oxlint', 'src').status).toBe(0);
  expect(check('Math.max(1, 2)', 'tsc', '-p', 'src/engine').status).toBe(0);
});
