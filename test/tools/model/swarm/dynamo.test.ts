/** Checks Dynamo's convergence and session guarantees under random cuts, loss and crashes. */
import { expect, test, vi } from 'vitest';
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import { compareStamps } from '../../../../src/engine/causality/stamp.ts';
import type { Stamp } from '../../../../src/engine/causality/stamp.ts';
import type { DynamoJournalRecord } from '../../../../src/engine/protocol/dynamo/types.ts';
import type { Simulation } from '../../../../src/engine/simulation/simulation.ts';
import { unconverged, runRandomDynamo } from './dynamo-random-run.ts';
import type { Knobs } from './dynamo-random-run.ts';
import { sized } from '../../../tiers.ts';

const SEEDS = sized(15, 300);

vi.setConfig({ testTimeout: 600_000 });

const NONE = { differing: [], hints: 0 };

test.each<{ means: string; knobs: Knobs }>([
  { means: 'hinted handoff and anti-entropy', knobs: { dynamo: {}, crashes: true } },
  {
    means: 'anti-entropy alone',
    // Run anti-entropy often, so that replicas converge before the run ends. Each round covers only one peer, and its
    // messages may be lost.
    knobs: { dynamo: { hintedHandoff: false, antiEntropyInterval: 250_000 }, crashes: true },
  },
  // No crashes here: a crashed coordinator forgets which writes need hints, so replicas would not converge.
  { means: 'hinted handoff only', knobs: { dynamo: { antiEntropyInterval: 0 }, crashes: false } },
])(`Dynamo converges using $means in ${SEEDS} random runs with faults`, ({ knobs }) => {
  const seen = { ok: 0, failed: 0, unknown: 0, lost: 0 };
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const simulation = runRandomDynamo(seed, knobs);
    expect({ seed, owed: unconverged(simulation) }).toEqual({ seed, owed: NONE });
    const { operations, lostWrites } = simulation.measures();
    seen.ok += operations.ok;
    seen.failed += operations.failed;
    seen.unknown += operations.unknown;
    seen.lost += lostWrites.length;
  }
  // Guard against vacuous runs: require successes, failures and lost writes.
  expect(seen.ok).toBeGreaterThan(SEEDS * 50);
  expect(seen.failed).toBeGreaterThan(SEEDS);
  expect(seen.unknown).toBeGreaterThan(SEEDS);
  expect(seen.lost).toBeGreaterThan(SEEDS);
});

function stampsOf(simulation: Simulation): Map<number, Stamp> {
  const stamps = new Map<number, Stamp>();
  for (const { journal } of simulation.replicas) {
    for (const record of journal as readonly DynamoJournalRecord[]) {
      if (record.kind === 'applied') stamps.set(record.version.value.id, record.version.stamp);
    }
  }
  return stamps;
}

function metBy(record: OperationRecord): number | undefined {
  if (record.outcome !== 'ok') return record.seen?.id;
  return record.op.f === 'read' ? record.seen?.id : record.id;
}

test('if no replica crashes, clients that stay with one replica get read-your-writes and monotonic reads at R = W = 1', () => {
  let reads = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const simulation = runRandomDynamo(seed, { dynamo: { n: 5 }, crashes: false, level: 'ONE' });
    const stamps = stampsOf(simulation);
    const newest = new Map<string, Stamp>();
    for (const record of simulation.history) {
      const met = stamps.get(metBy(record) ?? 0);
      if (met === undefined) continue;
      const session = `${record.client} ${record.op.key}`;
      const before = newest.get(session);
      if (before && record.seen) {
        reads += 1;
        const seen = stamps.get(record.seen.id) ?? ([0, 0] as const);
        const backwards = compareStamps(seen, before) < 0;
        expect({ seed, operation: record.id, backwards }).toMatchObject({ backwards: false });
      }
      newest.set(session, met);
    }
  }
  expect(reads).toBeGreaterThan(SEEDS * 50);
});
