import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { WeakModelChecker } from '../../../../src/engine/checker/weak/models.ts';
import type { WeakModel } from '../../../../src/engine/checker/weak/models.ts';
import { subHistory } from '../../../../src/engine/checker/weak/proof.ts';
import type {
  TransactionAccess,
  WeakModelTransaction,
} from '../../../../src/engine/checker/weak/transactions.ts';
import { oracleHolds } from './oracle.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const RUNS = sized(1000, 20_000);
const MODELS: readonly WeakModel[] = [
  'sequential',
  'causal',
  'causal-convergence',
  'weak-causal',
  'pram',
  'read-atomic',
  'read-committed',
];

interface Draw {
  readonly session: number;
  readonly certain: boolean;
  readonly accesses: readonly { readonly f: number; readonly key: number; readonly pick: number }[];
}

const draws = (accesses: number): fc.Arbitrary<readonly Draw[]> =>
  fc.array(
    fc.record({
      session: fc.nat(2),
      certain: fc.nat(7).map((n) => n > 0),
      accesses: fc.array(fc.record({ f: fc.nat(2), key: fc.nat(1), pick: fc.nat(20) }), {
        minLength: 1,
        maxLength: accesses,
      }),
    }),
    { minLength: 2, maxLength: 6, size: 'max' },
  );

/**
 * Builds transactions from random draws. Each write has a unique value. A read returns a value written to its key, or
 * the initial one.
 */
function transactionsFrom(drawn: readonly Draw[], single: boolean): WeakModelTransaction[] {
  const written: Record<string, number[]> = { x: [], y: [] };
  let next = 0;
  const plans = drawn.map(({ session, certain, accesses }) => ({
    session,
    certain,
    plan: accesses.flatMap(({ f, key, pick }) => {
      const name = key === 0 ? 'x' : 'y';
      // `f` is 0 for a read, 1 for a write, and 2 for an update, which does both.
      const kinds =
        f === 2 ? (['read', 'write'] as const) : ([f === 0 ? 'read' : 'write'] as const);
      return kinds.map((kind) => {
        if (kind === 'write') written[name]!.push(++next);
        return { f: kind, key: name, value: kind === 'write' ? next : null, pick };
      });
    }),
  }));
  return plans.map(({ session, certain, plan }) => ({
    session,
    certain,
    accesses: (single ? plan.slice(0, plan[0]!.f === 'read' ? 2 : 1) : plan).map(
      ({ f, key, value, pick }): TransactionAccess => {
        if (f === 'write') return { f, key, value };
        const values = [null, ...written[key]!];
        return { f, key, value: values[pick % values.length]! };
      },
    ),
  }));
}

describe.each([
  ['single operations', 1, MODELS],
  // Skip weak causal consistency for transactions, because it is defined only for single operations.
  ['transactions', 3, MODELS.filter((model) => model !== 'weak-causal')],
] as const)('weak consistency models on random histories of %s', (_, accesses, models) => {
  test.each(models)(
    'the checker’s verdict for the model %s matches that of a brute-force search',
    async (model) => {
      const seen = { ok: 0, violated: 0 };
      await forAll(RUNS, draws(accesses), (drawn) => {
        const transactions = transactionsFrom(drawn, accesses === 1);
        const { verdict, proof } = new WeakModelChecker(transactions).judge(model);
        expect(verdict).toBe(oracleHolds(model, transactions) ? 'ok' : 'violated');
        seen[verdict as 'ok' | 'violated']++;
        if (proof?.kind !== 'cycle' && proof?.kind !== 'search') return;
        const { operations } = proof;
        const judged = (left: readonly number[]): unknown =>
          new WeakModelChecker(subHistory(transactions, left)).judge(model).verdict;
        expect(judged(operations)).toBe('violated');
        for (const operation of operations) {
          expect(judged(operations.filter((other) => other !== operation))).toBe('ok');
        }
      });
      expect(Math.min(seen.ok, seen.violated)).toBeGreaterThan(RUNS / 50);
    },
  );
});

describe('a history that is not sequentially consistent, although no single dependency cycle proves it', () => {
  /**
   * Builds six sessions that are sequentially consistent only if the last write to key "x" equals the argument `x` (1
   * or 2).
   */
  const gadget = (x: number, key: string): string[] => [
    `w ${key} 1, w ${key}-one 1`,
    `w ${key} 2, w ${key}-two 1`,
    `r ${key}-one 1, r ${key}-two 1, r x ${x}`,
    `w x ${3 - x}, w ${key}-go 1`,
    `r ${key}-go 1, r ${key} 1`,
    `r ${key}-go 1, r ${key} 2`,
  ];
  const transactions = [...gadget(1, 'y'), ...gadget(2, 'z')].flatMap((line, session) =>
    line.split(', ').map((accessText): WeakModelTransaction => {
      const [f, key, value] = accessText.split(' ');
      const access = { f: f === 'r' ? 'read' : 'write', key: key!, value: Number(value) } as const;
      return { session, certain: true, accesses: [access] };
    }),
  );

  test('the search detects the violation, and its proof includes every transaction', () => {
    const models = new WeakModelChecker(transactions);
    expect(models.judge('causal').verdict).toBe('ok');
    expect(models.judge('causal-convergence').verdict).toBe('ok');
    const { verdict, proof } = models.judge('sequential');
    expect([verdict, proof?.kind, proof?.operations.length]).toEqual([
      'violated',
      'search',
      transactions.length,
    ]);
    expect(proof!.blame).toBe(transactions.length - 1);
  });

  test('the violation is reported with a non-minimal proof if minimizing it would take too long', () => {
    const noise = Array.from({ length: 21 }, (_, i): WeakModelTransaction => {
      const access = { f: 'write', key: i < 3 ? 'x-go' : 'noise', value: 100 + i } as const;
      return { session: 100 + (i % 3), certain: true, accesses: [access] };
    });
    const link = { f: 'write', key: 'x-go', value: 99 } as const;
    const all = [...transactions, ...noise, { session: 0, certain: true, accesses: [link] }];
    const { verdict, proof } = new WeakModelChecker(all).judge('sequential');
    expect([verdict, proof?.kind]).toEqual(['violated', 'search']);
    expect(proof!.operations.length).toBeGreaterThan(transactions.length);
  });

  test('the checker gives the verdict `unknown` if its search budget is small', () => {
    const judged = new WeakModelChecker(transactions, 20).judge('sequential');
    expect(judged).toEqual({ verdict: 'unknown', why: 'budget', proof: null });
  });
});

test('the verdict is `unknown` if the checker cannot tell which write a read saw', () => {
  const undecided = { verdict: 'unknown', why: 'undecided', proof: null };
  for (const value of [1, null]) {
    const [write, read] = (['write', 'read'] as const).map((f): TransactionAccess => ({
      f,
      key: 'x',
      value,
    }));
    const sessions = (value === 1 ? [write, write, read] : [write, read]).map(
      (access, session): WeakModelTransaction => ({ session, certain: true, accesses: [access!] }),
    );
    expect(new WeakModelChecker(sessions).judge('causal')).toEqual(undecided);
  }
});

test('a causal consistency check of 6,000 sessions on one key gives the verdict `unknown` instead of exhausting memory', () => {
  const sessions = Array.from({ length: 6000 }, (_, session): WeakModelTransaction => {
    return { session, certain: true, accesses: [{ f: 'write', key: 'x', value: session + 1 }] };
  });
  const judged = new WeakModelChecker(sessions).judge('causal');
  expect(judged).toEqual({ verdict: 'unknown', why: 'budget', proof: null });
  const first: TransactionAccess = { f: 'read', key: 'x', value: -1 };
  const flawed = [...sessions, { session: 0, certain: true, accesses: [first] }];
  expect(new WeakModelChecker(flawed).judge('causal').verdict).toBe('violated');
});
