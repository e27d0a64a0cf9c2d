// @everyday
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../', import.meta.url));

function filesBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.parentPath.includes('node_modules'))
    .map((entry) => join(entry.parentPath, entry.name));
}

/** Excludes this file, which contains the banned patterns. */
const sources = [...filesBelow('src'), ...filesBelow('test')].filter(
  (file) => /\.(ts|tsx|mjs|css)$/.test(file) && file !== fileURLToPath(import.meta.url),
);
const named = (file: string): string => file.slice(root.length);

const BANNED: readonly (readonly [string, RegExp])[] = [
  ['a to-do marker', /\b(TODO|FIXME|XXX)\b/],
  ['a suppressed type check', /@ts-(ignore|nocheck)|\bas any\b/],
  ['a skipped, focused or placeholder test', /\b(test|it|describe)\.(only|skip|todo)\b/],
];

describe('source and test files', () => {
  test.each(BANNED)('contain no banned pattern: %s', (_, pattern) => {
    const found = sources.filter((file) => pattern.test(readFileSync(file, 'utf8'))).map(named);
    expect(found).toEqual([]);
  });

  test('are named in kebab-case', () => {
    const pattern = /^[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9-]+)*$/;
    const odd = sources.map(named).filter((file) => !pattern.test(file.split('/').at(-1)!));
    expect(odd).toEqual([]);
  });
});

test('the announcer is the only polite live region of the app', () => {
  const pattern = /aria-live=|role="(status|log)"|<output(?!\s+\{\.\.\.|[^>]*NOT_ANNOUNCED)/;
  const components = sources.filter(
    (file) => file.endsWith('.tsx') && named(file).startsWith('src'),
  );
  expect(components.filter((file) => pattern.test(readFileSync(file, 'utf8'))).map(named)).toEqual(
    [],
  );
});

// Stylesheets load on demand and stay, so such a clash shows only after both screens were visited.
test('no two folders define the same CSS class', () => {
  const folders = new Map<string, Set<string>>();
  for (const file of sources.filter((source) => source.endsWith('.css')))
    for (const [name] of readFileSync(file, 'utf8').matchAll(/^\.[\w-]+(?= \{)/gm))
      folders.set(name, (folders.get(name) ?? new Set()).add(dirname(named(file))));
  expect([...folders].filter(([, { size }]) => size > 1)).toEqual([]);
});

// Chromium restyles the subjects of all such rules below any element that one of them tests, after
// almost every change inside that element. If that element is the root, the whole page pays.
test('no :has() on the root selects other elements', () => {
  const pattern = /(html|:root|#root)\S*:has\(([^()]|\([^()]*\))*\)+\s+[^\s{]/;
  const sheets = sources.filter((file) => file.endsWith('.css'));
  expect(sheets.filter((file) => pattern.test(readFileSync(file, 'utf8'))).map(named)).toEqual([]);
});

// With such a rule, Chromium restyles whole subtrees whenever any element gains or loses a child.
test('no selector inside parentheses ends with any sibling', () => {
  const sheets = sources.filter((file) => file.endsWith('.css'));
  const pattern = /\((?!\+)[^()]*[+~] \*[,)]/;
  expect(sheets.filter((file) => pattern.test(readFileSync(file, 'utf8'))).map(named)).toEqual([]);
});

// A change of such an attribute, on any element, restyles whatever any `:has()` rule selects.
test('no :has() names an attribute that changes with every update of a run', () => {
  const pattern = /:has\([^{]*\[(value|d|style|title|aria-label|aria-value\w+|data-time)[\]=^$*~]/;
  const sheets = sources.filter((file) => file.endsWith('.css'));
  expect(sheets.filter((file) => pattern.test(readFileSync(file, 'utf8'))).map(named)).toEqual([]);
});
