/** The sentences of the time machine: the same in all languages, each in its own letters. */
import { describe, expect, it } from 'vitest';
import { loadTime } from '../../src/words/load-time.ts';
import { LANGUAGES } from '../../src/words/load.ts';
import { isOnlyTerms } from './field-terms.ts';

const all = await Promise.all(LANGUAGES.map(async ({ id }) => [id, await loadTime(id)] as const));

/** Every message with its path. */
function leaves(node: unknown, path = ''): [path: string, leaf: unknown][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => leaves(child, `${path}.${key}`));
  }
  return [[path, node]];
}

const MICROS = 4_200_000;
/** One value for every parameter that any message takes; names stand for what stands in all letters. */
const ANY = {
  at: MICROS,
  of: MICROS,
  by: -200_000,
  acts: ['1', '2'],
  missing: ['1'],
  act: '1',
  name: '1',
  rule: '1',
  who: '1',
  seed: 8,
  n: 2,
  number: 3,
  here: 1,
  there: 2,
  amount: 400,
  value: 400,
};

const said = (leaf: unknown): string =>
  typeof leaf === 'function' ? (leaf as (p: typeof ANY) => string)(ANY) : String(leaf);

/** Nothing but numbers and what was handed in. */
const WORDLESS = /^\.called\.(rule|seed)$/;

describe.each(all)('%s', (language, says) => {
  const messages = leaves(says);

  it('has the keys and kinds of English, no more, no less', () => {
    const shape = (of: typeof messages): string[] =>
      of.map(([path, leaf]) => `${path}: ${typeof leaf}`).toSorted();
    expect(shape(messages)).toEqual(shape(leaves(all[0]![1])));
  });

  it('says something everywhere, in its own letters, with Latin digits and the rupee sign', () => {
    for (const [path, leaf] of messages) {
      const text = said(leaf);
      expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|\bRs\b|विभाजन|बँटवारा/);
      expect(text.length, path).toBeGreaterThan(1);
      if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
      else if (!WORDLESS.test(path) && !isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
    }
  });

  it('tells earlier from later, and one payment from several', () => {
    expect(says.called.moved({ act: '1', by: -200_000 })).not.toBe(
      says.called.moved({ act: '1', by: 200_000 }),
    );
    for (const sort of Object.values(says.comparison.sorts)) {
      const one = sort({ number: 2, n: 1 });
      const three = sort({ number: 2, n: 3 });
      expect(three).toContain('3');
      expect(three.replace('3 ', '')).not.toBe(one);
    }
  });
});
