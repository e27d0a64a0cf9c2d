/** The folders of a layer stand in an order: each knows those before it, so none can form a ring. */
import { readFileSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const ROOMS: Readonly<Record<string, readonly string[]>> = {
  worker: ['base', 'run', 'judge', 'trial', 'weave'],
  store: ['state', 'run', 'opening', 'beside', 'files', 'jobs', 'lesson', 'draft', 'page'],
  ui: ['base', 'told', 'protocols', 'map', 'proof', 'panels', 'page', 'shell'],
};
const root = fileURLToPath(new URL('../../src/', import.meta.url));
/** Imports in whatever form, types and what is fetched later among them. */
const IMPORTED = /(?:from|import|glob(?:<[^>]*>)?)\s*\(?\s*'(\.[^']+)'/g;

/** What of its own layer the text of `file` imports from a room that stands after its own. */
function upward(layer: string, file: string, text: string): string[] {
  const order = ROOMS[layer]!;
  const place = (path: string): number => order.indexOf(path.split('/')[0]!);
  return [...text.matchAll(IMPORTED)]
    .map(([, path = '']) => posix.join(posix.dirname(file), path))
    .filter((path) => !path.startsWith('../') && place(path) > place(file))
    .map((path) => `${layer}/${file} -> ${path}`);
}

test.each(Object.keys(ROOMS))('rooms of %s', (layer) => {
  const files = readdirSync(`${root}${layer}`, { recursive: true, encoding: 'utf8' });
  const sources = files
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => /\.tsx?$/.test(file));
  const rooms = new Set(sources.map((file) => file.split('/')[0]));
  expect(rooms).toEqual(new Set(ROOMS[layer]));
  const found = sources.flatMap((file) =>
    upward(layer, file, readFileSync(`${root}${layer}/${file}`, 'utf8')),
  );
  expect(found).toEqual([]);
});

test('an import from a room above is seen, also one that is made later', () => {
  const text = `import type { App } from '../page/app.ts';\nconst late = () => import('../jobs/a.ts');
const all = import.meta.glob<X>('../files/*.ts');`;
  expect(upward('store', 'run/planted.ts', text)).toHaveLength(3);
  expect(upward('store', 'page/planted.ts', text)).toEqual([]);
});
