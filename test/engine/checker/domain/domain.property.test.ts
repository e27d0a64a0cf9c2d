// @everyday
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { judgeBank } from '../../../../src/engine/checker/domain/bank.ts';
import type { AccountBalances } from '../../../../src/engine/checker/domain/bank.ts';
import { judgeSet, judgeUniqueIds } from '../../../../src/engine/checker/domain/collections.ts';
import { judgeCounter } from '../../../../src/engine/checker/domain/counter.ts';
import { judgeRecordedDomain } from '../../../../src/engine/checker/domain/judge.ts';
import { recordedOperationsOf } from '../../../../src/engine/history/recorded.ts';
import { asciiHistory } from '../../history/ascii-histories.ts';
import { litmus } from '../litmus.ts';
import { forAll } from '../../../for-all.ts';
import { didRead, done, eventsOfRows } from '../../history/history-rows.ts';
import type { Row } from '../../history/history-rows.ts';

const operationsFrom = (...rows: readonly Row[]) => recordedOperationsOf(eventsOfRows(rows));
const move = (from: string, to: string, amount: number) => ({ from, to, amount });

describe('the bank invariant checker (constant total, no missing or negative account)', () => {
  const init: AccountBalances = { a: 50, b: 50, c: 0 };

  test('a read that sees only half of a transfer violates the invariant, and that transfer is blamed', () => {
    const operations = operationsFrom(
      ...done(1, 'transfer', move('b', 'c', 20)),
      [1, 'invoke', 'transfer', move('a', 'b', 10)],
      ...didRead(2, { a: 40, b: 30, c: 20 }),
      [1, 'ok', 'transfer', move('a', 'b', 10)],
      ...didRead(2, { a: 40, b: 40, c: 20 }),
    );
    const { verdict, checked, breaches, first } = judgeBank(init, operations);
    expect([verdict, checked, breaches]).toEqual(['violated', 2, 1]);
    expect(first).toMatchObject({ kind: 'total', at: 2, found: 90, expected: 100, blame: [1] });
  });

  test('reads are compared with the configured total, not with the first read’s total', () => {
    const operations = operationsFrom(
      ...didRead(1, { a: 50, b: 40, c: 0 }),
      ...didRead(1, { a: 50, b: 50, c: 0 }),
    );
    expect(judgeBank(init, operations)).toMatchObject({ breaches: 1, first: { at: 0 } });
    expect(judgeBank(init, operations, { total: 90 })).toMatchObject({ first: { at: 1 } });
  });

  test('reports the first and the worst violation separately', () => {
    const operations = operationsFrom(
      ...didRead(1, { a: 49, b: 50, c: 0 }),
      ...didRead(1, { a: 10, b: 50, c: 0 }),
      ...didRead(1, { a: 48, b: 50, c: 0 }),
    );
    const { first, worst } = judgeBank(init, operations);
    expect([first?.at, worst?.at, first?.blame]).toEqual([0, 1, []]);
    // Of two equally wrong totals, the earlier one is reported as the worst.
    const missing = didRead(1, { a: 50, b: 50 });
    const less = didRead(1, { a: 49, b: 50, c: 0 });
    expect(judgeBank(init, operationsFrom(...missing, ...less, ...less)).worst?.at).toBe(1);
  });

  test('detects missing accounts and disallowed overdrafts', () => {
    const owing = operationsFrom(...didRead(1, { a: -10, b: 60, c: 50 }));
    expect(judgeBank(init, owing).first).toMatchObject({
      kind: 'negative',
      of: 'a',
      found: -10,
      expected: 0,
    });
    expect(judgeBank(init, owing, { mayOwe: true }).verdict).toBe('ok');
    const missing = operationsFrom(...didRead(1, { a: 50, b: 50 }));
    expect(judgeBank(init, missing).first).toMatchObject({ kind: 'missing', of: 'c' });
  });

  test('a transfer of unknown outcome is not a violation if a later read finds the total unchanged', () => {
    const row: Row = [1, 'invoke', 'transfer', move('a', 'b', 10)];
    expect(judgeBank(init, operationsFrom(row)).verdict).toBe('unknown');
    const later = operationsFrom(
      row,
      [1, 'info', 'transfer'],
      ...didRead(2, { a: 40, b: 60, c: 0 }),
    );
    expect(judgeBank(init, later).verdict).toBe('ok');
  });

  test('if there are too many transfers to search, a wrong total is reported without blaming any transfer', () => {
    const transfers = Array.from({ length: 10_000 }, (_, i) =>
      done(1, 'transfer', i % 2 ? move('a', 'b', 10) : move('b', 'a', 10)),
    );
    const off = operationsFrom(...transfers.flat(), ...didRead(2, { a: 50, b: 50, c: 1 }));
    expect(judgeBank(init, off)).toMatchObject({ verdict: 'violated', first: { blame: [] } });
    // Even 40 transfers are too many to search for half-applied ones, so `blame` stays empty.
    const few = operationsFrom(...transfers.slice(0, 40).flat(), ...didRead(2, { ...init, c: 1 }));
    expect(judgeBank(init, few)).toMatchObject({ verdict: 'violated', first: { blame: [] } });
  });

  test('traces a wrong total to a half-applied transfer, even if one of its accounts did not exist initially', () => {
    const paid = done(1, 'transfer', move('a', 'new', 10));
    const back = done(1, 'transfer', move('new', 'a', 10));
    const [before, after] = [init, { a: 40, b: 50, c: 0, new: 10 }].map((accounts) =>
      didRead(2, accounts),
    );
    const blamed = (...rows: readonly Row[]) =>
      judgeBank(init, operationsFrom(...rows)).first?.blame;
    expect(blamed(...paid, ...didRead(2, { ...init, new: 10 }))).toEqual([0]);
    expect(blamed(...paid, ...didRead(2, { ...init, a: 40 }))).toEqual([0]);
    expect(
      blamed(...before!, ...paid, ...after!, ...back, ...didRead(2, { ...init, a: 40 })),
    ).toEqual([3]);
  });

  test('a wrong total is blamed on at least one transfer, and on no more transfers than were actually half-applied', async () => {
    const names = ['a', 'b', 'c'] as const;
    const transfer = fc.record({
      from: fc.nat(2),
      step: fc.integer({ min: 1, max: 2 }),
      amount: fc.integer({ min: 1, max: 30 }),
      seen: fc.constantFrom('whole', 'not', 'whole', 'not', 'taken', 'put'),
    });
    let found = 0;
    await forAll(fc.array(transfer, { minLength: 1, maxLength: 6 }), (drawn) => {
      const accounts: Record<string, number> = { ...init };
      const rows = drawn.map(({ from, step, amount, seen }, at): Row => {
        const payer = names[from]!;
        const payee = names[(from + step) % 3]!;
        if (seen === 'whole' || seen === 'taken') accounts[payer]! -= amount;
        if (seen === 'whole' || seen === 'put') accounts[payee]! += amount;
        return [at, 'invoke', 'transfer', move(payer, payee, amount)];
      });
      const operations = operationsFrom(...rows, ...didRead(99, accounts));
      const { verdict, first } = judgeBank(init, operations, { mayOwe: true });
      const halves = drawn.filter(({ seen }) => seen === 'taken' || seen === 'put').length;
      const isOff = Object.values(accounts).reduce((a, b) => a + b) !== 100;
      expect(verdict).toBe(isOff ? 'violated' : 'ok');
      if (!isOff) return;
      expect(first!.blame.length).toBeGreaterThan(0);
      expect(first!.blame.length).toBeLessThanOrEqual(halves);
      found++;
    });
    expect(found).toBeGreaterThan(10);
  });
});

describe('the set invariant checker', () => {
  test('an acknowledged element that is missing from the final read is reported as lost', () => {
    const judged = judgeSet(
      operationsFrom(
        ...done(1, 'add', 1),
        ...done(1, 'add', 2),
        ...didRead(2, [1, 2]),
        ...didRead(2, [2]),
      ),
    );
    expect(judged).toMatchObject({ verdict: 'violated', breaches: 1, stale: 0, checked: 2 });
    expect(judged.first).toMatchObject({ kind: 'lost', of: '1', at: 3, blame: [0] });
  });

  test('an acknowledged element that appears only in later reads is stale, not lost', () => {
    const operations = operationsFrom(...done(1, 'add', 1), ...didRead(2, []), ...didRead(2, [1]));
    expect(judgeSet(operations)).toMatchObject({ verdict: 'ok', stale: 1, neverRead: 0 });
  });

  test('an element whose add has an unknown outcome counts as lost if one read sees it and a later read does not', () => {
    const add: Row = [1, 'invoke', 'add', 1];
    expect(judgeSet(operationsFrom(add, ...didRead(2, []))).verdict).toBe('unknown');
    const seen = operationsFrom(add, ...didRead(2, [1]), ...didRead(3, []));
    expect(judgeSet(seen).first).toMatchObject({ kind: 'lost', at: 2, blame: [1] });
  });

  test('an element does not count as lost if the read that missed it began before its add was acknowledged', () => {
    const operations = operationsFrom([2, 'invoke', 'read'], ...done(1, 'add', 1), [
      2,
      'ok',
      'read',
      [],
    ]);
    expect(judgeSet(operations)).toMatchObject({ verdict: 'unknown', neverRead: 1, checked: 0 });
  });

  test('detects a duplicate element', () => {
    const operations = operationsFrom(...done(1, 'add', 1), ...didRead(2, [1, 1]));
    const judged = judgeSet(operations);
    expect(judged).toMatchObject({ checked: 1, first: { kind: 'duplicate', at: 1, blame: [0] } });
  });

  test('does not report an element as lost if it was removed, or if a read returned null', () => {
    const taken = operationsFrom(
      ...done(1, 'add', 1),
      ...done(1, 'remove', 1),
      ...didRead(2, []),
      ...didRead(2, null),
    );
    expect(judgeSet(taken)).toMatchObject({ verdict: 'unknown', neverRead: 0 });
  });

  test('an element is not reported as lost if the read that began last sees it, even if an overlapping read misses it', () => {
    const add = done(1, 'add', 1);
    const late: Row = [2, 'ok', 'read', []];
    const slow = operationsFrom(...add, [2, 'invoke', 'read'], ...didRead(3, [1]), late);
    expect(judgeSet(slow)).toMatchObject({ verdict: 'ok', checked: 1, stale: 1 });
  });

  test('sets and counters under different keys are checked separately', () => {
    const [add, read] = [done(1, 'add', 1), didRead(2, [])].map((rows, key) =>
      rows.map(([process, type, f, value]) => ({ process, type, f, value, key: `${key}` })),
    );
    expect(judgeSet(recordedOperationsOf([...add!, ...read!]))).toMatchObject({
      checked: 0,
      neverRead: 1,
    });
    const counted = recordedOperationsOf([
      ...add!,
      ...read!.map((event) => ({ ...event, value: 0 })),
    ]);
    expect(judgeCounter(0, counted).verdict).toBe('ok');
  });
});

describe('checking reads of a counter against its adds', () => {
  test('a read must lie between the sum of acknowledged adds and the sum of invoked adds', () => {
    const few = operationsFrom(...done(1, 'add', 5), ...didRead(2, 3));
    expect(judgeCounter(0, few)).toMatchObject({
      checked: 1,
      first: { at: 1, found: 3, expected: 5 },
    });
    const many = operationsFrom(...done(1, 'add', 5), ...didRead(2, 6), ...done(1, 'add', 1));
    expect(judgeCounter(0, many).first).toMatchObject({ found: 6, expected: 5 });
  });

  test('a read must return the total of some subset of the pending adds', () => {
    const open: Row[] = [
      [1, 'invoke', 'add', 5],
      [2, 'invoke', 'add', 10],
    ];
    for (const value of [0, 5, 10, 15]) {
      expect(judgeCounter(0, operationsFrom(...open, ...didRead(3, value))).verdict).toBe('ok');
    }
    const between = judgeCounter(0, operationsFrom(...open, ...didRead(3, 12)));
    expect(between.first).toMatchObject({ found: 12, expected: 10, blame: [0, 1] });
  });

  test('with too many pending adds to enumerate, accepts any read between the lowest and highest possible sum', () => {
    const open = [-2000, -3, ...Array.from({ length: 50 }, (_, at) => at + 1)].map(
      (amount, at): Row => [at, 'invoke', 'add', amount],
    );
    const expected = (found: number) =>
      judgeCounter(7, operationsFrom(...open, ...didRead(99, found))).first?.expected;
    expect([-5000, -1000, 1000, 5000].map(expected)).toEqual([-1996, undefined, undefined, 1282]);
  });

  test('failed adds do not count towards the total, but adds of negative amounts do', () => {
    const failed = operationsFrom([1, 'invoke', 'add', 5], [1, 'fail', 'add'], ...didRead(2, 5));
    expect(judgeCounter(0, failed).verdict).toBe('violated');
    const less = operationsFrom(...done(1, 'add', -2), ...didRead(2, 5));
    expect(judgeCounter(7, less).verdict).toBe('ok');
    expect(judgeCounter(7, operationsFrom(...didRead(2, null))).verdict).toBe('unknown');
  });
});

test('the unique-id check detects an id that was generated twice', () => {
  const operations = operationsFrom(
    ...done(1, 'generate', null, 'n1-1'),
    ...done(2, 'generate', null, 'n2-1'),
    ...done(1, 'generate', null, 'n1-1'),
  );
  expect(judgeUniqueIds(operations)).toMatchObject({
    verdict: 'violated',
    checked: 3,
    first: { at: 2, blame: [0], of: '"n1-1"', found: 2, expected: 1 },
  });
  expect(judgeUniqueIds(operations.slice(0, 2)).verdict).toBe('ok');
  // Failed requests return no id, so a history that has only those gets the verdict `unknown`.
  const refused: Row[] = [
    [1, 'invoke', 'generate'],
    [1, 'fail', 'generate'],
  ];
  expect(judgeUniqueIds(operationsFrom(...refused, ...refused)).verdict).toBe('unknown');
  const late = operationsFrom([1, 'invoke', 'generate'], ...done(2, 'generate', null, 7), [
    1,
    'ok',
    'generate',
    7,
  ]);
  expect(judgeUniqueIds(late).first).toMatchObject({ at: 0, blame: [1] });
});

test('an imported history is checked against the invariants of its data type, such as counter, set or bank', () => {
  const seats = litmus('A u seat 0 1\nB u seat 0 2');
  expect(judgeRecordedDomain(seats).doubleBooking!.first).toMatchObject({ at: 1, blame: [0] });
  const cas = asciiHistory('cas-register', 0, '[] cas [0, 1]\n  [] cas [0, 2]');
  expect(judgeRecordedDomain(cas).doubleBooking!.first).toMatchObject({ at: 1, blame: [0] });
  const counter = { id: 'c', model: 'counter', init: 1 } as const;
  const read = { ...counter, events: eventsOfRows(didRead(1, 0)) };
  expect(judgeRecordedDomain(read).counter!.first).toMatchObject({ found: 0, expected: 1 });
  const set = { ...read, model: 'set', init: [], events: eventsOfRows(done(1, 'add', 1)) } as const;
  expect(judgeRecordedDomain(set)).toEqual({
    set: expect.objectContaining({ verdict: 'unknown', neverRead: 1 }) as object,
  });
  const given = { ...set, events: eventsOfRows(done(1, 'generate', null, 1)) };
  expect(judgeRecordedDomain(given).uniqueIds).toMatchObject({ verdict: 'ok', checked: 1 });
  const bank = { ...read, model: 'bank', init: { a: 1 }, events: read.events } as const;
  expect(judgeRecordedDomain(bank).bank!.first).toMatchObject({ kind: 'missing', of: 'a' });
});
