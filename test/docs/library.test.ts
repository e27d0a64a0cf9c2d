// @everyday
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { root } from '../cli/command.ts';
import { codeSpansOf, pageAt } from './pages.ts';

test('the library exports exactly the values and types that the manual lists', () => {
  const { text } = pageAt('src/docs/api.md');
  const section = text.split(/^## /m).find((part) => part.startsWith('Exports\n'))!;
  const firstColumns = section.match(/^\|[^|]+/gm)!.join(' ');
  const listed = codeSpansOf(firstColumns).map((code) => code.replace(/\(.*/, ''));

  // The source is parsed, since types leave no trace in an imported module.
  const entry = join(root, 'src/library.ts');
  const exported = parseSync(entry, readFileSync(entry, 'utf8'))
    .module.staticExports.flatMap(({ entries }) => entries)
    .map(({ exportName }) => exportName.name ?? '*');

  expect(exported.toSorted()).toEqual(listed.toSorted());
});
