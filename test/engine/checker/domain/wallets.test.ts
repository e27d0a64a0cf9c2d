import { describe, expect, test } from 'vitest';
import { judgeDomain } from '../../../../src/engine/checker/domain/judge.ts';
import { toOperationRecords } from '../../../../src/engine/checker/imported.ts';
import { History } from '../../../../src/engine/history/recorder.ts';
import { judgeDomainOfRun } from '../../../../src/engine/internal.ts';
import type { Operation, Simulation } from '../../../../src/engine/internal.ts';
import { ISLAND, ms, pay, simulated } from '../../runs.ts';
import { litmus } from '../litmus.ts';

describe('domain invariant checks on a wallet that starts with Rs 100', () => {
  type Step =
    | readonly [id: number, 'pay' | 'add', amount: number]
    | readonly [id: number, 'write' | 'read' | 'ok' | 'failed'];

  /** Checks the wallet invariants on a history of `steps`, in which every operation sees the initial balance of 100. */
  function judgedAfter(...steps: readonly Step[]) {
    const history = new History();
    for (const [id, kind, amount = 0] of steps) {
      if (kind === 'ok' || kind === 'failed') {
        history.complete(id, 0, { outcome: kind, seen: { id: 0, data: 100 }, answeredBy: [] });
        continue;
      }
      const op: Operation =
        kind === 'write'
          ? { f: 'write', key: 'wallet', data: 0 }
          : kind === 'read'
            ? { f: 'read', key: 'wallet' }
            : { f: 'update', key: 'wallet', change: { kind, amount } };
      const who = { client: id, process: id, service: 'main', replica: 0, place: 0, byHand: false };
      history.invoke({ id, op, ...who, invokedAt: 0, deadline: 1 });
    }
    return judgeDomain(history.records, () => 100);
  }

  test('if two payments spend from the same version of the balance, the one that completes last is a double booking', () => {
    const { doubleBooking } = judgedAfter([1, 'pay', 5], [2, 'pay', 5], [2, 'ok'], [1, 'ok']);
    expect(doubleBooking).toMatchObject({
      checked: 2,
      breaches: 1,
      first: { at: 0, blame: [1], found: 2, expected: 1 },
    });
  });

  test('a pending deposit may be spent before it is acknowledged', () => {
    const spent = judgedAfter([1, 'pay', 150], [2, 'add', 50], [1, 'ok'], [2, 'ok']);
    expect(spent.overselling).toMatchObject({ verdict: 'ok', checked: 1 });
    const less = judgedAfter([1, 'add', -50], [1, 'ok'], [2, 'pay', 101], [2, 'ok']);
    expect(less.overselling!.first).toMatchObject({ found: 101, expected: 100 });
  });

  const sold = (...amounts: readonly number[]): Step[] =>
    amounts.flatMap((amount, i): Step[] => [
      [i + 1, 'pay', amount],
      [i + 1, 'ok'],
    ]);

  test('the evidence for an overdraft lists only as many earlier payments as are needed to exceed the balance', () => {
    const { overselling } = judgedAfter(...sold(60, 10, 40));
    expect(overselling!.first).toMatchObject({ at: 2, found: 110, expected: 100, blame: [0, 1] });
    const more = judgedAfter(...sold(10, 5, 60, 40)).overselling;
    expect(more!.first).toMatchObject({ at: 3, found: 115, expected: 100, blame: [0, 2] });
  });

  test('reads and failed deposits do not affect the totals', () => {
    const refused: Step[] = [
      [8, 'add', 50],
      [8, 'failed'],
      [9, 'read'],
      [9, 'ok'],
    ];
    const { doubleBooking, overselling } = judgedAfter(...refused, ...sold(120));
    expect(doubleBooking).toMatchObject({ verdict: 'ok', checked: 1 });
    expect(overselling!.first).toMatchObject({ found: 120, expected: 100 });
  });

  test('overwriting the balance without reading it makes the overselling check inconclusive', () => {
    const { overselling } = judgedAfter([9, 'write'], [9, 'ok'], ...sold(120));
    expect(overselling).toMatchObject({ verdict: 'unknown', checked: 0 });
  });
});

describe('wallet invariant checks on the history of a run', () => {
  const paid = (mode: 'cp' | 'ap', ...amounts: readonly [number, number]): Simulation =>
    simulated(
      {
        mode,
        interventions: [
          { kind: 'cut', at: ms(1000), fibres: ISLAND },
          pay(ms(3000), 'asha', amounts[0]),
          pay(ms(4000), 'ravi', amounts[1]),
        ],
      },
      ms(8000),
    );

  test('under AP, spending the same balance on both sides of a partition is reported as double booking and overselling', () => {
    const { doubleBooking, overselling, negative } = judgeDomainOfRun(paid('ap', 400, 300));
    expect(doubleBooking!.first).toMatchObject({ at: 1, blame: [0], of: 'wallet' });
    expect(overselling!.first).toMatchObject({ at: 1, blame: [0], found: 700, expected: 600 });
    // Each side's balance stays positive, so no replica notices the overdraft.
    expect(negative!.verdict).toBe('ok');
  });

  test('under AP, two payments from the same version are double booking, but not overselling if the balance covers both', () => {
    const { doubleBooking, overselling } = judgeDomainOfRun(paid('ap', 100, 200));
    expect([doubleBooking!.verdict, overselling!.verdict]).toEqual(['violated', 'ok']);
  });

  test('under CP, payments during a partition cause neither double booking nor overselling', () => {
    const { doubleBooking, overselling } = judgeDomainOfRun(paid('cp', 400, 300));
    expect([doubleBooking!.verdict, overselling!.verdict]).toEqual(['ok', 'ok']);
    expect(overselling!.checked).toBe(1);
  });

  test('a negative balance returned to a client is reported', () => {
    const { records } = toOperationRecords(litmus('A w x 1\nB r x 1'))!;
    const below = records.map((record) =>
      record.op.f === 'read' ? { ...record, seen: { id: record.seen!.id, data: -5 } } : record,
    );
    const { negative } = judgeDomain(below, () => 0);
    expect(negative!.first).toMatchObject({ at: 1, of: 'x', found: -5, expected: 0 });
    const declined = below.map((record) => ({ ...record, outcome: 'declined' as const }));
    expect(judgeDomain(declined, () => 0).negative!.checked).toBe(2);
  });
});
