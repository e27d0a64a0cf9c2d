// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isTransactionalModel, judgeLinearizable } from '../../../../src/engine/internal.ts';
import type { RecordedModel } from '../../../../src/engine/internal.ts';
import { isLinearizablePlain } from './plain-search.ts';
import type { PlainModel } from './plain-search.ts';
import { MODELS, recordedFrom } from '../random-histories.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';

const RUNS = sized(500, 5000);
const numbers = fc.array(fc.nat(1_000_000), { minLength: 30, maxLength: 130, size: 'max' });

type Case = readonly [
  name: string,
  model: RecordedModel,
  ask: (take: (below: number) => number, fresh: number) => [string, unknown],
];
const CASES: readonly Case[] = [
  ['a grow-only set', 'set', (take, fresh) => (take(2) ? ['add', fresh] : ['read', null])],
  [
    'an often empty queue',
    'queue',
    (take, fresh) => (take(3) ? ['dequeue', null] : ['enqueue', fresh]),
  ],
  ['a queue with repeats', 'queue', (take) => (take(2) ? ['dequeue', null] : ['enqueue', take(2)])],
];

test.each(CASES)(
  'for %s, the linearizability verdict and first violating event match a brute-force search',
  async (_, model, asks) => {
    const seen = { ok: 0, violated: 0 };
    const shapes = fc.record({ lies: fc.constantFrom(0, 20), losses: fc.nat(3) });
    await forAll(RUNS, numbers, shapes, (ns, shape) => {
      const history = recordedFrom(model as PlainModel, ns, { ...shape, operations: 9, asks });
      const { init, events } = history;
      const bad = events.findIndex(
        (__, at) => !isLinearizablePlain(model as PlainModel, init, events.slice(0, at + 1)),
      );
      const { verdict, firstBad } = judgeLinearizable(history, { explained: false });
      expect([verdict, firstBad]).toEqual(bad < 0 ? ['ok', null] : ['violated', bad]);
      seen[bad < 0 ? 'ok' : 'violated']++;
    });
    expect(Math.min(seen.ok, seen.violated)).toBeGreaterThan(RUNS / 50);
  },
);

test.each(CASES.slice(0, 2))(
  'the linearizability check takes under 100 search steps on a history with 20 clients: %s',
  (_, model, asks) => {
    const ns = Array.from({ length: 20_000 }, (__, i) => Math.imul(i + 1, 0x9e3779b1) >>> 12);
    const shape = { processes: 20, operations: 1000, lies: 0, asks };
    const history = recordedFrom(model as PlainModel, ns, shape);
    expect(history.events.length).toBeGreaterThan(1900);
    const { verdict, steps } = judgeLinearizable(history);
    expect(verdict).toBe('ok');
    expect(steps).toBeLessThan(100);
  },
);

test('with a limit on search steps, the checker gives either the same verdict as without the limit or `unknown`', async () => {
  const seen = { exact: 0, unnamed: 0 };
  const plainModel = fc.constantFrom(...MODELS.filter((model) => !isTransactionalModel(model)));
  await forAll(
    RUNS,
    numbers,
    plainModel,
    fc.integer({ min: 1, max: 60 }),
    (ns, model, maxSteps) => {
      const history = recordedFrom(model, ns, { lies: 30 });
      const whole = judgeLinearizable(history, { explained: false });
      const { verdict, firstBad } = judgeLinearizable(history, { maxSteps, explained: false });
      if (verdict !== 'unknown') expect(verdict).toBe(whole.verdict);
      if (firstBad !== null) expect(firstBad).toBe(whole.firstBad);
      if (verdict === 'violated') seen[firstBad === null ? 'unnamed' : 'exact']++;
    },
  );
  expect(Math.min(seen.exact, seen.unnamed)).toBeGreaterThan(0);
});
