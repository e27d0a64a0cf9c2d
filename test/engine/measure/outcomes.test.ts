import { describe, expect, test } from 'vitest';
import {
  mumbai,
  parseScenario,
  countOutcomes,
  listRequests,
  outcomesForReport,
} from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import { ISLAND, SECOND, check, ms, outage, partition, pay, simulated, update } from '../runs.ts';

const CUT = partition(ISLAND, ms(2000), ms(6000));
const LIGHT = [{ path: 'traffic', value: 'light' }];
const BOTH_PAY = [pay(ms(3000), 'asha', 400), pay(ms(3100), 'ravi', 300)];
const sets = (at: number, client: string, amount: number) =>
  update(ms(at), client, 'wallet', { kind: 'set', amount });

function at(seconds: number, mode: Mode, acts: Intervention[], rest: Partial<Run> = {}) {
  const interventions = acts.toSorted((a, b) => a.at - b.at);
  const simulation = simulated({ mode, interventions, ...rest }, seconds * SECOND);
  return { simulation, ...countOutcomes(simulation) };
}

describe('the outcome of a request', () => {
  test('a payment counts as lost only once the repair has overwritten it', () => {
    expect(at(5, 'ap', [...CUT, ...BOTH_PAY]).outcomes).toMatchObject({
      correct: 1,
      otherAnomaly: 1,
      lostWrite: 0,
    });
    expect(at(12, 'ap', [...CUT, ...BOTH_PAY]).outcomes).toMatchObject({
      requests: 2,
      otherAnomaly: 1,
      lostWrite: 1,
    });
  });

  test('a blind write that a concurrent one overwrote is no anomaly', () => {
    const { outcomes, simulation } = at(12, 'ap', [
      ...CUT,
      sets(3000, 'asha', 1),
      sets(3100, 'ravi', 2),
    ]);
    expect(simulation.measures().lostWrites).toHaveLength(1);
    expect(outcomes).toMatchObject({ correct: 2, overwritten: 1, verdict: 'linearizable' });
  });

  test('a write that lost to an older one is an anomaly before anybody reads it', () => {
    const skew = { kind: 'skew', at: ms(2500), host: 'nariman-point', offset: SECOND } as const;
    const interventions = [
      ...CUT,
      // A stale read from before the fault must not change the window's verdict.
      pay(ms(1000), 'asha', 1),
      check(ms(1010), 'ravi'),
      skew,
      sets(3000, 'asha', 1),
      sets(3100, 'ravi', 2),
      check(ms(13_000), 'ravi'),
    ];
    expect(at(12, 'ap', interventions).outcomes).toMatchObject({
      lostWrite: 1,
      verdict: 'lostWrite',
    });
    expect(at(14, 'ap', interventions).outcomes).toMatchObject({
      staleRead: 1,
      verdict: 'notLinearizable',
    });
  });

  test('requests to a crashed replica stand apart from availability', () => {
    const interventions = [...outage('nariman-point', ms(2000), ms(9000)), ...BOTH_PAY];
    expect(at(8, 'ap', interventions).outcomes).toMatchObject({
      requests: 2,
      down: 1,
      availability: { answered: 1, closed: 1 },
    });
  });

  test('a client that retries through a partition is overdue, sends nothing else, and misses the first try', () => {
    const main = {
      ...mumbai.services['main']!,
      retry: { id: 'same' as const, backoff: [10 * SECOND] },
    };
    const run = { scenario: { ...mumbai, services: { main } } };
    const interventions = [...CUT, ...BOTH_PAY, check(ms(3500), 'asha')];
    expect(at(5, 'cp', interventions, run).outcomes).toMatchObject({
      notSent: 1,
      waiting: 1,
      overdue: 1,
      availability: { answered: 1, closed: 2 },
    });
    const { outcomes, wholeRun } = at(25, 'cp', interventions, run);
    // Its answer came only after the repair.
    expect(outcomes.availability).toEqual({ answered: 1, closed: 3 });
    expect(wholeRun).toMatchObject({
      waiting: 0,
      availability: { answered: 2, closed: 3 },
      firstTry: { answered: 1 },
    });
  });
});

describe('the window', () => {
  test('spans overlapping faults, stays after the repair, and gives way to the next fault', () => {
    const interventions = [
      ...CUT,
      ...outage('vashi', ms(5000), ms(7000)),
      ...outage('bkc', ms(9000), ms(11_000)),
    ];
    expect(
      [1, 6.5, 8, 10].map((seconds) => at(seconds, 'cp', interventions).outcomes.window),
    ).toMatchObject([
      { kind: 'run' },
      { since: ms(2000), until: null, faults: ['partition', 'crash'] },
      { since: ms(2000), until: ms(7000) },
      { since: ms(9000), until: null, faults: ['crash'] },
    ]);
  });

  test('takes in a later stale read that the partition caused, but not one that lag caused', () => {
    const afterRepair = [pay(ms(3000), 'asha', 1), check(ms(6005), 'ravi')];
    const race = [pay(ms(15_000), 'asha', 1), check(ms(15_010), 'ravi')];
    const { outcomes, wholeRun } = at(16, 'ap', [...CUT, ...afterRepair, ...race]);
    expect(wholeRun.staleRead).toBe(2);
    expect(outcomes).toMatchObject({
      requests: 2,
      staleRead: 1,
      later: 1,
      availability: { closed: 1 },
      example: { dueAt: ms(6005) },
    });
  });

  test('takes in a payment made just after the repair, on a balance that the other side overwrites', () => {
    const interventions = [
      ...CUT,
      pay(ms(3000), 'asha', 1),
      pay(ms(6001), 'asha', 2),
      pay(ms(6008), 'ravi', 3),
    ];
    expect(at(12, 'ap', interventions).outcomes).toMatchObject({
      lostWrite: 2,
      otherAnomaly: 1,
      later: 2,
    });
  });

  test('neither quotes a race from before the fault nor calls the run linearizable', () => {
    const interventions = [
      pay(ms(1000), 'asha', 1),
      check(ms(1010), 'ravi'),
      ...CUT,
      check(ms(3000), 'ravi'),
    ];
    expect(at(4, 'ap', interventions).outcomes).toMatchObject({
      example: null,
      verdict: 'noAnomaly',
      sides: [{ name: 'north' }],
    });
  });

  test('quotes and points to the user’s own payment before the background’s anomalies', () => {
    const { outcomes, simulation } = at(12, 'ap', [...CUT, ...BOTH_PAY], { settings: LIGHT });
    expect(outcomes.anomalies).toBeGreaterThan(5);
    expect(outcomes.example?.record).toMatchObject({ byHand: true, op: { f: 'update' } });
    const { requests, latestManualIndex } = listRequests(simulation, { figure: 'anomalies' });
    expect(requests[latestManualIndex]).toMatchObject(outcomes.example!);
  });

  test('can be named by the scenario, unless it would end before it begins', () => {
    const naming = (since: number, until: number) => ({
      ...mumbai,
      shown: { service: 'main', key: 'wallet', window: { since, until } },
    });
    const { simulation } = at(8, 'cp', [...CUT, ...BOTH_PAY], {
      scenario: naming(ms(3050), ms(4000)),
    });
    expect(outcomesForReport(simulation)).toMatchObject({
      namedWindow: { requests: 1, correct: 1 },
      latestFault: { requests: 2 },
    });
    expect([naming(1, 2), naming(2, 1)].map((one) => parseScenario(one).ok)).toEqual([true, false]);
  });
});

test('counts of one branch or moment do not leak into another that shares its past', () => {
  const { simulation: past } = at(4, 'ap', [], { settings: LIGHT });
  const whole = past.clone();
  const cut = past.clone();
  const fault: Intervention = { kind: 'cut', at: ms(5000), fibres: ISLAND };
  cut.intervene(fault);
  cut.runUntil(8 * SECOND);
  whole.runUntil(9 * SECOND);
  for (const one of [cut, whole, past]) {
    const alone = at(one.now / SECOND, 'ap', one === cut ? [fault] : [], { settings: LIGHT });
    expect(countOutcomes(one).wholeRun).toEqual(alone.wholeRun);
  }
});
