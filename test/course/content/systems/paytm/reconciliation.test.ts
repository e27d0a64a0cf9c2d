import { expect, test } from 'vitest';
import type { Simulation } from '../../../../../src/library.ts';
import {
  reconcileAccounts,
  totalRupeesOf,
} from '../../../../../src/engine/money/reconciliation.ts';
import { paytmScenario } from '../../../../../src/course/content/systems/paytm/scenario.ts';
import { ms } from '../../../../engine/runs.ts';
import { A_OFF, BALANCE, CALM, balancesOf, findFailingPlan, cards, neft } from './random-runs.ts';
import {
  script,
  threeCityScenario,
  started,
  startWithFaults,
  acknowledgedRupees,
  wallet,
} from './random-runs.ts';
import { sized } from '../../../../tiers.ts';

const SETTLED = CALM + ms(15_000);

const SERVICE_SETUPS = {
  'CRDT wallet': wallet({ join: 'merge', limit: 300 }),
  'last-write-wins wallet': wallet({}),
  'escrow wallet': wallet({ join: 'merge', limit: 'share' }),
  'card terminals': cards(300),
  'batched bank transfers': neft(),
};

/**
 * Rupees acknowledged as paid but not deducted from the balance, computed independently of the engine. A negative
 * balance counts as zero. NaN if the replicas disagree.
 */
function difference(run: Simulation): number {
  const [[service, { initial }]] = Object.entries(run.scenario.services) as [
    [string, Simulation['scenario']['services'][string]],
  ];
  const [balance, ...others] = new Set(balancesOf(run, service));
  if (others.length > 0) return Number.NaN;
  return acknowledgedRupees(run) - (Object.values(initial)[0]! - Math.max(0, balance!));
}

const addsUp = (run: Simulation): boolean => {
  const bill = reconcileAccounts(run);
  return (
    totalRupeesOf(bill.conflicts) === bill.confirmed - bill.covered &&
    bill.confirmed === acknowledgedRupees(run)
  );
};

const kindsIn = new Set<string>();

test.each(Object.entries(SERVICE_SETUPS))(
  'for the payment method “%s”, reconciliation accounts for every rupee that was acknowledged as paid but never debited',
  { timeout: 3_600_000 },
  async (_, services) => {
    const wrong = await findFailingPlan(
      (plan) => {
        const run = startWithFaults(plan, services);
        for (let time = ms(300); time < CALM; time += ms(700)) {
          run.runUntil(time);
          if (!addsUp(run)) return false;
          for (const { kind } of reconcileAccounts(run).conflicts) kindsIn.add(kind);
        }
        run.runUntil(SETTLED);
        const { conflicts } = reconcileAccounts(run);
        for (const { kind } of conflicts) kindsIn.add(kind);
        const isOver = conflicts.every(({ kind }) => kind !== 'waiting');
        return isOver && addsUp(run) && totalRupeesOf(conflicts) === difference(run);
      },
      sized(10, 1000),
    );
    expect(wrong).toBeNull();
  },
);

// The reconciliation test above uses the same random runs, and would pass vacuously if they had no conflicts.
test('the randomized reconciliation runs above cover every kind of payment conflict', () => {
  expect([...kindsIn].sort()).toEqual([
    'below-zero',
    'declined',
    'forgotten',
    'late',
    'untold',
    'waiting',
  ]);
});

test('without faults, reconciliation finds no conflicts in a CP wallet', () => {
  const calm = { seed: 1, loss: 0, transport: 'tcp', disk: 0, troubles: [], switches: [] } as const;
  const run = startWithFaults(
    { ...calm, troubles: [], switches: [] },
    wallet({ join: 'merge' }, 'cp'),
  );
  run.runUntil(SETTLED);
  expect(reconcileAccounts(run)).toEqual({
    conflicts: [],
    confirmed: acknowledgedRupees(run),
    covered: acknowledgedRupees(run),
  });
  expect(acknowledgedRupees(run)).toBeGreaterThan(BALANCE - 150);
});

function kindsAt(run: Simulation, at: number): string[] {
  run.runUntil(ms(at));
  return reconcileAccounts(run).conflicts.map(({ kind }) => kind);
}

test('a payment stored only on a crashed replica is not reported as lost until it is overwritten', () => {
  const run = started(threeCityScenario(wallet({})));
  const { act, pay } = script(run);
  act(100, { kind: 'cut', fibres: A_OFF });
  pay(500, 'wallet-a', 100);
  pay(600, 'wallet-b', 200);
  act(1000, { kind: 'crash', host: 'a' });
  act(2000, { kind: 'restart', host: 'a' });
  act(2000, { kind: 'heal', fibres: A_OFF });
  act(20_000, { kind: 'crash', host: 'a' });
  expect([1500, 19_000, 21_000].map((at) => kindsAt(run, at))).toEqual([
    ['waiting'],
    ['forgotten'],
    ['forgotten'],
  ]);
});

test('a committed payment is not reported as lost while restarted replicas have yet to apply it', () => {
  const run = started(threeCityScenario(wallet({ join: 'merge' }, 'cp')));
  const { act, pay, answers } = script(run);
  pay(3000, 'wallet-b', 200);
  for (const host of ['a', 'b', 'c']) {
    act(4000, { kind: 'crash', host });
    act(4100, { kind: 'restart', host });
  }
  expect(answers(3900)).toEqual(['ok']);
  expect([4110, 10_000].map((at) => kindsAt(run, at))).toEqual([['waiting'], []]);
});

test('reconciliation reports no conflict for a wallet that starts with a negative balance', () => {
  const { wallet: service } = wallet({ join: 'merge' });
  const run = started(threeCityScenario({ wallet: { ...service!, initial: { wallet: -100 } } }));
  const { pay, answers } = script(run);
  pay(100, 'wallet-a', 50);
  expect(answers(1000)).toEqual(['insufficient']);
  expect(reconcileAccounts(run)).toEqual({ conflicts: [], confirmed: 0, covered: 0 });
});

test('reconciling the Paytm system lists each conflict with the client, site and time of the payments involved', () => {
  const clients = paytmScenario.clients.filter(({ workload }) => !workload);
  const run = started({ ...paytmScenario, clients });
  run.runUntil(ms(55_000));
  const idAt = (at: number) => run.history.find(({ invokedAt }) => invokedAt === ms(at))!.id;
  expect(reconcileAccounts(run).conflicts).toEqual([
    {
      kind: 'below-zero',
      way: 'wallet',
      key: 'wallet',
      from: 300,
      rupees: 100,
      payments: [
        { id: idAt(25_000), client: 'kabir', site: 'delhi', at: ms(25_000), amount: 200 },
        { id: idAt(27_000), client: 'divya', site: 'bengaluru', at: ms(27_000), amount: 200 },
      ],
    },
    {
      kind: 'declined',
      way: 'card',
      key: 'cards:family',
      rupees: 300,
      payments: [
        { id: idAt(32_000), client: 'kabir-card', site: 'delhi', at: ms(32_000), amount: 300 },
      ],
    },
  ]);
});
