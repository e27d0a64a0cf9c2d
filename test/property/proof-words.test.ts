/** The sentences of See why: all kinds, all languages, and names that tell operations apart. */
import { describe, expect, it } from 'vitest';
import { loadProof } from '../../src/words/load-proof.ts';
import type { Deed } from '../../src/words/load-proof.ts';
import { LANGUAGES } from '../../src/words/load.ts';
import { isOnlyTerms } from './field-terms.ts';

const all = await Promise.all(LANGUAGES.map(async ({ id }) => [id, await loadProof(id)] as const));

/** Every message with its path. */
function leaves(node: unknown, path = ''): [path: string, leaf: unknown][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => leaves(child, `${path}.${key}`));
  }
  return [[path, node]];
}

const MICROS = 4_200_000;
const deed = (who: string, more: Partial<Deed> = {}): Deed => ({
  who,
  f: 'pay',
  brief: false,
  amount: null,
  at: null,
  ...more,
});

/** One value for every parameter that any message takes. */
const ANY = {
  a: deed('Asha'),
  b: deed('Ravi'),
  c: deed('Lata', { f: 'check' }),
  who: 'Asha',
  reader: 'Ravi',
  amount: 400,
  f: 'pay',
  because: ['Asha', 'Ravi'],
  left: 100,
  lost: 1,
  what: 'lamps',
  paid: 270,
  had: 90,
  below: 180,
  sees: 100,
  shown: 500,
  told: 100,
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
  of: 3,
  have: 2,
  need: 3,
};

const said = (path: string, leaf: unknown): string => {
  // Whose answer would have been fine is a name, not an operation.
  const given = path.startsWith('.fineIf') ? { ...ANY, b: 'Ravi' } : ANY;
  return typeof leaf === 'function' ? (leaf as (p: typeof given) => string)(given) : String(leaf);
};

describe.each(all)('%s', (language, says) => {
  const messages = leaves(says);

  it('has the keys and kinds of English, no more, no less', () => {
    const shape = (of: typeof messages): string[] =>
      of.map(([path, leaf]) => `${path}: ${typeof leaf}`).toSorted();
    expect(shape(messages)).toEqual(shape(leaves(all[0]![1])));
  });

  it('says something everywhere, in its own letters, with Latin digits and the rupee sign', () => {
    for (const [path, leaf] of messages) {
      const text = said(path, leaf);
      expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|\bRs\b|विभाजन|बँटवारा/);
      expect(text.length, path).toBeGreaterThan(1);
      if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
      else if (!isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
    }
  });

  it('tells two payments of one person apart, and names both sides of a contradiction', () => {
    const [a, b] = [deed('Asha', { amount: 300 }), deed('Asha', { amount: 400 })];
    const text = says.must.after({ a, b, because: ['x'] });
    expect(text).toMatch(/Asha.*₹300.*Asha.*₹400/);
    const at = { at: 1_250_000 };
    expect(says.must.after({ a: deed('Asha', at), b, because: ['x'] })).toContain('1.25\u00a0s');
  });

  it('counts cables that it does not name', () => {
    const fibres = ['one', 'two', 'three', 'four'];
    const missed = { who: 'Asha', amount: 400, reader: 'Ravi', holder: 'Worli', place: 'BKC' };
    expect(says.cause.unsent({ ...missed, fibres })).toMatch(/^4 /);
    expect(says.cause.unsent({ ...missed, fibres: ['Airoli'] })).toContain('Airoli');
  });
});
