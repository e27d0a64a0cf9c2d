/** Tests overload: clients surge from 10 to 200 for 10 s, so the busiest host gets twice the requests it can serve. */
import { describe, expect, test } from 'vitest';
import { runOf, SECOND, simulated } from '../runs.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import type { Flight, CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import { createSimulation } from '../../../src/engine/run/create.ts';
import type { SimulationOptions } from '../../../src/engine/simulation/options.ts';
import { builtIn } from '../../../src/engine/run/built-in.ts';
import type { Mode, Run, Scenario } from '../../../src/engine/scenario/types.ts';

const BOUND = 32;
const SURGE = { from: 10 * SECOND, to: 20 * SECOND };
const steady = builtIn('mumbai-island-cut')!;

const surge: Scenario = {
  ...steady,
  name: 'surge',
  timeline: [],
  crowd: { ...steady.crowd!, size: 190, start: SURGE.from, end: SURGE.to },
};

function run(mode: Mode, serviceMicros: number, scenario = surge): Run {
  return runOf({
    scenario,
    mode,
    settings: [{ path: 'services.main.serviceMicros', value: serviceMicros }],
    seed: 5,
  });
}

class Load implements CloneableObserver {
  readonly inputs: number[] = [];
  readonly deaths: Flight[] = [];

  delivered({ to, messageClass, dueAt }: Flight): void {
    if (to < 0 || messageClass === 'beat' || messageClass === 'vote') return;
    if (dueAt > SURGE.from + SECOND && dueAt < SURGE.to) {
      this.inputs[to] = (this.inputs[to] ?? 0) + 1;
    }
  }

  died(flight: Flight): void {
    this.deaths.push(flight);
  }

  clone(): Load {
    return this;
  }
}

/** Returns the processing time per message that loads the busiest host to twice its capacity during the surge. */
function twiceTheRate(mode: Mode): number {
  const load = new Load();
  const watching: SimulationOptions = { observers: () => [load] };
  createSimulation(run(mode, 0), watching).runUntil(SURGE.to);
  const perSecond = Math.max(...load.inputs.filter(Boolean)) / (SURGE.to / SECOND - 11);
  return Math.round((2 * SECOND) / perSecond);
}

const failures = (
  history: readonly OperationRecord[],
  from: number,
  to: number,
): OperationRecord[] =>
  history.filter(
    ({ invokedAt, outcome }) =>
      invokedAt >= from && invokedAt < to && (outcome === 'failed' || outcome === 'unknown'),
  );

describe.each(['cp', 'ap'] as const)(
  'a service in %s mode under twice the load that it can handle',
  (mode) => {
    const load = new Load();
    const simulation = createSimulation(run(mode, twiceTheRate(mode)), {
      observers: () => [load],
    });
    let longest = 0;
    for (let at = SECOND; at <= 40 * SECOND; at += 5000) {
      simulation.runUntil(at);
      longest = Math.max(longest, ...simulation.queues);
    }
    const { history } = simulation;

    test('sheds load, failing requests with the reason overload', () => {
      const refused = failures(history, SURGE.from, SURGE.to).filter(
        ({ why }) => why === 'overload',
      );
      expect(refused.length).toBeGreaterThan(200);
      for (const { outcome, reply } of refused) {
        expect(outcome).toBe('failed');
        expect(reply?.answeredBy).toEqual([]);
      }
      expect(load.deaths.filter(({ death }) => death?.why === 'overload').length).toBeGreaterThan(
        200,
      );
    });

    test('still serves over a quarter of the requests', () => {
      const during = history.filter(
        ({ invokedAt }) => invokedAt >= SURGE.from && invokedAt < SURGE.to,
      );
      const answered = during.filter(({ outcome }) => outcome === 'ok' || outcome === 'declined');
      expect(answered.length / during.length).toBeGreaterThan(0.25);
    });

    test('keeps its queues bounded', () => {
      expect(longest).toBeGreaterThan(BOUND / 2);
      expect(longest).toBeLessThanOrEqual(BOUND + 1);
    });

    test('recovers within five seconds after the traffic surge ends', () => {
      expect(failures(history, SURGE.to + 5 * SECOND, 39 * SECOND)).toEqual([]);
      expect(simulation.queues.every((length) => length <= 2)).toBe(true);
      expect(simulation.measures().agree || mode === 'cp').toBe(true);
    });

    test('violations occur only under AP, where they are attributed to overload', () => {
      const { verdict, violations } = simulation.measures();
      if (mode === 'cp') expect(verdict).toBe('ok');
      else expect(violations.some(({ cause }) => cause.kind === 'overload')).toBe(true);
      expect(violations.every(({ cause }) => cause.kind !== 'bug')).toBe(true);
    });
  },
);

describe('the time that a host takes to process a message', () => {
  test.each(['cp', 'ap'] as const)(
    'is zero by default, so limiting the host’s queue has no effect (mode %s)',
    (mode) => {
      const hash = (settings: Run['settings']): string => {
        const simulation = createSimulation({
          ...run(mode, 0),
          scenario: 'mumbai-island-cut',
          settings,
        });
        simulation.runUntil(12 * SECOND);
        return simulation.traceHash();
      };
      const none = hash([]);
      expect(hash([{ path: 'services.main.serviceMicros', value: 0 }])).toBe(none);
      expect(hash([{ path: 'hosts.bkc.queue', value: 1 }])).toBe(none);
      expect(hash([{ path: 'hosts.bkc.serviceMicros', value: 5000 }])).not.toBe(none);
    },
  );
});

test('a simulation cloned while its queues are long ends with the same trace hash as the original', () => {
  const simulation = simulated(run('ap', 4000), 12 * SECOND + 345_678);
  expect(Math.max(...simulation.queues)).toBeGreaterThan(BOUND / 2);
  const clone = simulation.clone();
  simulation.runUntil(16 * SECOND);
  clone.runUntil(16 * SECOND);
  expect(clone.traceHash()).toBe(simulation.traceHash());
});

test('a crash empties the host’s queue, and the queued requests fail definitely', () => {
  const crash = { kind: 'crash', at: 12 * SECOND, host: 'worli' } as const;
  const simulation = createSimulation({ ...run('ap', 4000), interventions: [crash] });
  simulation.runUntil(12 * SECOND - 1);
  const worli = simulation.scenario.hosts.findIndex(({ id }) => id === 'worli');
  expect(simulation.queues[worli]).toBeGreaterThan(0);
  simulation.runUntil(12 * SECOND);
  expect(simulation.queues[worli]).toBe(0);
  simulation.runUntil(13 * SECOND);
  const down = simulation.history.filter(({ why }) => why === 'replica-down');
  expect(down.length).toBeGreaterThan(0);
  expect(down.every(({ outcome }) => outcome === 'failed')).toBe(true);
});
