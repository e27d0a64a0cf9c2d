// @everyday
import { describe, expect, test } from 'vitest';
import { countOutcomes, judgedRequestOf } from '../../../src/engine/analysis/outcomes.ts';
import type { Intervention, Run, Setting } from '../../../src/engine/scenario/types.ts';
import type { Simulation } from '../../../src/engine/simulation/simulation.ts';
import { countPeople } from '../../../src/engine/snapshot/counts.ts';
import type { Snapshot } from '../../../src/engine/snapshot/types.ts';
import { simulated, simulationOf } from '../runs.ts';
import {
  KEEP_BOTH,
  RELATIVES,
  check,
  cutSouth,
  mumbai,
  pay,
  repair,
  seconds,
  snapshotAt,
} from './wallet-runs.ts';

const STORY = [cutSouth(3), pay(6, 'asha', 100), pay(10, 'ravi', 300), repair(14)];
const SOUTHERN_LEADER: Setting = { path: 'leader', value: 'nariman-point' };

const balancesOf = ({ replicas }: Snapshot) => replicas.map(({ value }) => value);
const statusesOf = ({ wallet }: Snapshot) => wallet!.payments.map(({ status }) => status);
const everywhere = (balance: number): number[] => Array.from({ length: 5 }, () => balance);
const exactly = (balance: number) => ({ least: balance, most: balance });

/** Advances in steps of a millisecond until the first payment has the given status. */
function runUntilStatus(simulation: Simulation, status: string): Snapshot {
  for (let at = simulation.now / 1e6; at < 20; at += 0.001) {
    const snapshot = snapshotAt(simulation, at);
    if (statusesOf(snapshot)[0] === status) return snapshot;
  }
  throw new Error(`the payment never became ${status}`);
}

describe('cut the south, let Asha and Ravi pay, and repair', () => {
  test('under CP, 9 of 15 people are answered, and all 9 answers are right', () => {
    const simulation = mumbai('cp', STORY);
    const afterAsha = snapshotAt(simulation, 9);
    expect(countPeople(afterAsha)).toEqual({ asked: 15, answered: 9, right: 9, wrong: 0 });
    expect(afterAsha.wallet).toMatchObject({ trueBalance: exactly(1000), background: null });
    const repaired = snapshotAt(simulation, 20);
    expect(statusesOf(repaired)).toEqual(['failed', 'paid']);
    expect(balancesOf(repaired)).toEqual(everywhere(700));
    expect(repaired.wallet!.trueBalance).toEqual(exactly(700));
  });

  test('under AP, 6 and then 0 of 15 answers are right, and the repair loses Asha’s payment', () => {
    const simulation = mumbai('ap', STORY);
    expect(countPeople(snapshotAt(simulation, 5.9))).toMatchObject({ answered: 15, right: 15 });
    expect(countPeople(snapshotAt(simulation, 9))).toMatchObject({ answered: 15, right: 6 });
    const afterRavi = snapshotAt(simulation, 13);
    expect(countPeople(afterRavi)).toMatchObject({ answered: 15, right: 0 });
    const [asha, ravi] = afterRavi.wallet!.receipts;
    expect(asha).toMatchObject({ amount: 100, balance: 900, isWrong: false, rightBalance: null });
    expect(ravi).toMatchObject({ amount: 300, balance: 700, isWrong: true, rightBalance: 600 });

    const repaired = snapshotAt(simulation, 20);
    expect(balancesOf(repaired)).toEqual(everywhere(700));
    expect(countPeople(repaired)).toMatchObject({ answered: 15, right: 0 });
    expect(repaired.wallet).toMatchObject({
      openingBalance: 1000,
      trueBalance: exactly(600),
      payments: [
        { client: 'asha', amount: 100, status: 'lost', replacedBy: 'ravi' },
        { client: 'ravi', amount: 300, status: 'paid' },
      ],
      receipts: [{ ...asha, isLost: true }, ravi],
    });
  });

  test('with both payments kept, answers are wrong during the cut and right after it', () => {
    const simulation = mumbai('ap', STORY, [RELATIVES, KEEP_BOTH]);
    expect(countPeople(snapshotAt(simulation, 5.9))).toMatchObject({ answered: 15, right: 15 });
    expect(countOutcomes(simulation).wholeRun.verdict).toBe('linearizable');
    expect(countPeople(snapshotAt(simulation, 9))).toMatchObject({ answered: 15, right: 6 });
    expect(countPeople(snapshotAt(simulation, 13))).toMatchObject({ answered: 15, right: 0 });

    const repaired = snapshotAt(simulation, 20);
    expect(balancesOf(repaired)).toEqual(everywhere(600));
    expect(countPeople(repaired)).toMatchObject({ answered: 15, right: 15 });
    expect(statusesOf(repaired)).toEqual(['paid', 'paid']);
    expect(repaired.wallet!.trueBalance).toEqual(exactly(600));
    expect(countOutcomes(simulation).wholeRun).toMatchObject({
      verdict: 'notLinearizable',
      lostWrite: 0,
      unchecked: 0,
    });
    expect(simulation.measures().verdict).toBe('violated');
    const [asha, ravi] = simulation.manualOperations;
    expect(judgedRequestOf(simulation, ravi!)).toMatchObject({
      outcome: 'otherAnomaly',
      shouldBe: 600,
      missedWrite: { id: asha!.id },
      violation: { kind: 'stale', cause: { kind: 'cut', missed: asha!.id } },
    });
  });
});

test('keeping both payments can overdraw the wallet', () => {
  const actions = [cutSouth(3), pay(6, 'asha', 800), pay(7, 'ravi', 700), repair(9)];
  const snapshot = snapshotAt(mumbai('ap', actions, [RELATIVES, KEEP_BOTH]), 15);
  expect(balancesOf(snapshot)).toEqual(everywhere(-500));
  expect(snapshot.wallet!.trueBalance).toEqual(exactly(-500));
  expect(snapshot.wallet!.receipts[1]).toMatchObject({ balance: 300, rightBalance: -500 });
  expect(countPeople(snapshot).right).toBe(15);
});

test('a declined payment is not subtracted', () => {
  const { wallet } = snapshotAt(mumbai('cp', [pay(3, 'asha', 1200)]), 5);
  expect(wallet).toMatchObject({
    payments: [{ status: 'declined' }],
    trueBalance: exactly(1000),
    receipts: [{ status: 'declined', reason: 'insufficient', balance: 1000, isWrong: false }],
  });
});

test('a payment in the logs of a minority stays in doubt until it is overwritten', () => {
  const actions = [cutSouth(3), pay(3.01, 'asha', 100), repair(10)];
  const simulation = mumbai('cp', actions, [RELATIVES, SOUTHERN_LEADER]);
  expect(statusesOf(snapshotAt(simulation, 3.1))).toEqual(['in-flight']);
  const inDoubt = snapshotAt(simulation, 9);
  expect(statusesOf(inDoubt)).toEqual(['in-doubt']);
  expect(inDoubt.wallet!.trueBalance).toEqual({ least: 900, most: 1000 });
  const overwritten = snapshotAt(simulation, 13);
  expect(statusesOf(overwritten)).toEqual(['failed']);
  expect(overwritten.wallet!.trueBalance).toEqual(exactly(1000));
  expect(overwritten.wallet!.receipts).toEqual(inDoubt.wallet!.receipts);
});

test('a payment in a crashed replica’s log stays in doubt', () => {
  const crashes = ['nariman-point', 'worli'].map((host): Intervention => ({
    kind: 'crash',
    at: seconds(5),
    host,
  }));
  const actions = [cutSouth(3), pay(3.01, 'asha', 100), ...crashes, repair(6)];
  const snapshot = snapshotAt(mumbai('cp', actions, [RELATIVES, SOUTHERN_LEADER]), 10);
  expect(statusesOf(snapshot)).toEqual(['in-doubt']);
});

test('a committed payment stays paid when its leader crashes before it tells anybody', () => {
  const simulation = mumbai('cp', [pay(3, 'ravi', 300)], [SOUTHERN_LEADER]);
  const committed = runUntilStatus(simulation, 'paid');
  expect(committed.wallet!.receipts[0]!.status).toBe('waiting');
  const at = simulation.now + 1;
  simulation.intervene({ kind: 'crash', at, host: 'nariman-point', losesMessages: true });
  const crashed = snapshotAt(simulation, at / 1e6 + 0.05);
  expect(balancesOf(crashed)).toEqual([null, 600, 600, 600, 600]);
  expect(statusesOf(crashed)).toEqual(['paid']);
  expect(crashed.wallet!.trueBalance).toEqual(exactly(300));
});

test('a payment that timed out is paid once somebody reads it, and lost once it is erased', () => {
  const settings = [
    { path: 'services.main.read', value: 1 },
    { path: 'services.main.write', value: 3 },
  ];
  const actions = [
    cutSouth(3),
    pay(3.01, 'asha', 100),
    check(7, 'asha'),
    pay(8, 'ravi', 300),
    repair(10),
  ];
  const simulation = mumbai('tunable', actions, settings);
  expect(statusesOf(snapshotAt(simulation, 6))).toEqual(['in-doubt']);
  expect(statusesOf(snapshotAt(simulation, 7.5))).toEqual(['paid']);
  const { wallet } = snapshotAt(simulation, 20);
  expect(wallet).toMatchObject({
    payments: [{ status: 'lost' }, { status: 'paid' }],
    trueBalance: exactly(200),
    receipts: [{ balance: 500 }, { balance: 300, isWrong: true, rightBalance: 200 }],
  });
});

test('the payments of background clients are one term of the sum', () => {
  const simulation = mumbai('cp', [pay(3, 'asha', 100)], [{ path: 'traffic', value: 'round' }]);
  const { wallet, replicas } = snapshotAt(simulation, 10.5);
  expect(wallet!.background!.paid).toBeGreaterThan(0);
  expect(wallet!.trueBalance).toEqual(exactly(10_000 - 100 - wallet!.background!.paid));
  expect(replicas[0]!.value).toBe(wallet!.trueBalance.most);
});

test('there is no sum once a blind write has replaced the balance', () => {
  const request = { kind: 'change', key: 'wallet', change: { kind: 'set', amount: 5 } } as const;
  const simulation = mumbai('cp', [{ kind: 'invoke', at: seconds(3), client: 'asha', request }]);
  expect(snapshotAt(simulation, 2).wallet).not.toBeNull();
  expect(snapshotAt(simulation, 4).wallet).toBeNull();
});

test('a read of the true balance is not blamed after the checker has started afresh', () => {
  const checks = [check(4, 'ravi'), check(5, 'ravi'), check(6, 'asha')];
  const simulation = mumbai('ap', [cutSouth(2), pay(3, 'asha', 100), ...checks], []);
  const { wallet } = snapshotAt(simulation, 8);
  const judged = simulation.manualOperations.map((record) => judgedRequestOf(simulation, record));
  expect(judged.map(({ outcome }) => outcome)).toEqual([
    'correct',
    'staleRead',
    'staleRead',
    'correct',
  ]);
  expect(judged[3]!.violation).toBeUndefined();
  expect(wallet!.receipts[0]).toMatchObject({ balance: 500, isWrong: false });
  expect(countOutcomes(simulation).wholeRun).toMatchObject({
    anomalies: 2,
    verdict: 'notLinearizable',
  });
  // The checker's own findings are unchanged.
  expect(simulation.measures().violations.map(({ blame }) => blame)).toEqual(
    [judged[1]!, judged[3]!].map(({ record }) => record!.id),
  );
});

/** Returns the statuses that a payment goes through, as seen every 20 ms. */
function statusesOverTime(run: Partial<Run>, amount: number, until: number): string[] {
  const simulation = simulationOf(run);
  const statuses: string[] = [];
  for (let at = 1; at < until; at += 0.02) {
    const { payments } = snapshotAt(simulation, at).wallet!;
    const status = payments.find((payment) => payment.amount === amount)?.status;
    if (status && status !== statuses.at(-1)) statuses.push(status);
  }
  return statuses;
}

const slow = (at: number, path: string, delay: number): Intervention => ({
  kind: 'set',
  at: seconds(at),
  path,
  value: seconds(delay),
});

test('a confirmation that comes after the client has left does not revive an overwritten payment', () => {
  const interventions = [
    slow(1, 'hosts.nariman-point.disk', 3),
    pay(2, 'asha', 100),
    pay(2.01, 'ravi', 300),
  ];
  const statuses = statusesOverTime({ mode: 'ap', interventions }, 100, 12);
  expect(statuses.at(-1)).toBe('failed');
  expect(statuses).not.toContain('lost');
});

test('a payment is not shown as lost while an abandoned payment can still bring it back', () => {
  // Meera abandons each payment by making the next, so the count of lost writes does not wait for it.
  const interventions = [
    pay(1.548, 'kabir', 4),
    pay(5.246, 'meera', 64),
    pay(5.358, 'kabir', 1),
    pay(5.903, 'meera', 1024),
    pay(5.996, 'meera', 512),
    slow(6.023, 'hosts.delhi-2.disk', 1),
    pay(6.076, 'meera', 256),
    pay(6.1, 'lata', 16),
    pay(6.147, 'meera', 8),
    pay(6.164, 'meera', 2),
    pay(6.212, 'kabir', 128),
    pay(6.233, 'meera', 32),
  ];
  const settings = [RELATIVES, { path: 'services.main.initial.wallet', value: 20_000 }];
  const run = {
    scenario: 'india',
    mode: 'tunable',
    seed: 982_137,
    settings,
    interventions,
  } as const;
  expect(statusesOverTime(run, 16, 9).join()).not.toContain('lost,paid');
  // The count of lost writes does report the loss, and then retracts it.
  const { measurer, lostWrites, history } = simulated(run, seconds(9)).requests;
  const isLatas = ({ version }: { version: number }) => history.operation(version)!.client === 3;
  expect(measurer.foundLostWrites.items.some(isLatas)).toBe(true);
  expect(lostWrites.some(isLatas)).toBe(false);
});
