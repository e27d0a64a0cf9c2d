import { describe, expect, it } from 'vitest';
import { loadProof } from '../../src/i18n/proof/load.ts';
import type { OperationLabel } from '../../src/i18n/proof/en.ts';
import { LANGUAGE_CHOICES } from '../../src/i18n/load.ts';
import { isOnlyTerms } from '../property/field-terms.ts';

const all = await Promise.all(
  LANGUAGE_CHOICES.map(async ({ id }) => [id, await loadProof(id)] as const),
);

function leaves(node: unknown, path = ''): [path: string, leaf: unknown][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => leaves(child, `${path}.${key}`));
  }
  return [[path, node]];
}

const MICROS = 4_200_000;
const operationLabel = (who: string, more: Partial<OperationLabel> = {}): OperationLabel => ({
  who,
  f: 'pay',
  brief: false,
  amount: null,
  at: null,
  ...more,
});

const ANY = {
  a: operationLabel('Asha'),
  b: operationLabel('Ravi'),
  c: operationLabel('Lata', { f: 'check' }),
  who: 'Asha',
  reader: 'Ravi',
  amount: 400,
  f: 'pay',
  because: ['Asha', 'Ravi'],
  remaining: 100,
  lost: 1,
  what: 'lamps',
  sold: 270,
  available: 90,
  below: 180,
  valueSeen: 100,
  valueShown: 500,
  value: '₹500',
  balance: 100,
  at: MICROS,
  lag: MICROS,
  after: MICROS,
  event: '12',
  id: '3',
  fibre: 'Airoli',
  fibres: ['Airoli', 'harbour'],
  holder: 'Worli',
  place: 'BKC',
  from: 'Worli',
  to: 'BKC',
  n: 2,
  total: 3,
  of: 3,
  have: 2,
  need: 3,
};

const render = (path: string, leaf: unknown): string => {
  // The `fineIf` messages ("It would have been fine, had Ravi been told…") take a client's name as `b`.
  const given = path.startsWith('.fineIf') ? { ...ANY, b: 'Ravi' } : ANY;
  return typeof leaf === 'function' ? (leaf as (p: typeof given) => string)(given) : String(leaf);
};

describe.each(all)(
  'the messages that explain consistency violations, in the language %s',
  (language, catalogue) => {
    const messages = leaves(catalogue);

    it('the translation has exactly the same keys and value types as the English messages', () => {
      const shape = (of: typeof messages): string[] =>
        of.map(([path, leaf]) => `${path}: ${typeof leaf}`).toSorted();
      expect(shape(messages)).toEqual(shape(leaves(all[0]![1])));
    });

    it('every violation explanation renders with no unfilled parts, in the language’s script, with Latin digits and ₹', () => {
      for (const [path, leaf] of messages) {
        const text = render(path, leaf);
        expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|\bRs\b|विभाजन|बँटवारा/);
        expect(text.length, path).toBeGreaterThan(1);
        if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
        else if (!isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
      }
    });

    it('a sentence about the order of two payments by one client distinguishes them by amount or time', () => {
      const [a, b] = [
        operationLabel('Asha', { amount: 300 }),
        operationLabel('Asha', { amount: 400 }),
      ];
      const text = catalogue.must.after({ a, b, because: ['x'] });
      expect(text).toMatch(/Asha.*₹300.*Asha.*₹400/);
      const at = { at: 1_250_000 };
      expect(catalogue.must.after({ a: operationLabel('Asha', at), b, because: ['x'] })).toContain(
        '1.25\u00a0s',
      );
    });

    it('the explanation of a violation names the network link if one is cut, and gives only a count if many are', () => {
      const fibres = ['one', 'two', 'three', 'four'];
      const missed = { who: 'Asha', amount: 400, reader: 'Ravi', holder: 'Worli', place: 'BKC' };
      expect(catalogue.cause.unsent({ ...missed, fibres })).toMatch(/^4 /);
      expect(catalogue.cause.unsent({ ...missed, fibres: ['Airoli'] })).toContain('Airoli');
    });
  },
);
