// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { classifyIsolation } from '../../../../src/engine/checker/serial/judge.ts';
import { ListAppendAnalysis } from '../../../../src/engine/checker/serial/list-append.ts';
import type { MicroOperation, RecordedTransaction } from '../../../../src/engine/checker/steps.ts';
import { forAll } from '../../../for-all.ts';

const judge = (transactions: readonly RecordedTransaction[]) =>
  classifyIsolation(transactions, new ListAppendAnalysis(transactions, {}));

interface Plan {
  readonly process: number;
  readonly lasts: number;
  readonly steps: readonly (readonly [isRead: boolean, key: string])[];
  readonly outcome: 'ok' | 'ok and lost' | 'lost' | 'fail';
}

const plans = fc.array(
  fc.record({
    process: fc.integer({ min: 0, max: 3 }),
    lasts: fc.integer({ min: 1, max: 6 }),
    steps: fc.array(fc.tuple(fc.boolean(), fc.constantFrom('x', 'y')), {
      minLength: 1,
      maxLength: 4,
    }),
    outcome: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'ok and lost', 'lost', 'fail'),
  }),
  { minLength: 1, maxLength: 30 },
);

/**
 * Runs the planned transactions on a strictly serializable store. Each takes effect between its invocation and its
 * completion.
 */
function execute(all: readonly Plan[]): RecordedTransaction[] {
  const lists = new Map<string, number[]>();
  const free = new Map<number, number>();
  let element = 0;
  const begun = all.map((plan, i) => {
    // Calls are at odd times and completions at even times, so the two never tie.
    const call = Math.max(2 * i + 1, (free.get(plan.process) ?? 0) + 1);
    const end = call + 2 * plan.lasts - 1;
    free.set(plan.process, end);
    return { plan, call, end, at: call + plan.lasts / 2 + i / 1000 };
  });
  const done = new Map<object, readonly MicroOperation[]>();
  for (const each of begun.toSorted((a, b) => a.at - b.at)) {
    const { steps, outcome } = each.plan;
    const own = new Map(lists);
    done.set(
      each,
      steps.map(([isRead, key]): MicroOperation => {
        const list = own.get(key) ?? [];
        if (isRead) return { f: 'r', key, value: list };
        own.set(key, [...list, ++element]);
        return { f: 'append', key, value: element };
      }),
    );
    if (outcome.startsWith('ok')) for (const [key, list] of own) lists.set(key, list);
  }
  return begun
    .toSorted((a, b) => a.call - b.call)
    .map(({ ...each }, at) => ({ each, at }))
    .map(({ each, at }) => {
      const { plan, call: invokeIndex, end } = each;
      const microOperations = [...done].find(
        ([of]) => (of as typeof each).call === invokeIndex && (of as typeof each).plan === plan,
      )![1];
      const type = plan.outcome === 'ok' || plan.outcome === 'fail' ? plan.outcome : 'info';
      return {
        at,
        process: plan.process,
        type,
        microOperations,
        invokeIndex,
        completeIndex: type === 'info' ? Infinity : end,
      };
    });
}

test('the list-append checker reports no anomaly in a strictly serializable history', async () => {
  await forAll(500, plans, (all) => {
    expect(judge(execute(all))).toEqual({ anomalies: [], holds: 'strict-serializable' });
  });
});

/** True if some serial order that respects `isFirst` explains the reads. */
function hasOrder(
  all: readonly RecordedTransaction[],
  isFirst: (a: RecordedTransaction, b: RecordedTransaction) => boolean,
): boolean {
  const place = (
    left: readonly RecordedTransaction[],
    lists: ReadonlyMap<string, readonly unknown[]>,
  ) =>
    left.every(({ type }) => type === 'info') ||
    left.some((next): boolean => {
      if (left.some((other) => other !== next && isFirst(other, next))) return false;
      const after = new Map(lists);
      for (const { f, key, value } of next.microOperations) {
        const list = after.get(key) ?? [];
        if (f === 'append') after.set(key, [...list, value]);
        else if (next.type === 'ok' && JSON.stringify(value) !== JSON.stringify(list)) return false;
      }
      return place(
        left.filter((each) => each !== next),
        after,
      );
    });
  return place(
    all.filter(({ type }) => type !== 'fail'),
    new Map(),
  );
}

test('the list-append checker finds the same strongest serializability level as a brute-force search', async () => {
  const counts = new Map<string, number>();
  const someChanges = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat()), { maxLength: 3 });
  await forAll(
    3000,
    plans.filter(({ length }) => length <= 6),
    someChanges,
    (plan, changes) => {
      const all = execute(plan);
      // Corrupt some reads plausibly: substitute another read's list, or a prefix of it.
      for (const [which, what, how] of changes) {
        const reads = all.flatMap(({ microOperations }) =>
          microOperations.filter(({ f }) => f === 'r'),
        );
        const read = reads[which % Math.max(1, reads.length)] as { value: unknown } | undefined;
        const other = reads[what % Math.max(1, reads.length)]!;
        if (!read) return;
        const list = other.value as unknown[];
        read.value = how % 3 === 0 ? other.value : list.slice(0, how % (list.length + 1));
      }
      const inTime = (a: RecordedTransaction, b: RecordedTransaction): boolean =>
        a.completeIndex < b.invokeIndex;
      const bySession = (a: RecordedTransaction, b: RecordedTransaction): boolean =>
        a.process === b.process && inTime(a, b);
      const { holds, anomalies } = judge(all);
      const strongest = hasOrder(all, inTime)
        ? 'strict-serializable'
        : hasOrder(all, bySession)
          ? 'strong-session-serializable'
          : hasOrder(all, () => false)
            ? 'serializable'
            : 'less';
      const levels = ['strict-serializable', 'strong-session-serializable', 'serializable'];
      const name = levels.includes(holds ?? '') ? holds : 'less';
      counts.set(strongest, (counts.get(strongest) ?? 0) + 1);
      expect([name, anomalies.length > 0]).toEqual([
        strongest,
        strongest !== 'strict-serializable',
      ]);
    },
  );
  expect(counts.size).toBe(4);
});

/** Parses a transaction such as `append p 1; r q [1,2]`. */
const stepsIn = (text: string): MicroOperation[] =>
  text.split('; ').map((step) => {
    const [f, key, value] = step.split(' ') as ['r' | 'append', string, string];
    return { f, key, value: JSON.parse(value) as unknown };
  });

/**
 * Test histories whose anomalies do not depend on timing. Each row has the anomaly's name, the strongest isolation
 * level that still holds (null for none), and the transactions.
 */
const PLANTED: readonly (readonly [name: string, holds: string | null, told: string[]])[] = [
  ['thin-air', null, ['r p [1]']],
  ['duplicate-elements', null, ['append p 1', 'r p [1,1]']],
  [
    'incompatible-order',
    'read-uncommitted',
    ['append p 1', 'append p 2', 'r p [1,2]', 'r p [2,1]'],
  ],
  ['G1b', 'read-uncommitted', ['append p 1; append p 2', 'r p [1]']],
  ['future-read', 'read-uncommitted', ['r p [1]; append p 1']],
  ['internal', 'read-committed', ['r p []; r p [1]', 'append p 1']],
  ['G0', null, ['append p 1; append q 1', 'append p 2; append q 2', 'r p [1,2]', 'r q [2,1]']],
  ['G1c', 'read-uncommitted', ['append p 1; r q [1]', 'append q 1; r p [1]']],
  ['lost-update', 'read-committed', ['r p []; append p 1', 'r p []; append p 2']],
  ['G-single', 'read-committed', ['append p 1; append q 1', 'r p [1]; r q []']],
  ['G2-item', 'snapshot-isolation', ['r p []; append q 1', 'r q []; append p 1']],
];

/** Maps an injected anomaly to the other anomalies that Elle, Jepsen's checker, reports for the same transactions. */
const ALSO: Readonly<Record<string, readonly string[]>> = {
  G1b: ['G-single'],
  'lost-update': ['G2-item'],
};

test.each(PLANTED)(
  'the list-append checker detects and names the anomaly “%s” when it is injected into a valid history',
  async (name, holds, anomaly) => {
    await forAll(50, plans, (all) => {
      const before = execute(all);
      const from = 1 + Math.max(...before.map(({ invokeIndex }) => invokeIndex + 100));
      const planted = anomaly.map((steps, i): RecordedTransaction => ({
        at: before.length + i,
        process: `planted ${i}`,
        type: 'ok',
        microOperations: stepsIn(steps),
        invokeIndex: from + i,
        completeIndex: from + 100 + i,
      }));
      const found = judge([...before, ...planted]);
      expect([found.anomalies.map((each) => each.name), found.holds]).toEqual([
        [name, ...(ALSO[name] ?? [])],
        holds,
      ]);
      const members = found.anomalies[0]!.operations;
      expect(members.every((at) => at >= before.length)).toBe(true);
    });
  },
);

test('an anomaly that depends on real-time or process order gets the suffix -realtime or -process', () => {
  const write = {
    at: 0,
    type: 'ok',
    microOperations: [{ f: 'append', key: 'p', value: 1 }],
  } as const;
  const read = { at: 1, type: 'ok', microOperations: [{ f: 'r', key: 'p', value: [] }] } as const;
  const named = (a: number | string, b: number | string) => {
    const { anomalies, holds } = judge([
      { ...write, process: a, invokeIndex: 0, completeIndex: 1 },
      { ...read, process: b, invokeIndex: 2, completeIndex: 3 },
    ]);
    return [anomalies.map(({ name }) => name), holds];
  };
  expect(named('asha', 'ravi')).toEqual([['G-single-realtime'], 'strong-session-serializable']);
  expect(named('asha', 'asha')).toEqual([['G-single-process'], 'serializable']);
});
