/** Boards on the map say what those who look there are told: held against all who did. */
import { expect, test } from 'vitest';
import { createSimulation, ENGINE_REVISION } from '../../src/engine/index.ts';
import type { OperationRecord, Run } from '../../src/engine/index.ts';
import { SYSTEMS } from '../../src/engine/systems/deprecated.ts';

const TRAINS = SYSTEMS.find(({ scenario }) => scenario.name === 'trains')!;
const SECOND = 1_000_000;
/** So long an answer may take: a new leader comes, or the line is whole again. */
const PATIENCE = SECOND;
const TURNS = [20, 40].map((at) => at * SECOND);

const runOf = (name: string): Run => ({
  ...TRAINS.runs[name]!,
  seed: 5,
  engineRevision: ENGINE_REVISION,
});
const isLook = ({ op, outcome, invokedAt }: OperationRecord): boolean =>
  op.f === 'read' &&
  outcome !== null &&
  TURNS.every((turn) => invokedAt + PATIENCE < turn || invokedAt >= turn + PATIENCE);

test.each(['cut-cp', 'cut-dark'])('%s', (name) => {
  const run = runOf(name);
  const over = createSimulation(run);
  over.runUntil(60 * SECOND);
  const looks = over.history.filter(isLook);
  const simulation = createSimulation(run);
  const wrong = looks.filter(({ invokedAt, replica, op, outcome, reply }) => {
    simulation.runUntil(invokedAt);
    const told = simulation.looks('boards', op.key)[replica]!;
    if ((told !== null) !== (outcome === 'ok')) return true;
    // On the way to the board a heartbeat may have overtaken the question.
    return Math.abs((told?.age ?? 0) - (reply?.age ?? 0)) > 200_000;
  });
  expect(looks.length).toBeGreaterThan(300);
  expect(wrong.map(({ invokedAt, replica }) => [invokedAt, replica])).toEqual([]);
});
