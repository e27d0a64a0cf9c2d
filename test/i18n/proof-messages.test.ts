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
const operationLabel = (
  clientName: string,
  more: Partial<OperationLabel> = {},
): OperationLabel => ({
  clientName,
  operationKind: 'pay',
  isNameOnly: false,
  amount: null,
  startedAt: null,
  ...more,
});

const ANY = {
  operation: operationLabel('Asha'),
  earlier: operationLabel('Asha'),
  otherOperation: operationLabel('Ravi'),
  later: operationLabel('Ravi'),
  clientName: 'Asha',
  witnessRead: operationLabel('Lata', { operationKind: 'check' }),
  reader: 'Ravi',
  initialValue: 400,
  amount: 400,
  operationKind: 'pay',
  reasons: ['Asha', 'Ravi'],
  valueAfter: 100,
  lostAmount: 1,
  editedContent: 'lamps',
  sold: 270,
  available: 90,
  oversoldAmount: 180,
  valueSeen: 100,
  valueShown: 500,
  value: '₹500',
  validBalance: 100,
  at: MICROS,
  time: MICROS,
  violationTime: MICROS,
  startedAt: MICROS,
  lag: MICROS,
  timeout: MICROS,
  eventNumber: '12',
  id: '3',
  fibre: 'Airoli',
  fibres: ['Airoli', 'harbour'],
  sourceReplica: 'Worli',
  place: 'BKC',
  sender: 'Worli',
  receiver: 'BKC',
  shownCount: 2,
  refusedCount: 2,
  pendingCount: 2,
  checkCount: 2,
  confirmedCount: 2,
  maxEntries: 2,
  operationCount: 3,
  of: 3,
  have: 2,
  need: 3,
};

const render = (leaf: unknown): string =>
  typeof leaf === 'function' ? (leaf as (p: typeof ANY) => string)(ANY) : String(leaf);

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
        const text = render(leaf);
        expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|\bRs\b|विभाजन|बँटवारा/);
        expect(text.length, path).toBeGreaterThan(1);
        if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
        else if (!isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
      }
    });

    it('a sentence about the order of two payments by one client distinguishes them by amount or time', () => {
      const [operation, otherOperation] = [
        operationLabel('Asha', { amount: 300 }),
        operationLabel('Asha', { amount: 400 }),
      ];
      const text = catalogue.must.after({ operation, otherOperation, reasons: ['x'] });
      expect(text).toMatch(/Asha.*₹300.*Asha.*₹400/);
      const at = { startedAt: 1_250_000 };
      expect(
        catalogue.must.after({
          operation: operationLabel('Asha', at),
          otherOperation,
          reasons: ['x'],
        }),
      ).toContain('1.25\u00a0s');
    });

    it('the explanation of a violation names the network link if one is cut, and gives only a count if many are', () => {
      const fibres = ['one', 'two', 'three', 'four'];
      const missed = {
        clientName: 'Asha',
        amount: 400,
        reader: 'Ravi',
        sourceReplica: 'Worli',
        place: 'BKC',
      };
      expect(catalogue.cause.unsent({ ...missed, fibres })).toMatch(/^4 /);
      expect(catalogue.cause.unsent({ ...missed, fibres: ['Airoli'] })).toContain('Airoli');
    });
  },
);
