import { expect, test } from 'vitest';
import { SECOND, simulated } from '../../engine/runs.ts';
import { createSimulation } from '../../../src/library.ts';
import type { OperationRecord, Run } from '../../../src/library.ts';
import { partitionedTrains } from '../../engine/systems/trains-run.ts';

/**
 * A read is ignored if it is sent within this time of the partition's start or end, because the network may change
 * while the read is in flight.
 */
const PATIENCE = SECOND;
const TURNS = [20, 40].map((at) => at * SECOND);

const runOf = (strategy: string): Run => partitionedTrains(strategy, 5);
const isLook = ({ op, outcome, invokedAt }: OperationRecord): boolean =>
  op.f === 'read' &&
  outcome !== null &&
  TURNS.every((turn) => invokedAt + PATIENCE < turn || invokedAt >= turn + PATIENCE);

test.each(['wait', 'say-how-old'])(
  'in the trains system, the predicted success and staleness of each read match the actual read (run %s)',
  (name) => {
    const run = runOf(name);
    const over = simulated(run, 60 * SECOND);
    const looks = over.history.filter(isLook);
    const simulation = createSimulation(run);
    const wrong = looks.filter(({ invokedAt, replica, op, outcome, reply }) => {
      simulation.runUntil(invokedAt);
      const predicted = simulation.readStatuses('boards', op.key)[replica]!;
      if ((predicted !== null) !== (outcome === 'ok')) return true;
      // Allow 200 ms between predicted and actual staleness, since a heartbeat can arrive during the read.
      return Math.abs((predicted?.age ?? 0) - (reply?.age ?? 0)) > 200_000;
    });
    expect(looks.length).toBeGreaterThan(300);
    expect(wrong.map(({ invokedAt, replica }) => [invokedAt, replica])).toEqual([]);
  },
);
