import { expect, onTestFinished, test, vi } from 'vitest';
import { evaluateReading, evaluateReadings } from '../../../src/engine/reading/evaluate.ts';
import type { Readings } from '../../../src/engine/reading/types.ts';
import { runOfSystem } from '../../../src/engine/systems/runs.ts';
import { TRAINS_SYSTEM } from '../../../src/course/content/systems/trains/index.ts';
import { SECOND, simulated } from '../runs.ts';

test('metrics that need the run repeated in the same other mode share one extra simulation', () => {
  const readings: Readings = {
    ok: { measure: 'ok', mode: 'ap', unit: 'count' },
    violations: { measure: 'violations', mode: 'ap', unit: 'count' },
    median: { measure: 'latency', percentile: 50, mode: 'ap', unit: 'ms' },
    waiting: { measure: 'latency', percentile: 50, strategy: 'wait', unit: 'ms' },
  };
  const simulation = simulated(runOfSystem(TRAINS_SYSTEM, {}, 1), 3 * SECOND);
  const separately = Object.values(readings).map((one) => evaluateReading(one, simulation).value);
  const runUntil = vi.spyOn(Object.getPrototypeOf(simulation), 'runUntil');
  onTestFinished(() => runUntil.mockRestore());
  expect(Object.values(evaluateReadings(readings, simulation))).toEqual(separately);
  expect(runUntil).toHaveBeenCalledTimes(2);
});
