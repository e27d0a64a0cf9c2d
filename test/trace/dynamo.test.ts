// @everyday
/** Golden traces. Run `vitest -u` to rewrite them, then review the diff. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DYNAMO_NOTES } from './notes.ts';
import { play } from './dynamo/play.ts';

const FOLDER = new URL('./dynamo/', import.meta.url);
const TRACES = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'));

test.each(TRACES)('Dynamo replicas reproduce the golden trace %s', async (name) => {
  const { text } = play(readFileSync(new URL(name, FOLDER), 'utf8'));
  await expect(text).toMatchFileSnapshot(new URL(name, FOLDER).pathname);
});

test('every kind of Dynamo protocol event appears in a golden trace', () => {
  const seen = TRACES.flatMap((name) => [
    ...play(readFileSync(new URL(name, FOLDER), 'utf8')).notes,
  ]);
  expect([...new Set(seen)].sort()).toEqual([...DYNAMO_NOTES].sort());
});
