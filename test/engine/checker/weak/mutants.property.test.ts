import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { WeakModelChecker } from '../../../../src/engine/checker/weak/models.ts';
import type { WeakModel } from '../../../../src/engine/checker/weak/models.ts';
import { transactionsOfRecords } from '../../../../src/engine/checker/weak/of-records.ts';
import type {
  TransactionAccess,
  WeakModelTransaction,
} from '../../../../src/engine/checker/weak/transactions.ts';
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import { storeHistory } from './histories.ts';
import { oracleHolds } from './oracle.ts';

type Judge = (model: WeakModel, records: readonly OperationRecord[]) => boolean;

const judge = (model: WeakModel, transactions: readonly WeakModelTransaction[]): boolean =>
  new WeakModelChecker(transactions).judge(model).verdict === 'ok';

const distorting =
  (
    change: (
      transaction: WeakModelTransaction,
      record: OperationRecord,
    ) => Partial<WeakModelTransaction>,
  ): Judge =>
  (model, records) =>
    judge(
      model,
      transactionsOfRecords(records).map((transaction, at) => ({
        ...transaction,
        ...change(transaction, records[at]!),
      })),
    );
const without = (
  drop: (access: TransactionAccess, all: readonly TransactionAccess[]) => boolean,
): Judge =>
  distorting(({ accesses }) => ({
    accesses: accesses.filter((accesse) => !drop(accesse, accesses)),
  }));

const MUTANTS: Readonly<Record<string, readonly [Judge, readonly WeakModel[]]>> = {
  'drops operations with an unknown outcome': [
    distorting(({ certain, accesses }) => ({ accesses: certain ? accesses : [] })),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal'],
  ],
  'treats unknown outcomes as successes': [
    distorting(({ accesses }) => ({ certain: accesses.length > 0 })),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal', 'read-atomic'],
  ],
  'treats failed writes as possibly applied': [
    distorting(({ accesses }, { id, op, service, outcome }) => {
      if (outcome !== 'failed' || op.f === 'read') return {};
      return { accesses: [...accesses, { f: 'write', key: `${service}/${op.key}`, value: id }] };
    }),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal', 'read-committed'],
  ],
  'ignores reads of the initial value': [
    without(({ f, value }) => f === 'read' && value === null),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal', 'read-atomic'],
  ],
  'ignores the read in a read-modify-write': [
    without(({ f }, all) => f === 'read' && all.length > 1),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal', 'read-atomic'],
  ],
  'puts each operation in its own session': [
    (model, records) =>
      judge(
        model,
        transactionsOfRecords(records).map((each, session) => ({ ...each, session })),
      ),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal', 'read-atomic'],
  ],
  'checks each key separately': [
    (model, records) =>
      ['x', 'y'].every((key) =>
        judge(model, transactionsOfRecords(records.filter(({ op }) => op.key === key))),
      ),
    ['sequential', 'causal', 'causal-convergence', 'pram', 'weak-causal'],
  ],
};

const histories = (
  await fc.sample(fc.array(fc.nat(10_000), { minLength: 60, maxLength: 120, size: 'max' }), {
    numRuns: 3000,
    seed: 4,
  })
).map((drawn) => storeHistory(drawn, { operations: 7, lies: 10 }));

const cases = Object.entries(MUTANTS).flatMap(([name, [mutant, models]]) =>
  models.map((model) => [name, model, mutant] as const),
);

test.each(cases)(
  'a faulty checker disagrees with brute force on some random history (fault: %s; consistency model: %s)',
  (_, model, mutant) => {
    const caught = histories.find(
      (records) => mutant(model, records) !== oracleHolds(model, transactionsOfRecords(records)),
    );
    expect(caught).toBeDefined();
  },
);
