// @everyday
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { root } from '../cli/command.ts';
import * as library from '../../src/library.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import { blocksOf, codeSpansOf, pageAt } from './pages.ts';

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

test('the manual’s scenario, with each timeline that it shows, runs in the library as it does from a file', () => {
  const [base, ...changes] = blocksOf(pageAt('src/docs/scenarios.md').text, 'json').map((block) =>
    JSON.parse(block),
  );
  const timelines = changes.filter(({ services }) => !services);
  expect(timelines).not.toEqual([]);
  for (const written of [{}, ...timelines].map((change) => ({ ...base, ...change }))) {
    const parsed = library.parseScenario(written);
    const read = readRunFile(JSON.stringify(written));
    if (!parsed.ok || !read.ok) throw new Error(JSON.stringify([parsed, read]));
    const [hash, fromFile] = [parsed.value, read.file.run.scenario].map((scenario) => {
      const simulation = library.createSimulation({ ...read.file.run, scenario });
      simulation.runUntil(parsed.value.duration);
      return simulation.traceHash();
    });
    expect(hash).toBe(fromFile);
  }
});
