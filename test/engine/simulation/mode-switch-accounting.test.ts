/**
 * Checks that a mode switch keeps each acknowledged payment or reports it lost. Amounts are distinct powers of two, so
 * the balance shows which were applied.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { amountOf, createSimulation } from '../../../src/engine/internal.ts';
import type { Intervention, Mode, Simulation } from '../../../src/engine/internal.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { check, ISLAND, ms, outage, partition, pay, runOf, simulated, switchTo } from '../runs.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';

const RUNS = sized(60, 3000);
const PAYMENTS = 9;

const mode = fc.constantFrom<Mode>('cp', 'ap', 'tunable');
const time = fc.integer({ min: ms(1000), max: ms(8000) });

/** Generates a partition, a host outage or no fault at all. Every fault ends at 9 s. */
const faults = fc.oneof(
  fc.constant<Intervention[]>([]),
  time.map((at) => partition(ISLAND, at, ms(9000))),
  fc
    .tuple(time, fc.constantFrom(...mumbai.hosts))
    .map(([at, { id: host }]) => outage(host, at, ms(9000))),
);

function wrongAccounts(simulation: Simulation): string[] {
  const spent = 600 - simulation.held(0, 'wallet')!.data!;
  const lost = new Set(simulation.measures().lostWrites.map(({ version }) => version));
  return simulation.history.flatMap(({ id, op, outcome }) => {
    const amount = op.f === 'update' ? amountOf(op.change) : 0;
    const isIn = (spent & amount) !== 0;
    if (outcome === 'ok' && isIn === lost.has(id)) return [`${amount} in ${isIn}, lost ${!isIn}`];
    return outcome === 'failed' && isIn ? [`${amount} was refused and paid`] : [];
  });
}

test('under random mode switches and faults, every acknowledged payment is either kept or reported as lost', async () => {
  const switches = fc.array(fc.tuple(mode, time), { minLength: 1, maxLength: 3 });
  const payments = fc.array(time, { minLength: PAYMENTS, maxLength: PAYMENTS });
  const seeds = fc.integer({ min: 1, max: 1_000_000 });
  await forAll(RUNS, seeds, mode, switches, payments, faults, (...drawn) => {
    const [seed, first, turns, times, broken] = drawn;
    const acts = [
      ...times.map((at, i) => pay(at, i % 2 === 0 ? 'ravi' : 'asha', 2 ** i)),
      ...turns.map(([next, at]) => switchTo(next, at)),
      ...broken,
    ];
    const interventions = acts.toSorted((a, b) => a.at - b.at);
    const simulation = simulated({ mode: first, seed, interventions }, ms(15_000));
    const { agree, epoch, violations } = simulation.measures();
    expect(wrongAccounts(simulation)).toEqual([]);
    expect(agree).toBe(true);
    // After a switch to CP, the history since the switch is linearizable whatever came before.
    if (simulation.mode('main') === 'cp') expect(epoch.verdict).toBe('ok');
    expect(violations.filter(({ cause }) => cause.kind === 'bug')).toEqual([]);
  });
}, 900_000);

const simulationOf = (first: Mode, interventions: Intervention[]): Simulation =>
  createSimulation(runOf({ mode: first, interventions }));
const cut: Intervention = { kind: 'cut', at: ms(2000), fibres: ISLAND };
const heal: Intervention = { kind: 'heal', at: ms(8000), fibres: ISLAND };

test('a minority-side payment made before a switch from AP to CP is reported as lost only after the partition heals', () => {
  const simulation = simulationOf('ap', [
    cut,
    pay(ms(3000), 'asha', 50),
    pay(ms(3100), 'ravi', 60),
    switchTo('cp', ms(4000)),
    check(ms(7000), 'ravi'),
    heal,
  ]);
  simulation.runUntil(ms(7900));
  expect(simulation.measures()).toMatchObject({ lostWrites: [], epoch: { since: ms(4000) } });
  simulation.runUntil(ms(10_000));
  const [asha] = simulation.history;
  expect(simulation.measures().lostWrites).toMatchObject([
    { version: asha!.id, data: 550, cause: 'mode-switch' },
  ]);
});

test('a write conflict across a partition is blamed on the partition, even if the mode switched between the writes', () => {
  const simulation = simulationOf('cp', [
    cut,
    pay(ms(3000), 'ravi', 60),
    switchTo('ap', ms(4000)),
    pay(ms(5000), 'asha', 50),
    heal,
  ]);
  simulation.runUntil(ms(10_000));
  const { violations, lostWrites } = simulation.measures();
  expect(violations.map(({ kind, cause }) => [kind, cause.kind])).toEqual([['fork', 'cut']]);
  const [ravi] = simulation.history;
  expect(lostWrites).toMatchObject([{ version: ravi!.id, cause: 'mode-switch' }]);
});

test('the consistency verdict since a mode switch ignores violations that involve operations from before the switch', () => {
  const interventions = [
    cut,
    pay(ms(3000), 'ravi', 60),
    switchTo('ap', ms(4000)),
    pay(ms(5000), 'asha', 50),
  ];
  const one = simulationOf('cp', interventions);
  one.runUntil(ms(7000));
  // The whole run is not linearizable, but the part after the mode switch (`epoch`) is.
  expect(one.measures()).toMatchObject({ verdict: 'violated', epoch: { verdict: 'ok' } });
  const two = simulationOf('cp', [
    ...interventions,
    pay(ms(6000), 'ravi', 1),
    check(ms(6500), 'asha'),
  ]);
  two.runUntil(ms(7000));
  const { epoch, violations } = two.measures();
  expect(epoch).toMatchObject({ since: ms(4000), verdict: 'violated', violations: 1 });
  expect(violations.filter(({ inherited }) => !inherited)).toMatchObject([{ kind: 'stale' }]);
});

test('reading a balance from before a mode switch counts as a stale read, not as a never-written value', () => {
  const payments = [pay(ms(3000), 'ravi', 60), switchTo('ap', ms(4000)), pay(ms(5000), 'ravi', 1)];
  const checks = [check(ms(6000), 'asha'), check(ms(6500), 'asha')];
  const simulation = simulationOf('cp', [cut, ...payments, ...checks]);
  simulation.runUntil(ms(7000));
  expect(simulation.measures().violations.map(({ kind }) => kind)).toEqual(['stale']);
});

describe('which replicas are reported as being behind after a mode switch', () => {
  const behind = (simulation: Simulation) => {
    simulation.runUntil(ms(7500));
    return simulation.measures().divergence.differing.flatMap(({ slots }) => slots);
  };
  // Make enough payments that the Raft log before the mode switch is longer than the new log after it.
  const paid = Array.from({ length: 20 }, (_, i) => pay(ms(1000) + 40_000 * i, 'asha', 1));
  const later = pay(ms(6000), 'ravi', 10);

  test('after a switch from AP to CP, a cut-off minority is reported as behind even if it had accepted more writes', () => {
    const waits = pay(ms(3000), 'asha', 50);
    expect(
      behind(simulationOf('ap', [...paid, cut, waits, switchTo('cp', ms(4000)), later])),
    ).toEqual([0, 1]);
  });

  test.each([
    ['ap', ['cp']],
    ['cp', ['ap']],
    ['cp', ['ap', 'cp']],
  ] as const)(
    'only a paused replica is reported as behind after the mode changes (initial mode: %s, later modes: %j)',
    (first, turns) => {
      const pause: Intervention = { kind: 'pause', at: ms(2000), host: 'nariman-point' };
      const switches = turns.map((next, i) => switchTo(next, ms(3000 + 1000 * i)));
      expect(behind(simulationOf(first, [...paid, pause, ...switches, later]))).toEqual([0]);
    },
  );
});

test('a payment whose outcome is unknown at a mode switch may take effect later without a violation', () => {
  const interventions = [
    pay(ms(3900), 'asha', 50),
    { ...cut, at: ms(3901) },
    switchTo('ap', ms(4000)),
    pay(ms(5000), 'ravi', 1),
    pay(ms(5500), 'ravi', 1),
    check(ms(6000), 'asha'),
  ];
  const simulation = simulated({ mode: 'cp', seed: 1, interventions }, ms(7000));
  const [unknown, , , seen] = simulation.history;
  expect([unknown!.outcome, seen!.seen?.id]).toEqual(['unknown', unknown!.id]);
  const { verdict, underRule, epoch, violations } = simulation.measures();
  expect([verdict, underRule, epoch.verdict, violations]).toEqual(['ok', 'ok', 'ok', []]);
});
