import { expect, test } from 'vitest';
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Mode } from '../../../src/engine/internal.ts';
import { captureFrame } from '../../../src/worker/run/picture.ts';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { ISLAND, pay, runOf, SECOND, simulated } from '../../engine/runs.ts';

/** Returns the stale replicas at `seconds`, and for how long each client's value has been stale. */
function behind(mode: Mode, seconds: number) {
  const run = runOf({
    mode,
    interventions: [
      { kind: 'cut', at: 1.5 * SECOND, fibres: ISLAND },
      pay(3 * SECOND, 'asha', 400),
      pay(4 * SECOND, 'ravi', 300),
      { kind: 'heal', at: 8 * SECOND, fibres: ISLAND },
    ],
  });
  const simulation = simulated(run, seconds * SECOND);
  const { replicas } = captureFrame(simulation);
  const { phones } = summarizeRun(simulation);
  const ages = phones.map(({ client, staleFor: by }) => [
    client,
    by === null ? null : Math.round(by / SECOND),
  ]);
  const places = simulation.scenario.hosts.map(({ id }) => id).filter((_, i) => replicas[i]?.stale);
  return [places, Object.fromEntries(ages)];
}

test('under AP, each side of a partition is marked stale because it lacks the other side’s payment', () => {
  expect(behind('ap', 3.9)).toEqual([['bkc', 'andheri', 'vashi'], { asha: null, ravi: 1 }]);
  const all = ['nariman-point', 'worli', 'bkc', 'andheri', 'vashi'];
  expect(behind('ap', 7)).toEqual([all, { asha: 3, ravi: 3 }]);
  // After the partition heals, last-write-wins discards client Asha's payment. Only her displayed balance stays stale.
  expect(behind('ap', 20)).toEqual([[], { asha: 16, ravi: null }]);
});

test('under CP, only the minority side of a partition is marked stale', () => {
  expect(behind('cp', 7)).toEqual([['nariman-point', 'worli'], { asha: 3, ravi: null }]);
});

test('live replicas are marked stale if they lack an acknowledged payment that only crashed replicas hold', () => {
  const run = runOf({
    mode: 'ap',
    interventions: [
      { kind: 'cut', at: 1.5 * SECOND, fibres: ISLAND },
      pay(3 * SECOND, 'asha', 400),
      { kind: 'crash', at: 3.5 * SECOND, host: 'nariman-point' },
      { kind: 'crash', at: 3.5 * SECOND, host: 'worli' },
    ],
  });
  const simulation = createSimulation(run);
  const misses = (): number =>
    captureFrame(simulation).replicas.filter(({ stale }) => stale).length;
  // Sample the replicas every 10 ms, so that one sample falls between the payment's write and its acknowledgement.
  for (let at = 3 * SECOND; at < 4 * SECOND; at += SECOND / 100) {
    simulation.runUntil(at);
    misses();
  }
  expect(misses()).toBe(3);
});

test('after a repair, a side counts all of its lost writes, and gives three as examples', () => {
  const run = runOf({
    mode: 'ap',
    interventions: [
      { kind: 'cut', at: 1.5 * SECOND, fibres: ISLAND },
      ...[2, 3, 4, 5].map((second) => pay(second * SECOND, 'asha', 10)),
      pay(6 * SECOND, 'ravi', 300),
      { kind: 'heal', at: 8 * SECOND, fibres: ISLAND },
    ],
  });
  const { sides } = summarizeRun(simulated(run, 20 * SECOND)).recentRepair!;
  const lost = sides.filter(({ lostWriteCount }) => lostWriteCount > 0);
  expect(lost).toMatchObject([{ lostWriteCount: 4, exampleWrites: { length: 3 } }]);
});
