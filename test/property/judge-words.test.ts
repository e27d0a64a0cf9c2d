/** The sentences of the panels that judge histories: all kinds, all languages, and every count. */
import { describe, expect, it } from 'vitest';
import { loadJudge } from '../../src/words/load-judge.ts';
import type { JudgeMessages } from '../../src/words/load-judge.ts';
import { LANGUAGES } from '../../src/words/load.ts';
import { isOnlyTerms } from './field-terms.ts';

const all = await Promise.all(LANGUAGES.map(async ({ id }) => [id, await loadJudge(id)] as const));

/** One value for every parameter that any message takes. */
const ANY = {
  name: 'runs.edn',
  id: 'run-7',
  what: 'a queue',
  model: 'register',
  ok: 2,
  violated: 1,
  unknown: 1,
  broken: 1,
  n: 2,
  of: 5,
  at: 4_200_000,
  reads: 3,
  concurrent: 2,
  pending: 1,
  found: 700,
  expected: 500,
};

/** Every message with its path, said. */
function said(node: unknown, path = ''): [path: string, text: string][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => said(child, `${path}.${key}`));
  }
  const text = typeof node === 'function' ? (node as (given: typeof ANY) => string)(ANY) : node;
  return [[path, String(text)]];
}

describe.each(all)('%s', (language, says) => {
  it('has the keys of English, no more, no less', () => {
    const keys = (of: JudgeMessages): string[] => said(of).map(([path]) => path);
    expect(keys(says).toSorted()).toEqual(keys(all[0]![1]).toSorted());
  });

  it('says something everywhere, in its own letters, with Latin digits', () => {
    for (const [path, text] of said(says)) {
      expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|विभाजन|बँटवारा/);
      expect(text.length, path).toBeGreaterThan(1);
      if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
      // What engineers call them is the same everywhere.
      else if (!/[tT]erms\./.test(path) && !isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
    }
  });

  it('sums a file up by what is worst in it', () => {
    const none = { ok: 0, violated: 0, unknown: 0, broken: 0 };
    const lines = [
      says.headline({ ...none, ok: 3 }),
      says.headline({ ...none, ok: 3, unknown: 1 }),
      says.headline({ ...none, ok: 3, unknown: 1, broken: 1 }),
      says.headline({ ...none, ok: 3, unknown: 1, broken: 1, violated: 1 }),
    ];
    expect(new Set(lines).size).toBe(4);
    expect(lines.map((line) => /\d/.exec(line)?.[0])).toEqual(
      language === 'en' ? ['3', '1', '1', '1'] : ['3', '4', '5', '6'],
    );
  });
});
