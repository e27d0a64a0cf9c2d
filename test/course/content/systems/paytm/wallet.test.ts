import { describe, expect, test } from 'vitest';
import { transferableSharesKind } from '../../../../../src/engine/datatypes/counter/shares.ts';
import { DATA_KINDS } from '../../../../../src/engine/datatypes/index.ts';
import { ledgerOf } from '../../../../../src/engine/datatypes/ledger/record.ts';
import type { Ledger } from '../../../../../src/engine/datatypes/ledger/record.ts';
import type { DataKind } from '../../../../../src/engine/datatypes/record.ts';
import type { Content, Json } from '../../../../../src/engine/model.ts';
import { ms } from '../../../../engine/runs.ts';
import { A_OFF, BALANCE, CALM, CITIES } from './random-runs.ts';
import {
  balancesOf,
  findFailingPlan,
  script,
  threeCityScenario,
  started,
  startWithFaults,
  acknowledgedRupees,
  wallet,
} from './random-runs.ts';
import type { FaultPlan } from './random-runs.ts';
import { sized } from '../../../../tiers.ts';

const { ledger } = DATA_KINDS;
const LIMIT = 100;
const AGREED = CALM + ms(7000);
const LONG = 3_600_000;

const buggyLedger = (wrong: (right: DataKind) => Partial<DataKind>): DataKind => ({
  ...ledger,
  under: (options) => {
    const right = { ...ledger, ...ledger.under!(options) };
    return { ...right, ...wrong(right) };
  },
});

/** The lowest balance reached in a run, either on a replica or as implied by the acknowledged payments. */
function lowest(plan: FaultPlan, limit: number | 'share', kind: DataKind): number {
  const run = startWithFaults(plan, wallet({ join: 'merge', limit }), { ledger: kind });
  let least = BALANCE;
  for (let time = 0; time <= CALM + ms(3000); time += ms(250)) {
    run.runUntil(time);
    least = Math.min(least, ...balancesOf(run, 'wallet'));
  }
  return Math.min(least, BALANCE - acknowledgedRupees(run));
}

describe('a ledger in which each replica may spend only its own share of the balance (escrow)', () => {
  const belowZero = (kind: DataKind, runs: number) =>
    findFailingPlan(
      (plan) => lowest({ ...plan, switches: plan.switches.slice(0, 1) }, 'share', kind) >= 0,
      runs,
    );

  test(
    'the balance never goes below zero under random faults, even if the mode switches to CP once',
    { timeout: LONG },
    async () => {
      expect(await belowZero(ledger, sized(25, 10_000))).toBeNull();
    },
  );

  // This test checks acknowledged payments, not the balance: leaving CP mode can overdraw it with uncommitted payments.
  test(
    'acknowledged payments never total more than the initial balance, even across a switch to CP and back',
    { timeout: LONG },
    async () => {
      const overpaid = await findFailingPlan(
        (plan) => {
          const switches = [plan.seed % 3000, 3000 + (plan.seed % 2999)].map((at) => at + 1);
          const run = startWithFaults(
            { ...plan, switches },
            wallet({ join: 'merge', limit: 'share' }),
          );
          run.runUntil(CALM + ms(3000));
          return acknowledgedRupees(run) <= BALANCE;
        },
        sized(8, 2000),
      );
      expect(overpaid).toBeNull();
    },
  );

  const withRights = (content: Content, held: Content | undefined): Content => {
    const { from, entries } = ledgerOf(content);
    const state: Ledger = { from, entries, ...(held && { rights: held }) };
    return { ...content, is: state as unknown as Json };
  };
  test.each<[string, (right: DataKind) => Partial<DataKind>]>([
    [
      'a replica recomputes its share from whatever balance it sees',
      ({ change }) => ({
        change: (seen, asked, at) =>
          change(withRights(seen, transferableSharesKind.initial(seen.data!)), asked, at),
      }),
    ],
    [
      'a replica still spends the part of its share that it gave away',
      ({ change }) => ({
        change: (seen, asked, at) => {
          const { is, data } = ledgerOf(seen).rights ?? {};
          const { gifts } = (is ?? {}) as { gifts?: { given: [pair: number, amount: number][] } };
          if (!gifts) return change(seen, asked, at);
          const given = gifts.given.filter(([pair]) => pair >> 8 !== at.replica);
          const kept = { data: data!, is: { ...(is as object), gifts: { ...gifts, given } } };
          return change(withRights(seen, kept), asked, at);
        },
      }),
    ],
    ['no snapshot is taken at a mode switch', () => ({ move: (content) => content })],
  ])('the balance goes below zero when this bug is injected: %s', async (_, wrong) => {
    expect(await belowZero(buggyLedger(wrong), sized(300, 2000))).not.toBeNull();
  });

  test('a replica that has spent its share gets more from the other replicas, unless it is cut off', () => {
    const run = started(threeCityScenario(wallet({ join: 'merge', limit: 'share' })));
    const { act, pay, answers } = script(run);
    pay(100, 'wallet-a', 201);
    pay(200, 'wallet-a', 200);
    pay(300, 'wallet-a', 1);
    // After rebalancing, client `wallet-a` may spend about a third of the remaining Rs 400, so Rs 132 succeeds.
    pay(1500, 'wallet-a', 132);
    act(1600, { kind: 'cut', fibres: A_OFF });
    pay(5000, 'wallet-a', 1);
    expect(answers(6000)).toEqual(['share-limit', 'ok', 'share-limit', 'ok', 'share-limit']);
    expect(balancesOf(run, 'wallet')).toEqual([268, 268, 268]);
  });
});

describe('a ledger with a spending limit for partitions', () => {
  const beyond = (kind: DataKind, runs: number) =>
    findFailingPlan(
      // Disable mode switches, because CP mode does not enforce the spending limit.
      (plan) => lowest({ ...plan, switches: [] }, LIMIT, kind) >= -LIMIT * (CITIES.length - 1),
      runs,
    );

  test(
    'the overdraft never exceeds the spending limit × (number of replicas − 1)',
    { timeout: LONG },
    async () => {
      expect(await beyond(ledger, sized(12, 3000))).toBeNull();
    },
  );

  test.each<[string, (right: DataKind) => Partial<DataKind>]>([
    ['the limit is not enforced', () => ({ change: ledger.change })],
    [
      'a replica assumes that its peers already hold all of its payments',
      ({ change }) => ({
        change: (seen, asked, at) => change(seen, asked, { ...at, others: [seen, seen] }),
      }),
    ],
  ])(
    'random runs detect an injected bug that lets the ledger be overdrawn too far: %s',
    async (_, wrong) => {
      expect(await beyond(buggyLedger(wrong), 300)).not.toBeNull();
    },
  );

  test('refuses payments over the limit while a replica is cut off, and accepts them again after the heal', () => {
    const run = started(threeCityScenario(wallet({ join: 'merge', limit: LIMIT })));
    const { act, pay, answers } = script(run);
    pay(100, 'wallet-b', 100);
    act(1000, { kind: 'cut', fibres: A_OFF });
    pay(2000, 'wallet-b', 100);
    pay(3000, 'wallet-b', 1);
    act(4000, { kind: 'heal', fibres: A_OFF });
    pay(5000, 'wallet-b', 100);
    expect(answers(6000)).toEqual(['ok', 'ok', 'partition-limit', 'ok']);
  });

  test('a restarted replica refuses payments until it learns which payments the other replicas hold', () => {
    const run = started(threeCityScenario(wallet({ join: 'merge', limit: LIMIT })));
    const { act, pay, answers } = script(run);
    pay(100, 'wallet-b', 100);
    act(1000, { kind: 'crash', host: 'b' });
    act(1100, { kind: 'restart', host: 'b' });
    pay(1200, 'wallet-b', 100);
    pay(9000, 'wallet-b', 100);
    expect(answers(10_000)).toEqual(['ok', 'partition-limit', 'ok']);
  });
});

describe('a payment ledger whose replicas merge by taking the union of their entries', () => {
  const forgetting = (kind: DataKind, runs: number) =>
    findFailingPlan((plan) => {
      const run = startWithFaults(plan, wallet({ join: 'merge' }), { ledger: kind });
      run.runUntil(AGREED);
      const books = run.replicas.map(({ slot }) =>
        ledgerOf(run.held(slot, 'wallet')!).entries.map(({ id }) => id),
      );
      const paid = run.history.filter(({ outcome }) => outcome === 'ok');
      const isOnce = (id: number): boolean => books[0]!.filter((one) => one === id).length === 1;
      return new Set(books.map(String)).size === 1 && paid.every(({ id }) => isOnce(id));
    }, runs);

  test(
    'every replica holds each acknowledged payment exactly once',
    { timeout: LONG },
    async () => {
      expect(await forgetting(ledger, sized(12, 3000))).toBeNull();
    },
  );

  test('never replicates a payment if the replica crashes before syncing it to disk', () => {
    const base = threeCityScenario(wallet({ join: 'merge', limit: 'share' }));
    const disk = { kind: 'constant', micros: ms(150) } as const;
    const run = started({ ...base, hosts: base.hosts.map((host) => ({ ...host, disk })) });
    const { act, pay, answers } = script(run);
    pay(100, 'wallet-a', 200);
    act(200, { kind: 'crash', host: 'a' });
    act(210, { kind: 'cut', fibres: A_OFF });
    act(220, { kind: 'restart', host: 'a' });
    pay(300, 'wallet-b', 200);
    pay(300, 'wallet-c', 200);
    pay(3500, 'wallet-a', 200);
    act(4000, { kind: 'heal', fibres: A_OFF });
    answers(10_000);
    expect(balancesOf(run, 'wallet')).toEqual([0, 0, 0]);
  });

  test('with an injected bug that keeps the longer ledger instead of merging, payments are lost', async () => {
    const size = (content: Content): number => ledgerOf(content).entries.length;
    const longer = buggyLedger(() => ({ join: (a, b) => (size(a) < size(b) ? b : a) }));
    expect(await forgetting(longer, 100)).not.toBeNull();
  });
});
