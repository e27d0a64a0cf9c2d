import { expect, test, vi } from 'vitest';
import { builtIn, createSimulation } from '../../../src/library.ts';
import type { Run } from '../../../src/library.ts';
import { advanceSimulation } from '../../../src/engine/simulation/advance.ts';
import type { RunQueryResult, StepTarget } from '../../../src/worker/shared/messages.ts';
import { captureFrame } from '../../../src/worker/run/picture.ts';
import { RunHost, SIMULATION_STEP } from '../../../src/worker/run/run-host.ts';
import { EventTimeReader, eventTimesOf } from '../../../src/worker/run/steps.ts';
import { QueryRunner } from '../../../src/worker/run/queries.ts';
import { fullEngine } from '../../../src/worker/run/full-engine.ts';
import { pay, simulated } from '../../engine/runs.ts';
import {
  OPENING_INTERVENTIONS,
  runWith,
  checkpointAt,
} from '../../playground/opening/opening-run.ts';

const sorted = (times: readonly number[]): readonly number[] => times.toSorted((a, b) => a - b);

test('reading a run’s event times incrementally gives the same result as reading them at once', () => {
  const simulation = createSimulation(runWith('ap', OPENING_INTERVENTIONS));
  const reader = new EventTimeReader();
  const pieces: ReturnType<typeof eventTimesOf>[] = [];
  while (simulation.now < 6_000_000) {
    simulation.runUntil(simulation.now + 130_000);
    pieces.push(reader.read(simulation));
  }
  const whole = eventTimesOf(simulation);
  for (const kind of ['event', 'decision', 'fault', 'contradiction'] as const) {
    expect(whole[kind].length).toBeGreaterThan(0);
    expect(sorted(pieces.flatMap((piece) => piece[kind]))).toEqual(sorted(whole[kind]));
  }
});

test('stepping by `decision` stops at every leader change, and stepping by `event` stops at every protocol event', () => {
  const simulation = createSimulation(runWith('cp', OPENING_INTERVENTIONS), { notes: true });
  simulation.runUntil(6_000_000);
  const { notes } = simulation;
  const led = notes.filter(({ note }) => note.kind === 'became-leader').map(({ time }) => time);
  expect(led.length).toBeGreaterThan(0);
  const { decision, event } = eventTimesOf(simulation);
  expect(decision).toEqual(expect.arrayContaining(led));
  expect(event).toEqual(expect.arrayContaining(notes.map(({ time }) => time)));
});

interface Search {
  readonly found: RunQueryResult | undefined;
  /** The simulated time that the search covered: `total` overall, and `longest` in a single batch of work. */
  readonly total: number;
  readonly longest: number;
}

/** Searches for the next event of kind `by` after `from`. The run has already been played up to `from + back`. */
function searched(run: Run, from: number, stride: StepTarget = 'fault', back = 0): Search {
  let wall = 0;
  const ports = { ...fullEngine, wallMs: () => wall++ };
  const host = new RunHost({ ...checkpointAt(run, from), playedUntil: from + back }, ports);
  while (host.simulateAhead(8)) if (wall > 1e6) throw new Error('never ahead');
  const answers: RunQueryResult[] = [];
  const scholar = new QueryRunner(host, ports, (answer) => answers.push(answer));
  let simulated = 0;
  let longest = 0;
  let total = 0;
  vi.spyOn(host, 'advance').mockImplementation((simulation, target) => {
    simulated += target - simulation.now;
    if (total + simulated > 300_000_000) throw new Error('never ends');
    advanceSimulation(simulation, run.interventions, target);
  });
  scholar.begin({ kind: 'step', requestId: 1, stride, direction: 1, from });
  for (let more = true; more;) {
    simulated = 0;
    more = scholar.work(8);
    longest = Math.max(longest, simulated);
    total += simulated;
  }
  return { found: answers[0], total, longest };
}

test('the search for the next event finds a distant event without blocking the worker for long', () => {
  const at = 21_234_567;
  const run = runWith('ap', [{ kind: 'crash', at, host: 'bkc' }]);
  const { found, longest } = searched(run, 1_000_000);
  const straight = simulated(run, at);
  const lines = straight.chronicle.filter(({ last }) => last === at);
  expect(lines.map(({ event }) => event.kind)).toContain('crashed');
  expect(found).toEqual({
    kind: 'step',
    requestId: 1,
    stride: 'fault',
    direction: 1,
    at,
    lines,
    fallbackTime: null,
  });
  expect(longest).toBeLessThanOrEqual(10 * SIMULATION_STEP);
});

test('a search for the next event that finds nothing simulates no stretch of time twice', () => {
  const run = runWith('ap', [pay(40_000_000, 'ravi', 300)]);
  const { found, total } = searched(run, 1_000_000);
  expect(found).toMatchObject({ kind: 'step', at: null, fallbackTime: null });
  expect(total).toBeLessThanOrEqual(60_000_000);
});

test('the search for the next event stops at its time limit, even if an event follows just after it', () => {
  const scenario = { ...builtIn('mumbai')!, timeline: [pay(61_000_000, 'asha', 300)] };
  const settings = [{ path: 'services.main.write', value: 5 }];
  const run = { ...runWith('tunable', []), scenario, settings };
  const straight = createSimulation(run);
  const heard = () => captureFrame(straight).replicas.filter(({ value }) => value === 300).length;
  straight.runUntil(61_000_000);
  while (heard() < 2) straight.runUntil(straight.now + 100);
  const fallbackTime = straight.now;
  // Precondition: an event occurs just after the time limit `fallbackTime`. A search that overran the limit would find it.
  const back = 500;
  straight.runUntil(fallbackTime - back + SIMULATION_STEP);
  expect(heard()).toBeGreaterThan(2);
  const { found } = searched(run, fallbackTime - 60_000_000 - back, 'narrated', back);
  expect(found).toMatchObject({ kind: 'step', at: null, fallbackTime });
});
