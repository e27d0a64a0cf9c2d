import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { blockage, check, outage, partition, runOf, SECOND, update } from '../runs.ts';
import {
  oneWayBlockIntervention,
  createSimulation,
  parseScenario,
  resolveScenario,
} from '../../../src/engine/internal.ts';
import type {
  Intervention,
  Run,
  Scenario,
  Setting,
  Simulation,
} from '../../../src/engine/internal.ts';
import {
  STATUS_POLL_SCHEDULES,
  LOST_REPLIES_PARTITION,
  upiScenario,
} from '../../../src/course/content/systems/upi/scenario.ts';
import { isAnswered } from '../../../src/engine/history/history.ts';
import {
  moneyTotalsOf,
  openPaymentsIn,
  coordinatedPaymentsIn,
} from '../../../src/engine/money/money.ts';
import { PAYMENT_PROPERTIES } from '../../../src/tools/model/swarm/raft/payment-properties.ts';
import type { SwarmConditions, SwarmObservation } from '../../../src/tools/model/swarm/property.ts';
import { upiEveningScenario } from '../../../src/course/content/systems/upi-evening/scenario.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const s = (seconds: number): number => Math.round(seconds * SECOND);
const LINE = ['bank-bengaluru-line'];
const ADDRESS = {
  meera: 'bank-mumbai:meera',
  kabir: 'bank-delhi:kabir',
  divya: 'bank-bengaluru:divya',
};
type Friend = keyof typeof ADDRESS;

const pay = (at: number, client: Friend = 'meera', to: Friend = 'divya'): Intervention =>
  update(s(at), client, ADDRESS[client], {
    kind: 'act',
    name: 'pay-to',
    fields: { to: ADDRESS[to], amount: 300 },
  });
const cut = (at: number, fibres = LINE): Intervention => ({ kind: 'cut', at: s(at), fibres });
const heal = (at: number, fibres = LINE): Intervention => ({ kind: 'heal', at: s(at), fibres });

const within = (path: string, values: object): Setting[] =>
  Object.entries(values).map(([name, value]: [string, number]) => ({
    path: `services.${path}.${name}`,
    value,
  }));

const runWith = (
  interventions: Intervention[],
  settings: Setting[] = [],
  scenario: Scenario = upiScenario,
): Run => runOf({ scenario, settings, seed: 5, interventions });

const begun = (...run: Parameters<typeof runWith>): Simulation =>
  createSimulation(runWith(...run), { measured: false, notes: true });

function at(simulation: Simulation, seconds: number) {
  simulation.runUntil(s(seconds));
  return simulation.flows!.seen('switch');
}

const { checks: _, ...unasked } = upiScenario.services['switch']!;
const withoutChecks: Scenario = {
  ...upiScenario,
  services: { ...upiScenario.services, switch: unasked },
};

describe('a client with a pending payment', () => {
  test('learns the outcome only after the payment coordinator knows it', () => {
    const run = begun([cut(2), pay(3), heal(30)]);
    expect(at(run, 18.5).trails['meera']).toMatchObject({
      operation: { outcome: 'unknown' },
      heard: null,
      nextCheckAt: s(19),
    });
    expect(at(run, 20).trails['meera']).toMatchObject({
      heard: { stage: 'deemed' },
      lateReply: null,
      nextCheckAt: s(21),
    });
    const { id } = run.history[0]!;
    expect(moneyTotalsOf(run)!.posted(id)).toMatchObject({ taken: true, given: false });
    // The coordinator learns the outcome at 44 s, but the client does not poll again until 49 s.
    const known = at(run, 46).trails['meera']!;
    expect(known).toMatchObject({ stage: 'paid', lateReply: null, nextCheckAt: s(49) });
    expect(Math.floor(known.calls[1]!.answer!.at / SECOND)).toBe(44);
    expect(known.calls.map(({ act, attempts }) => [act, attempts])).toEqual([
      ['take', 1],
      ['give', 4],
    ]);
    expect(at(run, 60)).toMatchObject({
      trails: { meera: { lateReply: 'ok', nextCheckAt: null } },
      pending: [],
      endedLate: { ok: 1, other: 0 },
    });
    expect(run.flows!.inquiry(id)!.checks).toBe(5);
    expect(run.history).toHaveLength(1);
  });

  test('polls the payment’s status 90, 180 and 360 s after paying, then stops, under the UPI network’s schedule', () => {
    const run = begun([cut(2), pay(3)], within('switch.checks', STATUS_POLL_SCHEDULES.rule));
    const next = [20, 94, 184, 364].map((time) => at(run, time).trails['meera']!.nextCheckAt);
    expect(next).toEqual([s(93), s(183), s(363), null]);
  });

  test('cancels the payment if the coordinator has not received it, so that a late delivery has no effect', () => {
    const [hold, release] = [
      { kind: 'message', at: s(3.0005), action: 'hold' },
      { kind: 'message', at: s(30), action: 'release' },
    ] as const;
    const message = { class: 'request', serves: { client: 'meera', operation: 0 } } as const;
    const run = begun([pay(3), { ...hold, message }, { ...release, message }]);
    expect(at(run, 25).trails['meera']!.lateReply).toBe('returned');
    const late = at(run, 40);
    expect(late.trails['meera']).toMatchObject({ stage: 'dropped', calls: [] });
    expect(moneyTotalsOf(run)!.change(ADDRESS.meera)).toBe(0);
  });

  test('learns the outcome from a manual status check if automatic checks are off', () => {
    const status = check(s(50), 'meera', ADDRESS.meera);
    const run = begun([cut(2), pay(3), heal(20), status], [], withoutChecks);
    expect(at(run, 49).pending).toHaveLength(1);
    expect(at(run, 51).pending).toHaveLength(0);
  });

  test('still learns the outcome of its oldest payment by polling, after several newer payments have finished', () => {
    const impatient = {
      ...upiScenario,
      clients: upiScenario.clients.map((client) => ({ ...client, deadline: s(0.1) })),
    };
    const newer = [3.5, 4, 4.5, 5].map((time) => pay(time, 'meera', 'kabir'));
    const settings = within('switch.checks', { first: s(3) });
    const run = begun([cut(2), pay(3), ...newer, heal(12)], settings, impatient);
    expect(at(run, 11).pending).toHaveLength(1);
    expect(at(run, 40)).toMatchObject({ pending: [], endedLate: { ok: 5 } });
  });

  test('behaves identically in a clone of the simulation', () => {
    const run = begun([cut(2), pay(3), heal(30)]);
    run.runUntil(s(20));
    const clone = run.clone();
    expect(at(clone, 60)).toEqual(at(run, 60));
    expect(clone.traceHash()).toBe(run.traceHash());
  });
});

test('a circuit breaker reopens after a failed trial request, and closes after a successful one', () => {
  const interventions = [
    cut(2),
    pay(3),
    pay(10, 'kabir'),
    pay(11, 'kabir', 'meera'),
    pay(15, 'kabir'),
  ];
  const settings = within('switch.raft.breaker', { after: 1, pause: s(5) });
  const run = begun([...interventions, heal(22), pay(40, 'kabir')], settings);
  const states = [8, 10.5, 15.5, 21.5, 41].map((time) => at(run, time).links.at(-1)!.breaker);
  expect(states).toEqual(['closed', 'open', 'half-open', 'open', 'closed']);
  const [, turnedAway, elsewhere] = run.history;
  expect(turnedAway).toMatchObject({ outcome: 'failed', why: 'breaker-open' });
  expect(moneyTotalsOf(run)!.posted(turnedAway!.id).taken).toBe(false);
  expect(elsewhere!.outcome).toBe('ok');
  const noted = run.notes.flatMap(({ note }) => (note.kind === 'breaker' ? [note['state']] : []));
  expect(noted).toEqual(['open', 'half-open', 'open', 'closed']);
});

test('a half-open circuit breaker rejects a second trial request while the first is still pending', () => {
  const settings = within('switch.raft.breaker', { after: 1, pause: s(1) });
  const run = begun([cut(2), pay(3), pay(11, 'kabir'), pay(13, 'divya', 'meera')], settings);
  expect(at(run, 14).links.at(-1)!.breaker).toBe('half-open');
  expect(run.history.map(({ why }) => why)).toEqual([undefined, undefined, 'breaker-open']);
  expect(run.history[1]!.outcome).toBeNull();
});

test('when retries flood one bank, a circuit breaker raises the availability of payments between other banks', () => {
  const [without, guarded] = ['storm', 'storm-breaker'].map((value) => {
    const run = begun([], [{ path: 'strategy', value }], upiEveningScenario);
    run.runUntil(s(110));
    const isSilent = (id: number) => run.flows!.way(id).some(({ silentAt }) => silentAt !== null);
    const others = run.history
      .slice(run.history.findIndex(({ id }) => isSilent(id)))
      .filter(({ op, outcome }) => outcome && !JSON.stringify(op).includes('bank-bengaluru'));
    return others.filter(isAnswered).length / others.length;
  });
  expect(guarded).toBeGreaterThan(without! + 0.1);
});

describe('a bank that can process one debit or credit per second', () => {
  const slow = within('bank-bengaluru.raft', { capacity: 1 });
  const both = [pay(3), pay(3.3, 'kabir')];

  test('the bank declines a second credit within the same second, and the payer’s debit is refunded', () => {
    const run = begun(both, slow);
    expect(at(run, 6).trails['kabir']).toMatchObject({
      operation: { why: 'returned' },
      stage: 'returned',
    });
    expect(run.flows!.way(run.history[1]!.id).map(({ act }) => act)).toEqual([
      'take',
      'give',
      'undo',
    ]);
    expect(moneyTotalsOf(run)!.change(ADDRESS.divya)).toBe(300);
  });

  test('a payment is refused as `overload` when the coordinator is at its limit of concurrent calls to the bank', () => {
    const run = begun(both, [...slow, ...within('switch.raft.limits', { 'bank-bengaluru': 1 })]);
    expect(at(run, 6).trails['kabir']).toMatchObject({
      operation: { why: 'overload' },
      stage: null,
      calls: [],
    });
  });

  test('a debit over the bank’s rate limit is declined with the reason `returned`, not for insufficient funds', () => {
    const run = begun([pay(3), pay(3.4, 'divya', 'kabir')], slow);
    expect(at(run, 6).trails['divya']).toMatchObject({
      operation: { why: 'returned' },
      stage: 'dropped',
    });
  });
});

const trouble = fc
  .tuple(fc.integer({ min: 2000, max: 14_000 }), fc.nat(), fc.nat(2))
  .map(([ms, which, kind]): Intervention[] => {
    const from = ms * 1000;
    const to = s(22);
    const host = upiScenario.hosts[which % upiScenario.hosts.length]!.id;
    const fibres = [upiScenario.fibres[which % upiScenario.fibres.length]!.id];
    const { pairs } = oneWayBlockIntervention(upiScenario, LOST_REPLIES_PARTITION);
    return [
      outage(host, from, from + s(2)),
      partition(fibres, from, to),
      blockage(pairs, from, to),
    ][kind] as Intervention[];
  });

test('under random faults, balances plus money in transit are conserved at all times', async () => {
  const flow = fc.constantFrom('payments', 'saga', 'two-phase');
  const friends = Object.keys(ADDRESS) as Friend[];
  const pays = [3, 5, 7, 9, 11, 13].map((time, i) =>
    pay(time, friends[i % 3], friends[(i + 1) % 3]),
  );
  const someTroubles = fc.array(trouble, { minLength: 2, maxLength: 6 });
  await forAll(sized(6, 300), flow, someTroubles, (kind, troubles) => {
    const interventions = [...pays, ...troubles.flat()].toSorted((a, b) => a.at - b.at);
    const run = begun(interventions, [{ path: 'services.switch.keys.bank-.kind', value: kind }]);
    for (let now = s(1); now <= s(60); now += s(0.05)) {
      run.runUntil(now);
      expect(moneyTotalsOf(run)?.made ?? 0).toBe(0);
    }
    expect(moneyTotalsOf(run)).toMatchObject({ onTheWay: 0, made: 0 });
    expect(openPaymentsIn(run)).toEqual([]);
  });
});

describe('the payment properties that the randomized (swarm) tests check', () => {
  const broken = (simulation: Simulation): string[] => {
    simulation.runUntil(upiScenario.duration);
    const seen = { simulation } as SwarmObservation;
    const knobs = { scenario: upiScenario } as SwarmConditions;
    return PAYMENT_PROPERTIES.filter(({ holds }) => !holds(seen, knobs)).map(({ name }) => name);
  };

  test('all of the properties hold when a payment is left pending by a partition and completes after it heals', () => {
    expect(broken(begun([cut(2), pay(3), heal(20)]))).toEqual([]);
  });

  test('a client that never checks its pending payment violates the property `no-pending-left`', () => {
    const run = begun([cut(2), pay(3), heal(20)], [], withoutChecks);
    expect(broken(run)).toEqual(['no-pending-left']);
  });

  test('a payment that was both credited and refunded violates the money conservation and atomicity properties', () => {
    const { pairs } = oneWayBlockIntervention(upiScenario, LOST_REPLIES_PARTITION);
    const run = begun(
      [{ kind: 'block', at: s(2), pairs }, pay(3)],
      [{ path: 'strategy', value: 'hasty' }],
    );
    expect(broken(run)).toEqual(['no-rupee-made-or-gone', 'paid-once-or-not-at-all']);
    expect(coordinatedPaymentsIn(run)).toMatchObject([{ stage: 'returned' }]);
  });
});

test('the simulator tracks a bank’s debit and refund of a payment even when the bank’s replies are lost', () => {
  const { pairs } = oneWayBlockIntervention(upiScenario, LOST_REPLIES_PARTITION);
  const run = begun([{ kind: 'block', at: s(2), pairs }, pay(3, 'divya', 'meera')]);
  const changes = [5, 25].map((time) => at(run, time) && moneyTotalsOf(run)!.change(ADDRESS.divya));
  expect(changes).toEqual([-300, 0]);
});

test('validation rejects a concurrency limit for an unknown service, and a rate limit on a card issuer', () => {
  const problemOf = (run: Run) => {
    const resolved = resolveScenario(run);
    return resolved.ok ? null : resolved.problem.path;
  };
  const misspelt = within('switch.raft.limits', { 'bank-bengalru': 1 });
  expect(problemOf(runWith([], misspelt))).toBe('services.switch.raft.limits.bank-bengalru');
  const slow = runWith([], within('cards.raft', { capacity: 1 }));
  expect(problemOf({ ...slow, scenario: 'paytm' })).toBe('services.cards.raft.capacity');
});

test('a workload can select its payees by account name prefix, and validation rejects a prefix that matches no account', () => {
  const resolved = resolveScenario(runWith([], [], upiEveningScenario));
  const payees = resolved.ok ? resolved.value.clients[3]!.workload!.payees! : [];
  expect([payees.length, payees[0], payees.at(-1)]).toEqual([
    160,
    'bank-delhi:delhi-1',
    'bank-bengaluru:bengaluru-80',
  ]);
  const wrong = structuredClone(upiEveningScenario);
  wrong.clients[3]!.workload!.payees = ['bank-pune:'];
  expect(parseScenario(wrong)).toMatchObject({ problem: { path: 'clients.3.workload.payees.0' } });
});

test('without payment status polling, the `upi-evening` scenario reproduces its pinned trace hash', () => {
  const { checks: __, ...before } = upiEveningScenario.services['switch']!;
  const scenario = {
    ...upiEveningScenario,
    services: { ...upiEveningScenario.services, switch: before },
  };
  const run = createSimulation({ ...runWith([], [], scenario), seed: 1 }, { measured: false });
  run.runUntil(scenario.duration);
  expect(run.traceHash()).toBe('f40233c5859cee80');
});
