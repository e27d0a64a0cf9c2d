/** Small histories that violate a weak model for reasons that a naive checker would miss. */
import { expect, test } from 'vitest';
import { WeakModelChecker } from '../../../../src/engine/checker/weak/models.ts';
import type { WeakModel } from '../../../../src/engine/checker/weak/models.ts';
import { PartialOrder } from '../../../../src/engine/checker/weak/partial-order.ts';
import type {
  TransactionAccess,
  WeakModelTransaction,
} from '../../../../src/engine/checker/weak/transactions.ts';
import { SessionView } from '../../../../src/engine/checker/weak/view.ts';
import { oracleHolds } from './oracle.ts';

/** One transaction per line: its session (`?` for an unknown outcome), then its reads and writes. */
const CASES: readonly (readonly [WeakModel, string])[] = [
  [
    'sequential',
    `
    A r x 3, w y 1
    B w y 2, w x 3
    B w x 4, r y 2`,
  ],
  [
    'sequential',
    `
    A r x 0, w x 1, r y 0
    B r x 0, r y 0, w x 2`,
  ],
  [
    'sequential',
    `
    A r y 0, w y 1, w y 2
    B? w x 3, w y 4, w y 5
    C r x 3, r y 2
    B w x 6, r x 6`,
  ],
  [
    'sequential',
    `
    A w x 1
    A w x 2
    A w x 3
    A w x 4
    A w x 5
    A w x 6
    A r y 0
    B w y 7
    B r x 4`,
  ],
  [
    'pram',
    `
    A w y 1, w y 2
    B r y 2
    A r x 5
    C? r x 5, r x 0
    C? w y 3, w y 4, w x 5
    A? r y 2, w y 6
    B r x 0
    B r y 2, r x 5
    B w y 7`,
  ],
  [
    'causal',
    `
    A r x 4, r x 3
    B r y 0, w x 1, w y 2
    B? w x 3
    C w x 4`,
  ],
];

function transactionsIn(lines: string): WeakModelTransaction[] {
  return lines
    .trim()
    .split('\n')
    .map((line): WeakModelTransaction => {
      const [, who, doubt, accessText] = /(\w)(\??) (.*)/.exec(line)!;
      const accesses = accessText!.split(', ').map((each): TransactionAccess => {
        const [f, key, value] = each.split(' ');
        return { f: f === 'r' ? 'read' : 'write', key: key!, value: Number(value) || null };
      });
      return { session: who!.charCodeAt(0), certain: doubt === '', accesses };
    });
}

test('the happens-before relation stays transitive whatever order its edges are added in', () => {
  const places = [0, 1, 2, 3];
  const chains = {
    sessions: places.map((place) => [place]),
    sessionOf: Int32Array.from(places),
    positionInSession: new Int32Array(4),
  };
  const view = new SessionView(new PartialOrder(4, chains, []), chains);
  for (const from of [2, 1, 0]) view.add({ from, to: from + 1, why: 'overwrite' });
  expect([view.precedes(0, 3), view.precedes(3, 0), view.hasCycle]).toEqual([true, false, false]);
  view.add({ from: 3, to: 0, why: 'overwrite' });
  expect(view.hasCycle).toBe(true);
});

test.each(CASES)('detects a violation of %s consistency in the history: %s', (model, lines) => {
  const transactions = transactionsIn(lines);
  expect(oracleHolds(model, transactions)).toBe(false);
  expect(new WeakModelChecker(transactions).judge(model).verdict).toBe('violated');
});
