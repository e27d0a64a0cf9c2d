import { expect, test } from 'vitest';
import {
  DEFAULT_DECISION,
  planGrid,
  type DecisionFile,
  type OpenTaskWorker,
} from '../../../src/engine/internal.ts';
import { resolveDecision } from '../../../src/formats/scenario/decision-file.ts';
import { createGridRuns } from '../../../src/features/decide/state/decision-runs.ts';
import type { TaskRequest } from '../../../src/engine/internal.ts';
import { createTaskRunner } from '../../../src/worker/tasks/client.ts';

const SITE = {
  readMs: [1],
  writeMs: [2],
  outageMs: 0,
  requestsDuringFailure: 2,
  messagesPerRequest: [],
  staleReads: 0,
  lostWrites: 0,
  doubledWrites: 0,
  timedOutWrites: 0,
};
const FIGURES = { sites: [SITE, SITE, SITE], messages: 1, lostMerges: 0, recovery: null };

/** Creates the store for the Decide panel's simulations, with two fake workers that reply only when told to. */
function harness() {
  const workers: {
    question?: TaskRequest;
    isClosed: boolean;
    answer: () => void;
    die: () => void;
  }[] = [];
  let runs = 0;
  const open: OpenTaskWorker = (hear, die) => {
    const worker: (typeof workers)[number] = {
      isClosed: false,
      die,
      answer: () => {
        const { interventionsByColumn } = worker.question!.input as {
          interventionsByColumn: unknown[];
        };
        runs += interventionsByColumn.length;
        interventionsByColumn.forEach(() => hear({ kind: 'result', result: FIGURES }));
        hear({ kind: 'finished' });
      },
    };
    workers.push(worker);
    return {
      send: (question) => (worker.question = question),
      close: () => (worker.isClosed = true),
    };
  };
  const grid = createGridRuns(createTaskRunner({ openWorker: open, maxWorkers: 2 }));
  const busy = () => workers.filter(({ isClosed }) => !isClosed);
  const measure = (change: Partial<DecisionFile> = {}) => {
    const resolved = resolveDecision({ ...DEFAULT_DECISION, ...change });
    if (resolved.ok) grid.measure(planGrid(resolved.value.decision));
  };
  /** Makes the workers finish all pending tasks, and returns the number of runs that they simulated. */
  const finish = async (): Promise<number> => {
    const before = runs;
    while (busy().length > 0) busy().at(-1)!.answer();
    await Promise.resolve();
    return runs - before;
  };
  return { grid, workers, busy, measure, finish, state: grid.store.getState };
}

test('the table comparing consistency levels re-simulates only the cells affected by a changed input', async () => {
  const { measure, finish, state } = harness();
  measure();
  expect(await finish()).toBe(4 * 12 * 20);
  expect(state()).toMatchObject({ status: 'done', runsPerCell: 20, doneCount: 960 });
  measure({ prices: { ...DEFAULT_DECISION.prices, margin: 9 } });
  expect([state().status, await finish()]).toEqual(['done', 0]);
  measure({ levels: [...DEFAULT_DECISION.levels, 'ALL'] });
  expect(await finish()).toBe(12 * 20);
  measure({ deadline: 500_000 });
  expect(state()).toMatchObject({ status: 'running', runsPerCell: 0, doneCount: 0 });
});

test('the comparison of consistency levels can be stopped, and later resumes where it left off', async () => {
  const { grid, workers, busy, measure, finish, state } = harness();
  measure();
  for (let i = 0; i < 4; i++) for (const worker of busy()) worker.answer();
  grid.stop();
  expect(busy()).toEqual([]);
  workers[0]!.answer();
  expect(state()).toMatchObject({ status: 'stopped', runsPerCell: 2, doneCount: 96 });
  measure();
  expect(await finish()).toBe(960 - 96);
});

test('the grid that compares consistency levels gets the status `failed` if one of its workers dies', async () => {
  const { workers, busy, measure, finish, state } = harness();
  measure();
  workers[1]!.die();
  expect(busy()).toEqual([]);
  await finish();
  expect(state().status).toBe('failed');
});
