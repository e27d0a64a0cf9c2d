/** Checks that the fixed example runs and histories violate exactly their listed consistency models. */
import { expect, test } from 'vitest';
import { toOperationRecords } from '../../../src/engine/checker/imported.ts';
import {
  CONSISTENCY_MODELS,
  IMPLIED_MODELS,
  createSimulation,
  modelReportOf,
  modelReportOfRecorded,
} from '../../../src/engine/internal.ts';
import type { ConsistencyModel, ModelReport } from '../../../src/engine/internal.ts';
import { modelReportOfRun } from '../../../src/library.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { litmus } from './litmus.ts';
import { PINNED_HISTORIES, PINNED_RUNS } from './ladder.ts';

const brokenIn = ({ rungs }: ModelReport): ConsistencyModel[] =>
  CONSISTENCY_MODELS.filter((model) => rungs[model].verdict === 'violated');
const ordered = (models: readonly ConsistencyModel[]): ConsistencyModel[] =>
  CONSISTENCY_MODELS.filter((model) => models.includes(model));

test.each(PINNED_RUNS)(
  'a saved run violates exactly the consistency models that are listed with it: $what',
  ({ run, broken }) => {
    const simulation = createSimulation(run);
    simulation.runUntil(simulation.scenario.duration);
    const { rungs } = modelReportOfRun(simulation);
    expect(brokenIn({ rungs } as ModelReport)).toEqual(ordered(broken));
    expect(Object.values(rungs).filter(({ verdict }) => verdict === 'unknown')).toEqual([]);
    const playhead = simulation.now;
    const prefixHash = simulation.prefixHash();
    const link = encodeLink({
      run,
      playhead,
      prefixHash,
      firstContradiction: null,
      language: null,
    });
    expect(link.ok && decodeLink(link.value)).toMatchObject({ ok: true, value: { run } });
  },
);

test.each(PINNED_HISTORIES)(
  'the checker finds exactly the consistency violations that are recorded with a saved history: $what',
  ({ history, broken }) => {
    const ladder = modelReportOfRecorded(history)!;
    expect(brokenIn(ladder)).toEqual(ordered(broken));
    for (const model of broken) {
      const { kind, cycle } = ladder.rungs[model].proof!;
      expect(kind === 'thin-air' || cycle.length > 0).toBe(true);
    }
  },
);

test('diverged replicas violate eventual consistency only once they have had time to converge', () => {
  const { records } = toOperationRecords(litmus('A w x 1'))!;
  const convergence = { due: false, converged: false, forgotten: [] };
  const early = modelReportOf(records, { convergence });
  expect(early.rungs.eventual).toMatchObject({ verdict: 'unknown', why: 'unsettled' });
  const over = modelReportOf(records, { convergence: { ...convergence, due: true } });
  expect(over.rungs.eventual).toMatchObject({ verdict: 'violated', basis: 'state' });
});

test('for each consistency model, some example history violates it but satisfies the next weaker model', () => {
  const all = [...PINNED_RUNS, ...PINNED_HISTORIES].map(({ broken }) => broken);
  for (const stronger of CONSISTENCY_MODELS) {
    const breaking = all.filter((broken) => broken.includes(stronger));
    expect([stronger, breaking.length > 0, breaking.length < all.length]).toEqual([
      stronger,
      true,
      true,
    ]);
    for (const weaker of IMPLIED_MODELS[stronger]) {
      const shown = breaking.some((broken) => !broken.includes(weaker));
      expect([stronger, weaker, shown]).toEqual([stronger, weaker, true]);
    }
  }
});
