import { array, assert, integer, property } from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runOf, SECOND, simulated } from '../runs.ts';
import { createSimulation } from '../../../src/engine/internal.ts';
import type { Mode, Run, Simulation } from '../../../src/engine/internal.ts';
import { drawsAndRequests } from '../draws.ts';
import { sized } from '../../tiers.ts';

const MODES: readonly Mode[] = ['cp', 'ap', 'tunable'];
const END = 22 * SECOND;

function crowd(mode: Mode, seed: number): Run {
  return runOf({ scenario: 'mumbai-island-cut', mode, seed });
}

function ended(simulation: Simulation, end = END): string {
  simulation.runUntil(end);
  return simulation.traceHash();
}

describe.each(MODES)('determinism of the simulation in mode %s', (mode) => {
  test('two simulations of the same run have the same hash at every second', () => {
    const first = createSimulation(crowd(mode, 3));
    const second = createSimulation(crowd(mode, 3));
    for (let at = SECOND; at <= END; at += SECOND) {
      expect(ended(first, at)).toBe(ended(second, at));
    }
    expect(first.measures()).toEqual(second.measures());
  });

  test('runs with different seeds have different trace hashes', () => {
    expect(ended(createSimulation(crowd(mode, 3)), SECOND)).not.toBe(
      ended(createSimulation(crowd(mode, 4)), SECOND),
    );
  });

  test('a clone without measures simulates the same events, and leaves the metrics of the original alone', () => {
    const original = simulated(crowd(mode, 5), 3 * SECOND);
    const before = original.measures();
    const clone = original.clone({ measured: false });
    const hash = ended(clone);
    expect(() => clone.measures()).toThrow('without measures');
    expect(original.measures()).toEqual(before);
    expect(ended(original)).toBe(hash);
  });

  test('a clone taken at any time ends with the same trace hash, history and metrics as the original', async () => {
    const straight = createSimulation(crowd(mode, 5), { notes: true });
    const forks: Simulation[] = [];
    await assert(
      property(integer({ min: 1, max: 2_000_000 }), (step) => {
        const at = straight.now + step;
        if (at >= END) return;
        straight.runUntil(at);
        forks.push(straight.clone());
      }),
      { numRuns: 10, seed: 5 },
    );
    const hash = ended(straight);
    expect(forks.length).toBeGreaterThan(5);
    // Run the latest clone first, so that state leaking between clones shows in the earlier ones.
    for (const fork of forks.toReversed()) {
      expect(ended(fork)).toBe(hash);
      expect(fork.history).toEqual(straight.history);
      expect(fork.measures()).toEqual(straight.measures());
      expect(fork.notes.length).toBe(straight.notes.length);
    }
  });

  test('the hash does not depend on the step sizes passed to runUntil', async () => {
    const hash = ended(createSimulation(crowd(mode, 6)), 15 * SECOND);
    await assert(
      property(array(integer({ min: 1, max: 400_000 }), { minLength: 40 }), (steps) => {
        const simulation = createSimulation(crowd(mode, 6));
        for (const step of steps) simulation.runUntil(Math.min(simulation.now + step, 15 * SECOND));
        expect(ended(simulation, 15 * SECOND)).toBe(hash);
      }),
      { numRuns: sized(3, 8) },
    );
  });
});

test('every mode gets the same random draws and the same client requests', () => {
  const byMode = MODES.map((mode) => drawsAndRequests(crowd(mode, 9), END));
  const [cp, ap, tunable] = byMode;
  for (const other of [ap!, tunable!]) {
    const shared = [...cp!.drawn].filter(([key]) => other.drawn.has(key));
    expect(shared.length).toBeGreaterThan(1000);
    for (const [key, value] of shared) expect(other.drawn.get(key)).toBe(value);
    expect(other.asked).toEqual(cp!.asked);
  }
});

test('the simulation rejects an intervention that changes nothing, is in the past or names an unknown host', () => {
  const simulation = simulated(crowd('ap', 1), SECOND);
  const refused = simulation.intervene({ kind: 'heal', at: SECOND + 1, fibres: ['harbour'] });
  expect(refused).toEqual({ kind: 'changes-nothing' });
  expect(simulation.intervene({ kind: 'restart', at: SECOND + 1, host: 'bkc' })).toEqual({
    kind: 'changes-nothing',
  });
  expect(simulation.intervene({ kind: 'crash', at: SECOND, host: 'bkc' })).toEqual({
    kind: 'in-the-past',
  });
  expect(simulation.intervene({ kind: 'crash', at: SECOND + 1, host: 'pune' })).toEqual({
    kind: 'unknown-entity',
    what: 'pune',
  });
  expect(simulation.run.interventions).toEqual([]);
  expect(ended(simulation)).toBe(ended(createSimulation(crowd('ap', 1))));
});
