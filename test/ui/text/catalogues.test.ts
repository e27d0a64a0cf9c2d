// @everyday
import { expect, test } from 'vitest';

const CATALOGUES = import.meta.glob('../../../src/**/{en,hi,hi-latn}.ts', { eager: true });

const keysOf = (node: unknown, path = ''): string[] =>
  typeof node === 'object' && node !== null && !Array.isArray(node)
    ? Object.entries(node).flatMap(([key, child]) => keysOf(child, `${path}.${key}`))
    : node === ''
      ? []
      : [path];

// Types cannot show this where a catalogue has open keys, such as the names of places.
test.each([
  ['hi.ts', 'hi'],
  ['hi-latn.ts', 'hiLatn'],
])('each %s has every key of its English catalogue, and none is empty', (name, exported) => {
  // The other files of that name hold a language's grammar.
  const files = Object.keys(CATALOGUES).filter((file) => CATALOGUES[file].en);
  expect(files).not.toEqual([]);
  for (const file of files) {
    const translated = CATALOGUES[file.replace(/en\.ts$/, name)];
    expect
      .soft(keysOf(translated[exported]), file)
      .toEqual(expect.arrayContaining(keysOf(CATALOGUES[file].en)));
  }
});

const sentencesOf = (node: unknown): string[] =>
  typeof node === 'object' && node !== null
    ? Object.values(node).flatMap(sentencesOf)
    : [String(node).replaceAll(/\$\{[^}]*\}/g, '')];

test('Decide and Operate use the scoreboard’s names for requests that failed', () => {
  const sentences = Object.entries(CATALOGUES)
    .filter(([file]) => /text\/(decide|operate)\//.test(file))
    .flatMap(([, catalogue]) => sentencesOf(catalogue));
  expect(sentences.length).toBeGreaterThan(1000);
  expect(sentences.filter((sentence) => /unanswered|bina jawab|बिना जवाब/i.test(sentence))).toEqual(
    [],
  );
});
