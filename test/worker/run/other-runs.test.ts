import { expect, it } from 'vitest';
import { SECOND } from '../../engine/runs.ts';
import {
  createSimulation,
  builtInSystem,
  evaluateReading,
  runOfSystem,
} from '../../../src/engine/internal.ts';
import type { Run, Simulation, Reading } from '../../../src/engine/internal.ts';
import { playableRun } from '../../../src/engine/systems/playable-run.ts';
import { OtherRunCache } from '../../../src/worker/run/other-runs.ts';

const monsoon = builtInSystem('monsoon-2023')!;
const whatif = builtInSystem('whatif')!;

function simulated(run: Run, seconds: number): Simulation {
  const simulation = createSimulation(run);
  simulation.runUntil(seconds * SECOND);
  return simulation;
}

/** A run in which the Andheri site is partitioned at 3 s and the mode switches to AP at 5 s. */
const early: Run = {
  ...runOfSystem(monsoon, {}, 1),
  settings: [
    { path: 'timeline.first-cut.at', value: 3 * SECOND },
    { path: 'timeline.second-cut.at', value: 3 * SECOND },
    { path: 'timeline.to-ap.at', value: 5 * SECOND },
    { path: 'timeline.to-ap.off', value: false },
  ],
};
const handsOff = { measure: 'unanswered', service: 'orders', strategy: 'hands-off' } as const;

it('a what-if metric’s cached simulation is reused as time advances, and rebuilt after seeking back', () => {
  const cache = new OtherRunCache();
  const others = [6, 9, 7].map((seconds) => {
    const simulation = simulated(early, seconds);
    const work = cache.catchUp([handsOff], simulation);
    let step = work.next();
    while (!step.done) step = work.next();
    expect(evaluateReading(handsOff, simulation, step.value)).toEqual(
      evaluateReading(handsOff, simulation),
    );
    return step.value(handsOff, simulation);
  });
  expect(others[1]).toBe(others[0]);
  expect(others[2]).not.toBe(others[0]);
});

it('a what-if metric reruns the simulation with another strategy, but keeps the run’s other settings', () => {
  const simulation = simulated(early, 10);
  const value = (reading: Reading) => evaluateReading(reading, simulation).value;
  const settings = [...early.settings.slice(0, 2), { path: 'strategy', value: 'hands-off' }];
  const own = { measure: 'unanswered', service: 'orders' } as const;
  expect(value(handsOff)).toBe(evaluateReading(own, simulated({ ...early, settings }, 10)).value);
  expect(value(handsOff)).toBeGreaterThan(value(own)! + 10);
});

it('a metric can be limited to recent operations (`last`) and multiplied by a constant (`times`)', () => {
  const simulation = simulated(early, 6);
  const recent = simulation.history.filter(
    ({ invokedAt, outcome }) => outcome !== null && invokedAt >= 4 * SECOND,
  );
  expect(recent.length).toBeGreaterThan(30);
  const reading: Reading = { op: 'times', of: [{ measure: 'requests', last: 2 * SECOND }, 20] };
  expect(evaluateReading(reading, simulation).value).toBe(20 * recent.length);
});

it.each(whatif.grid!.columns)(
  'the page plays the same run for a strategy and a variant as a claim measures (variant %s)',
  (variant) => {
    const run = playableRun(
      whatif,
      { scenario: 'whatif', seed: 1 },
      { strategy: 'low-satellites', variant },
    );
    expect(run.scenario).toBe('whatif');
    const [opened, claimed] = [
      run,
      runOfSystem(whatif, { strategy: 'low-satellites', variant }, 1),
    ].map((one) => simulated(one, 0).scenario);
    expect(opened).toEqual(claimed);
  },
);

it.each([whatif, monsoon])(
  'in the system $scenario.name, removing the clients that have no workload does not change the trace hash',
  (system) => {
    const clients = system.scenario.clients.filter(({ workload }) => workload);
    expect(clients.length).toBeLessThan(system.scenario.clients.length);
    const run = runOfSystem(system, {}, 1);
    const { strategies: _, invariants: __, ...rest } = system.scenario;
    const without = { ...run, scenario: { ...rest, clients } };
    expect(simulated(run, 3).traceHash()).toBe(simulated(without, 3).traceHash());
  },
);
