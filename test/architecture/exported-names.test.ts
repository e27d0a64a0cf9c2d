import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../', import.meta.url));
const PATHS = ['src', 'test'].flatMap((folder) =>
  readdirSync(root + folder, { recursive: true, encoding: 'utf8' }).map(
    (path) => `${folder}/${path.replaceAll('\\', '/')}`,
  ),
);
const DECLARATION =
  /^export (?:async |abstract )?(?:function\*?|const|class|interface|type) (\w+)/gm;
const ALIAS = /^export (?:type )?\{[^}]*\}/gm;

const namesIn = (code: string): string[] => [
  ...[...code.matchAll(DECLARATION)].map(([, name]) => name!),
  ...(code.match(ALIAS) ?? []).flatMap((list) => list.match(/(?<= as )\w+/g) ?? []),
];

/** All exported names, except the aliases in deprecated.ts, which must keep their released names. */
const EXPORTS = PATHS.filter(
  (path) => /\.(tsx?|mjs)$/.test(path) && path !== 'src/engine/deprecated.ts',
)
  .map((path) => [path, namesIn(readFileSync(root + path, 'utf8'))] as const)
  .flatMap(([path, names]) => [...new Set(names)].map((name) => ({ path, name })));

const RETIRED = /^(tongues?|deeds?|told|kept|looked|hands?|weaver?|woven|understudy|thrift)$/;
const isRetired = (name: string): boolean =>
  name
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z]+/)
    .some((word) => RETIRED.test(word));

test('no file, folder or exported name contains a word from the list of retired project jargon', () => {
  expect(EXPORTS.length).toBeGreaterThan(3000);
  expect(PATHS.filter(isRetired)).toEqual([]);
  expect(EXPORTS.filter(({ name }) => isRetired(name))).toEqual([]);
});

test('a banned word is found in any part of a camelCase or kebab-case name, but not inside another word', () => {
  const code = `export function lookedAt() {}\nexport type { A as HandTongue } from './a.ts';`;
  expect([...namesIn(code), 'ui/told/a.ts', 'TEXTS_KEPT'].filter(isRetired)).toHaveLength(4);
  expect(['hinted-handoff.ts', 'handleClick'].filter(isRetired)).toEqual([]);
});

/** Returns an id shared by related files, such as translations of one text. Related files may export the same names. */
const familyOf = (path: string): string =>
  /^src\/(i18n(?=\/(?!protocols))|engine\/(systems|datatypes)(?=\/.*\/))/.exec(path)?.[0] ??
  path.replace(/raft|dynamo|nakamoto|tendermint/g, '');

test('no name is exported by two unrelated source files', () => {
  const owners = new Map<string, Set<string>>();
  // Skip the `deprecated` files, which deliberately export old versions of types under the same names.
  const current = EXPORTS.filter(({ path }) => /^src\/(?!.*deprecated)/.test(path));
  for (const { path, name } of current)
    owners.set(name, (owners.get(name) ?? new Set()).add(familyOf(path)));
  expect([...owners].filter(([, families]) => families.size > 1)).toEqual([]);
});
