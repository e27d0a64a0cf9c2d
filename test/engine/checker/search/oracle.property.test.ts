/** Compares the offline checker's verdicts and witnesses with brute force on short random histories. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { operationsUntil, splitByObject } from '../../../../src/engine/checker/search/objects.ts';
import { findSourceWrites } from '../../../../src/engine/checker/search/sources.ts';
import { HistorySubset } from '../../../../src/engine/checker/search/witness.ts';
import {
  isTransactionalModel,
  judgeIsolation,
  judgeLinearizable,
  recordedOperationsOf,
} from '../../../../src/engine/internal.ts';
import type {
  RecordedEvent,
  RecordedHistory,
  RecordedOperation,
} from '../../../../src/engine/internal.ts';
import { isLinearizablePlain } from './plain-search.ts';
import type { PlainModel } from './plain-search.ts';
import { MODELS, recordedFrom } from '../random-histories.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

/** Number of random histories per model. */
const RUNS = sized(50, 500);
const numbers = fc.array(fc.nat(1_000_000), { minLength: 30, maxLength: 130, size: 'max' });
const shapes = fc.record({
  processes: fc.integer({ min: 2, max: 5 }),
  lies: fc.constantFrom(0, 10, 25),
  losses: fc.integer({ min: 0, max: 3 }),
});

/** Generator input kept as a regression case. Finding this history's first violation takes several inference steps. */
const DATED_LATE: [number[], { processes: number; lies: number; losses: number }] = [
  [
    164889, 0, 0, 0, 307068, 999943, 0, 56259, 0, 0, 19, 861671, 10, 13, 7, 0, 0, 13, 0, 0, 0, 0, 0,
    0, 915741, 142532, 0, 999934, 3, 0, 0, 0, 0, 0, 653191, 10, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
    467677, 598597,
  ],
  { processes: 5, lies: 10, losses: 0 },
];

let histories = 0;
let violated = 0;

const isExplained = ({ model, init, events }: RecordedHistory): boolean =>
  isLinearizablePlain(model as PlainModel, init, events);

const judge = (history: RecordedHistory) =>
  isTransactionalModel(history.model)
    ? judgeIsolation(history, { explained: false })
    : judgeLinearizable(history, { explained: false });

test.each(MODELS)(
  'for the %s model, the checker agrees with the brute-force oracle on every prefix of a history',
  async (model) => {
    await fc.assert(
      fc.property(numbers, shapes, (ns, shape) => {
        // Use fewer operations for queues, whose many possible orders slow down the brute-force checker.
        const operations = model === 'queue' ? 9 : 12;
        const history = recordedFrom(model, ns, { ...shape, operations });
        const { events } = history;
        let firstBad: number | null = null;
        for (let end = 1; end <= events.length; end++) {
          const prefix = { ...history, events: events.slice(0, end) };
          const holds = isExplained(prefix);
          if (!holds) firstBad ??= end - 1;
          const judged = judge(prefix);
          expect([end, judged.verdict, judged.firstBad]).toEqual([
            end,
            holds ? 'ok' : 'violated',
            firstBad,
          ]);
        }
        histories++;
        if (firstBad !== null) violated++;
      }),
      { numRuns: RUNS, examples: [DATED_LATE] },
    );
  },
);

test('the random histories that were compared with the brute-force oracle include both valid and violating ones', () => {
  expect(violated).toBeGreaterThan(histories / 20);
  expect(violated).toBeLessThan(histories / 2);
});

/**
 * Builds a history that contains only `operations`. A mutex history is converted to a compare-and-set register, because
 * `operations` may include unconditional writes, which the mutex model does not support.
 */
function alone(
  { model, init }: RecordedHistory,
  operations: readonly RecordedOperation[],
): RecordedHistory {
  const events: RecordedEvent[] = [];
  for (const { index: process, f, asked, answered, type, call, end } of operations) {
    const swap = { acquire: ['free', 'held'], release: ['held', 'free'] }[f];
    const act = { process, f: swap ? 'cas' : f, key: null };
    events[call] = { ...act, type: 'invoke', value: swap ?? asked };
    if (end !== Infinity) events[end] = { ...act, type, value: swap ?? answered };
  }
  const ordered = events.filter(() => true);
  if (model !== 'mutex') return { id: 'part', model, init, events: ordered };
  return { id: 'part', model: 'cas-register', init: 'free', events: ordered };
}

test.each(MODELS.filter((model) => !isTransactionalModel(model)))(
  'a counterexample for the %s model is a minimal non-linearizable history',
  async (model) => {
    let proofs = 0;
    await forAll(4 * RUNS, numbers, shapes, (ns, shape) => {
      const history = recordedFrom(model, ns, { ...shape, lies: 30 });
      const { firstBad, witness } = judgeLinearizable(history);
      if (firstBad === null) return;
      proofs++;
      const known = operationsUntil(splitByObject(history)[0]!, firstBad);
      const part = new HistorySubset(
        model,
        known,
        findSourceWrites(model, known)!,
        witness!.operations,
      );
      expect(isExplained(alone(history, part.operations))).toBe(false);
      for (const member of witness!.operations) {
        // Check minimality: the counterexample becomes linearizable once any one operation is removed, along with the
        // operations that may have read its value.
        const rest = part.without([member]);
        expect(rest.operationIndexes).not.toContain(member);
        expect(isExplained(alone(history, rest.operations))).toBe(true);
      }
      expect(witness!.operations).toContain(witness!.blame);
    });
    expect(proofs).toBeGreaterThan(RUNS / 10);
  },
);

test('a register counterexample is minimal: removing a read, or a write along with its reads, makes it linearizable', async () => {
  await forAll(10 * RUNS, numbers, shapes, (ns, shape) => {
    const history = recordedFrom('register', ns, { ...shape, lies: 30 });
    const { firstBad, witness } = judgeLinearizable(history);
    if (firstBad === null) return;
    const known = operationsUntil(recordedOperationsOf(history.events), firstBad);
    const members = known.filter(({ index }) => witness!.operations.includes(index));
    expect(isExplained(alone(history, members))).toBe(false);
    for (const gone of members) {
      const rest = members.filter(
        (member) =>
          member !== gone &&
          !(gone.f === 'write' && member.answered === gone.asked && member.f === 'read'),
      );
      expect(isExplained(alone(history, rest))).toBe(true);
    }
  });
});

const made = ({ f, asked }: RecordedOperation): unknown =>
  f === 'cas' ? (asked as unknown[])[1] : asked;

test('a counterexample’s cycle has only true ordering edges, and each suggested replacement reply fixes the violation', async () => {
  let cycles = 0;
  const anyModel = fc.constantFrom('register', 'update-register', 'kv-append');
  await forAll(10 * RUNS, numbers, shapes, anyModel, (ns, shape, model) => {
    const history = recordedFrom(model, ns, { ...shape, lies: 30 });
    const { firstBad, witness } = judgeLinearizable(history);
    if (firstBad === null) return;
    const { edges, blame, fine } = witness!;
    const operations = recordedOperationsOf(history.events);
    if (edges.length > 0) cycles++;
    edges.forEach(({ from, to, why }, at) => {
      expect(edges[(at + 1) % edges.length]!.from).toBe(to);
      const a = operations[from]!;
      const b = operations[to]!;
      if (why === 'real-time') expect(a.end).toBeLessThan(b.call);
      if (why === 'reads-from') {
        if (model === 'kv-append') expect(b.answered).toContain(a.asked);
        else expect(b.answered).toBe(made(a));
      }
      if (why === 'update')
        expect((b.f === 'cas' ? b.asked : b.answered) as unknown[]).toContain(made(a));
    });
    const { end } = operations[blame]!;
    for (const value of fine) {
      const events = history.events.slice(0, firstBad + 1);
      events[end] = { ...events[end]!, value };
      expect(isExplained({ ...history, events })).toBe(true);
    }
  });
  expect(cycles).toBeGreaterThan(RUNS / 2);
});
