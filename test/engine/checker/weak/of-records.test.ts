import { expect, test } from 'vitest';
import { toOperationRecords } from '../../../../src/engine/checker/imported.ts';
import {
  modelReportOf,
  modelReportOfTransactions,
} from '../../../../src/engine/checker/model-report.ts';
import { judgeConvergenceFromReplicas } from '../../../../src/engine/checker/weak/agreement.ts';
import { transactionsOfRecords } from '../../../../src/engine/checker/weak/of-records.ts';
import { transactionsOfSessions } from '../../../../src/engine/checker/weak/transactions.ts';
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import { litmus } from '../litmus.ts';

const { records } = toOperationRecords(litmus('A w x 1\nB r x 1\nC u x 1 2'))!;
const [write, read, update] = records as [OperationRecord, OperationRecord, OperationRecord];

test('an operation is converted to a transaction of its known reads and its possible writes', () => {
  const accessesOf = (record: OperationRecord, outcome: OperationRecord['outcome'] = 'ok') =>
    transactionsOfRecords([{ ...record, outcome }])[0]!.accesses.map(({ f, value }) => [f, value]);
  const saw = ['read', write.id];
  const made = ['write', update.id];
  expect([accessesOf(write), accessesOf(read), accessesOf(update)]).toEqual([
    [['write', write.id]],
    [saw],
    [saw, made],
  ]);
  expect([accessesOf(read, 'unknown'), accessesOf(update, 'unknown')]).toEqual([[], [made]]);
  expect([accessesOf(update, 'declined'), accessesOf(update, 'failed')]).toEqual([[saw], []]);
  // A CAS counts as reading its expected version even before it completes.
  const { seen: _, ...rest } = update;
  const cas = { ...rest, op: { f: 'cas', key: 'x', expected: write.id, data: 0 } } as const;
  expect([accessesOf(cas), accessesOf(cas, null)]).toEqual([
    [saw, made],
    [saw, made],
  ]);
  expect(accessesOf({ ...cas, seen: { id: read.id, data: 0 } }, 'declined')).toEqual([]);
});

test('a lost acknowledged write violates strong eventual consistency, but not eventual consistency', () => {
  const copies = { due: true, converged: true, forgotten: [] };
  const refused = { ...write, id: 1, outcome: 'failed' } as const;
  const held = judgeConvergenceFromReplicas([...records, refused], copies);
  expect(held['strong-eventual']).toEqual({ verdict: 'ok', checkedCount: 2, operations: [] });
  const lost = judgeConvergenceFromReplicas(records, { ...copies, forgotten: [update.id] });
  expect(lost['strong-eventual']).toEqual({
    verdict: 'violated',
    checkedCount: 2,
    operations: [2],
  });
  expect(lost.eventual.verdict).toBe('ok');
});

test('the consistency report counts an operation as pending if it is unfinished or its outcome is unknown', () => {
  const open = [write, { ...read, outcome: 'unknown' }, { ...update, outcome: null }] as const;
  expect(modelReportOf(open).counts).toMatchObject({ operations: 3, reads: 0, pending: 2 });
});

test('a transaction history is checked only against the consistency models that apply to transactions', () => {
  const [first, second, third] = transactionsOfSessions([
    [[['w', 'x', 1]]],
    [[['r', 'x', 1]]],
    [[['w', 'x', 2]]],
  ]);
  const { rungs, counts, worst } = modelReportOfTransactions([
    first!,
    second!,
    { ...third!, certain: false },
  ]);
  expect(counts).toEqual({ operations: 3, reads: 1, concurrent: 0, pending: 1 });
  expect(worst).toEqual({ k: 0, t: 0 });
  expect(rungs['causal-convergence']).toMatchObject({ verdict: 'ok', checked: 1 });
  expect(rungs.linearizable).toMatchObject({ verdict: 'unknown', why: 'other', checked: 0 });
});
