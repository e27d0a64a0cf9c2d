import { expect, test } from 'vitest';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';
import { simulated } from '../../runs.ts';
import { drawnRun } from './drawn-runs.ts';
import { Recount } from './recount.ts';

const RUNS = sized(60, 5000);

/** The lists that a faulty meter might give: one that omits a loss, and one that invents a loss. */
function* miscounted({ history }, lostWrites) {
  for (const omitted of lostWrites)
    yield [`omits ${omitted.cause}`, lostWrites.filter((write) => write !== omitted)];
  const kept = history.findLast(
    ({ id, op, outcome }) =>
      op.f !== 'read' && outcome === 'ok' && !lostWrites.some(({ version }) => version === id),
  );
  for (const cause of kept ? ['rollback', 'crash'] : []) {
    const invented = { version: kept.id, at: kept.finishedAt, cause };
    yield [`invents ${cause} of ${kept.op.key}`, [...lostWrites, invented]];
  }
}

test('under drawn faults and switches of mode, the lost writes are those that a plain recount finds', async () => {
  const causes = new Set<string>();
  const caught = new Set<string>();
  await forAll(RUNS, drawnRun, (run) => {
    let recount!: Recount;
    const observers = (replicas) => [(recount = new Recount(replicas))];
    const simulation = simulated(run, undefined, { observers, chronicle: false });
    expect(recount.miscountsIn(simulation)).toEqual([]);
    const { lostWrites } = simulation.measures();
    for (const { key, cause } of lostWrites) causes.add(key).add(cause);
    for (const [fault, list] of miscounted(simulation, lostWrites))
      if (!caught.has(fault) && recount.miscountsIn(simulation, list).length > 0) caught.add(fault);
  });
  const common = ['concurrent-lww', 'mode-switch', ...sized([], ['crash', 'skew', 'rollback'])];
  expect([...causes]).toEqual(expect.arrayContaining(['x', 'y', ...common]));
  expect([...caught]).toEqual(
    expect.arrayContaining([
      ...common.map((cause) => `omits ${cause}`),
      ...['x', 'y'].flatMap((key) => [`invents rollback of ${key}`, `invents crash of ${key}`]),
    ]),
  );
}, 3_600_000);
