import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { modelReportOf, modelReportOfRecorded } from '../../../src/engine/checker/model-report.ts';
import {
  AVAILABILITY_UNDER_PARTITION,
  CONSISTENCY_MODELS,
  IMPLIED_MODELS,
} from '../../../src/engine/checker/lattice.ts';
import { isConsistent } from './consistent-verdicts.ts';
import type { ConsistencyModel } from '../../../src/engine/checker/lattice.ts';
import type { Verdict } from '../../../src/engine/checker/verdict.ts';
import { WEAK_MODELS, WeakModelChecker } from '../../../src/engine/checker/weak/models.ts';
import { transactionsOfRecords } from '../../../src/engine/checker/weak/of-records.ts';
import { litmus } from './litmus.ts';
import { storeHistory } from './weak/histories.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const RUNS = sized(1500, 30_000);
const numbers = fc.array(fc.nat(10_000), { minLength: 40, maxLength: 160, size: 'max' });

describe('the hierarchy of consistency models', () => {
  test('each model’s availability under a partition matches Bailis et al., “Highly Available Transactions”', () => {
    const under = (availability: string) =>
      CONSISTENCY_MODELS.filter((model) => AVAILABILITY_UNDER_PARTITION[model] === availability);
    expect(under('unavailable')).toEqual(['linearizable', 'sequential', 'bounded-staleness']);
    expect(under('sticky')).toEqual([
      'causal',
      'causal-convergence',
      'pram',
      'weak-causal',
      'read-atomic',
      'read-your-writes',
    ]);
  });

  test('a read that misses its own session’s write violates read atomic, because that model includes session order', () => {
    // A writes x = 1, then reads 0. With one operation per transaction, only session order makes this a violation.
    const { rungs } = modelReportOfRecorded(litmus('A w x 1\n A r x 0'))!;
    expect(rungs['read-committed'].verdict).toBe('ok');
    expect(rungs['read-atomic'].verdict).toBe('violated');
    expect(rungs['read-your-writes'].verdict).toBe('violated');
  });

  test('each model is listed after the models stronger than it, and is at least as available as they are under a partition', () => {
    const ranks = { unavailable: 0, sticky: 1, total: 2 };
    for (const model of CONSISTENCY_MODELS) {
      for (const weaker of IMPLIED_MODELS[model]) {
        expect(ranks[AVAILABILITY_UNDER_PARTITION[weaker]]).toBeGreaterThanOrEqual(
          ranks[AVAILABILITY_UNDER_PARTITION[model]],
        );
        expect(CONSISTENCY_MODELS.indexOf(weaker)).toBeGreaterThan(
          CONSISTENCY_MODELS.indexOf(model),
        );
      }
    }
  });
});

test('on random histories, satisfying a consistency model implies satisfying all weaker ones', async () => {
  const apart = new Set<string>();
  await forAll(RUNS, numbers, fc.nat(2), (drawn, lies) => {
    const records = storeHistory(drawn, { lies: lies * 5 });
    const { rungs } = modelReportOf(records, { bounds: { k: 0, t: 0 } });
    const verdicts = Object.fromEntries(
      CONSISTENCY_MODELS.map((model) => [model, rungs[model].verdict]),
    ) as Record<ConsistencyModel, Verdict>;
    expect(isConsistent(verdicts)).toBe(true);
    for (const { verdict, proof } of Object.values(rungs)) {
      expect([verdict, proof !== null]).toEqual([verdict, verdict === 'violated']);
    }
    // The report infers weaker models' verdicts from stronger ones, so check each model directly too.
    const models = new WeakModelChecker(transactionsOfRecords(records));
    for (const model of WEAK_MODELS) {
      expect([model, models.judge(model).verdict]).toEqual([model, verdicts[model]]);
    }
    for (const model of CONSISTENCY_MODELS) {
      for (const weaker of IMPLIED_MODELS[model]) {
        if (verdicts[model] === 'violated' && verdicts[weaker] === 'ok') {
          apart.add(`${model} > ${weaker}`);
        }
      }
    }
  });
  // Guard against a vacuous test: for over ten pairs of models, some history must violate only the stronger one.
  expect(apart.size).toBeGreaterThan(10);
});
