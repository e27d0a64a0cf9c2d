import { describe, expect, it } from 'vitest';
import { loadTime } from '../../src/i18n/timeline/load.ts';
import { LANGUAGE_CHOICES } from '../../src/i18n/load.ts';
import { isOnlyTerms } from '../property/field-terms.ts';

const all = await Promise.all(
  LANGUAGE_CHOICES.map(async ({ id }) => [id, await loadTime(id)] as const),
);

function leaves(node: unknown, path = ''): [path: string, leaf: unknown][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => leaves(child, `${path}.${key}`));
  }
  return [[path, node]];
}

const MICROS = 4_200_000;
/** Sample values for the message parameters. Names are given as digits, which are valid in every language's text. */
const ANY = {
  forkTime: MICROS,
  time: MICROS,
  runDuration: MICROS,
  timeShift: -200_000,
  interventions: ['1', '2'],
  omittedActions: ['1'],
  intervention: '1',
  branchName: '1',
  mode: '1',
  clientName: '1',
  seed: 8,
  branchCount: 2,
  operationCount: 2,
  moreCount: 2,
  clientCount: 2,
  branchNumber: 3,
  countInThisBranch: 1,
  countInOtherBranch: 2,
  amount: 400,
  otherBranchValue: 400,
};

const render = (leaf: unknown): string =>
  typeof leaf === 'function' ? (leaf as (p: typeof ANY) => string)(ANY) : String(leaf);

/** Matches the keys of the messages that have no words to translate, only numbers and parameters. */
const WORDLESS = /^\.called\.(mode|seed)$/;

describe.each(all)('timeline messages in the language %s', (language, catalogue) => {
  const messages = leaves(catalogue);

  it('the translation has exactly the same keys and value types as the English messages', () => {
    const shape = (of: typeof messages): string[] =>
      of.map(([path, leaf]) => `${path}: ${typeof leaf}`).toSorted();
    expect(shape(messages)).toEqual(shape(leaves(all[0]![1])));
  });

  it('every timeline message renders completely, in the language’s script with Latin digits and ₹', () => {
    for (const [path, leaf] of messages) {
      const text = render(leaf);
      expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|\bRs\b|विभाजन|बँटवारा/);
      expect(text.length, path).toBeGreaterThan(1);
      if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
      else if (!WORDLESS.test(path) && !isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
    }
  });

  it('timeline messages distinguish earlier from later and singular from plural', () => {
    expect(catalogue.called.moved({ intervention: '1', timeShift: -200_000 })).not.toBe(
      catalogue.called.moved({ intervention: '1', timeShift: 200_000 }),
    );
    for (const sort of Object.values(catalogue.comparison.sorts)) {
      const one = sort({ branchNumber: 2, operationCount: 1 });
      const three = sort({ branchNumber: 2, operationCount: 3 });
      expect(three).toContain('3');
      expect(three.replace('3 ', '')).not.toBe(one);
    }
  });
});
