/** A corrupt history file must not crash the reader, and a truncated one must never be checked as if complete. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import type { ParsedHistoryRecord } from '../../../../src/tools/histories/formats/record.ts';
import { serializeHistories } from '../../../../src/formats/history/write.ts';
import { en } from '../../../../src/ui/text/history-io/en.ts';
import { explanationSentences } from '../../../../src/ui/text/history-io/explanation-text.ts';
import { hi } from '../../../../src/ui/text/history-io/hi.ts';
import { hiLatn } from '../../../../src/ui/text/history-io/hi-latn.ts';
import { historyFileProblemText } from '../../../../src/tools/histories/problem-text.ts';
import { NOTATIONS, historyArbitrary, read } from './history-files.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const FILES = sized(1_000, 10_000);

type Damage = (text: string, at: number, length: number, junk: string) => string;
const DAMAGES: readonly Damage[] = [
  (text, at) => text.slice(0, at),
  (text, at) => text.slice(at),
  (text, at, length) => text.slice(0, at) + text.slice(at + length),
  (text, at, length) => text.slice(0, at + length) + text.slice(at),
  (text, at, _, junk) => text.slice(0, at) + junk + text.slice(at),
  (text, at, length, junk) => text.slice(0, at) + junk + text.slice(at + length),
  (text, at, length) =>
    text.slice(0, at) + text.slice(at, at + length).toUpperCase() + text.slice(at + length),
];
const JUNK_TOKENS = [
  '{',
  '}',
  '[',
  ']',
  '(',
  ')',
  '"',
  '\\',
  ';',
  '#',
  '#_',
  ':',
  ',',
  '\n',
  '\0',
  'nil',
  '-',
  '1e999',
  '😀',
];

const damaged = fc
  .tuple(
    historyArbitrary,
    fc.constantFrom(...NOTATIONS),
    fc.array(
      fc.record({
        damage: fc.constantFrom(...DAMAGES),
        at: fc.double({ min: 0, max: 1, noNaN: true }),
        length: fc.integer({ min: 1, max: 40 }),
        junk: fc.oneof(fc.constantFrom(...JUNK_TOKENS), fc.string()),
      }),
      { minLength: 1, maxLength: 3 },
    ),
  )
  .map(([history, write, damages]) =>
    damages.reduce(
      (text, { damage, at, length, junk }) =>
        damage(text, Math.floor(at * text.length), length, junk),
      write(history),
    ),
  );

function expectAnswer(record: ParsedHistoryRecord): void {
  const judged = judgeRecord(record, { maxSteps: 1_000 });
  for (const words of [en, hiLatn, hi]) {
    const sentences =
      judged.kind === 'broken'
        ? [historyFileProblemText(words, judged.problem)]
        : judged.explanation
          ? explanationSentences(words, judged.explanation)
          : [];
    for (const sentence of sentences) {
      expect(sentence).toMatch(/[.।]$/);
      expect(sentence).not.toMatch(/undefined|\[object/);
    }
    if (judged.kind === 'broken') expect(sentences[0]).toMatch(/^\S+ \d+.*: /);
  }
}

test('reading a corrupt history file gives the same well-formed result for any chunk size', async () => {
  let refused = 0;
  await forAll(FILES, damaged, fc.integer({ min: 1, max: 200 }), (text, piece) => {
    const records = read(text, {}, piece);
    expect(records.length).toBeGreaterThan(0);
    expect(records).toEqual(read(text));
    records.forEach(expectAnswer);
    if (records.some(({ kind }) => kind === 'broken')) refused++;
  });
  expect(refused).toBeGreaterThan(FILES / 2);
});

test.each(['jsonl', 'edn'] as const)(
  'a truncated %s history file is rejected instead of being partly checked',
  async (format) => {
    const fraction = fc.double({ min: 0, max: 1, noNaN: true });
    await forAll(FILES / 5, historyArbitrary, fraction, (history, share) => {
      const whole = serializeHistories([history], format).trimEnd();
      const text = whole.slice(0, Math.floor(share * (whole.length - 1)));
      expect([read(text).at(-1)!.kind, text]).toEqual(['broken', text]);
    });
  },
);
