import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { packOperationId } from '../../../src/engine/internal.ts';
import type { OperationRecord, Run } from '../../../src/engine/internal.ts';
import { compareSimulations, differingOperations } from '../../../src/worker/run/differences.ts';
import type { ComparedOutcome } from '../../../src/worker/shared/messages.ts';
import type { HistoryPrefix } from '../../../src/worker/run/differences.ts';
import { RunHost } from '../../../src/worker/run/run-host.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { ISLAND, runOf, simulated } from '../../engine/runs.ts';
import {
  OPENING_INTERVENTIONS,
  runWith,
  checkpointAt,
} from '../../playground/opening/opening-run.ts';

function fateIn({ operations, lostWriteIds }: HistoryPrefix, of: OperationRecord): ComparedOutcome {
  for (const operation of operations) {
    const asked =
      operation.client === of.client &&
      operation.invokedAt === of.invokedAt &&
      operation.op.f === of.op.f &&
      JSON.stringify(operation.op) === JSON.stringify(of.op);
    if (asked)
      return operation.outcome === 'ok' && lostWriteIds.has(operation.id)
        ? 'lost'
        : (operation.outcome ?? 'open');
  }
  return 'absent';
}

function bruteForce(here: HistoryPrefix, there: HistoryPrefix): string[] {
  const all = [...here.operations, ...there.operations].map(
    (one) => `${one.client} ${one.invokedAt} ${fateIn(here, one)} ${fateIn(there, one)}`,
  );
  return [...new Set(all)]
    .filter((line) => {
      const [, , a, b] = line.split(' ');
      return a !== b;
    })
    .toSorted();
}

const linesOf = (operations: ReturnType<typeof differingOperations>): string[] =>
  operations
    .map(({ inCurrentRun: a, inOtherRun: b, outcomes }) => {
      const { client, invokedAt } = (a ?? b)!;
      return `${client} ${invokedAt} ${outcomes.join(' ')}`;
    })
    .toSorted();

/** A random request. The two histories are generated separately, so one id can mean a different request in each. */
const asked = fc.record({
  client: fc.integer({ min: 0, max: 2 }),
  at: fc.integer({ min: 1, max: 6 }),
  reads: fc.boolean(),
  outcome: fc.constantFrom('ok', 'declined', 'failed', 'unknown', null),
  isLost: fc.boolean(),
});

const historyArbitrary = fc
  .uniqueArray(asked, { selector: ({ client, at }) => `${client} ${at}` })
  .map((all): HistoryPrefix => {
    const lostWriteIds = new Set<number>();
    const operations = all
      .toSorted((a, b) => a.at - b.at)
      .map(({ client, at, reads, outcome, isLost }, ordinal): OperationRecord => {
        const id = packOperationId(client, ordinal);
        if (isLost && !reads) lostWriteIds.add(id);
        return {
          id,
          client,
          process: client,
          service: 'main',
          op: reads
            ? { f: 'read', key: 'wallet' }
            : { f: 'update', key: 'wallet', change: { kind: 'pay', amount: at } },
          invokedIndex: ordinal,
          invokedAt: at,
          deadline: at + 10,
          place: 0,
          byHand: true,
          replica: 0,
          outcome,
          finishedIndex: ordinal,
          finishedAt: at + 1,
        };
      });
    return { operations, lostWriteIds };
  });

test('comparing two histories lists exactly the operations whose outcomes differ', async () => {
  await fc.assert(
    fc.property(historyArbitrary, historyArbitrary, (here, there) => {
      expect(linesOf(differingOperations(here, there))).toEqual(bruteForce(here, there));
      expect(linesOf(differingOperations(here, here))).toEqual([]);
    }),
    { numRuns: 1000 },
  );
});

test('the operations whose outcomes differ between two runs match those found by brute force', () => {
  const crowd: Run = runOf({ scenario: 'mumbai-island-cut', mode: 'ap' });
  const healed = (at: number): Run => ({
    ...crowd,
    interventions: [{ kind: 'heal', at, fibres: ISLAND }],
  });
  const late = simulated(healed(12_000_000), 14_000_000);
  const early = simulated(healed(11_800_000), 14_000_000);
  const sides = [late, early].map((simulation): HistoryPrefix => ({
    operations: simulation.history,
    lostWriteIds: new Set(simulation.measures().lostWrites.map(({ version }) => version)),
  }));
  const { operations } = compareSimulations(late, early);
  expect(operations.length).toBeGreaterThan(0);
  expect(linesOf(operations)).toEqual(bruteForce(sides[0]!, sides[1]!));
});

test('forking a run without changing it reproduces the original run, for 50 random fork times', async () => {
  const run = runWith('ap');
  const host = new RunHost(checkpointAt(run, 4_500_000), { ...fullEngine, wallMs: () => 0 });
  host.simulateTowards(4_500_000, Infinity);
  const moments = await fc.sample(
    fc.tuple(fc.integer({ min: 1, max: 4_000_000 }), fc.nat(500_000)),
    {
      numRuns: 50,
      seed: 5,
    },
  );
  for (const [forkedAt, later] of moments) {
    const fork = host.simulationAt(forkedAt);
    host.advance(fork, forkedAt + later);
    const straight = simulated(run, forkedAt + later);
    expect(fork.prefixHash()).toBe(straight.prefixHash());
    expect(compareSimulations(fork, straight).operations).toEqual([]);
  }
  expect(OPENING_INTERVENTIONS.length).toBeGreaterThan(0);
});
