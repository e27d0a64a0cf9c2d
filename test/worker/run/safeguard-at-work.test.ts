import { expect, test } from 'vitest';
import { summarizeRun } from '../../../src/worker/run/summary.ts';
import { onLayout } from '../../engine/layouts.ts';
import { SECOND, simulated } from '../../engine/runs.ts';

test.each([2, -60, 60])(
  'a raised timestamp stays reported while a clock is %i s off',
  (seconds) => {
    const skew = { kind: 'skew', at: 4 * SECOND, host: 'bkc', offset: seconds * SECOND } as const;
    const run = onLayout(null, { mode: 'tunable', interventions: [skew] });
    const simulation = simulated(run, skew.at);
    expect(summarizeRun(simulation).safeguard).toBeUndefined();
    for (let second = 20; second < 30; second++) {
      simulation.runUntil(second * SECOND);
      expect(summarizeRun(simulation).safeguard?.id).toBe('raisedTimestamps');
    }
  },
);
