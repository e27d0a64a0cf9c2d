import { expect, test } from 'vitest';
import { judgedRequestOf } from '../../../src/engine/analysis/outcomes.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import type { RunObserver } from '../../../src/engine/kernel/ports.ts';
import type { Run } from '../../../src/engine/scenario/types.ts';
import type { Simulation } from '../../../src/engine/simulation/simulation.ts';
import { countPeople } from '../../../src/engine/snapshot/counts.ts';
import { snapshotOf } from '../../../src/engine/snapshot/snapshot.ts';
import type {
  PaymentStatus,
  Receipt,
  Snapshot,
  WalletSnapshot,
} from '../../../src/engine/snapshot/types.ts';
import { walletSnapshotOf } from '../../../src/engine/snapshot/wallet.ts';
import { forAll } from '../../for-all.ts';
import { sized } from '../../tiers.ts';
import { REPAIRED_BY, drawnRuns } from '../measure/wallet/drawn-runs.ts';
import { AnswerRecount, amountOf } from '../measure/wallet/recount.ts';
import { SECOND, ms, simulated, simulationOf } from '../runs.ts';
import { WALLET } from './wallet-runs.ts';

const STEP = ms(230);
/** By this time, hinted handoff and anti-entropy have made the replicas agree. */
const SETTLED_BY = REPAIRED_BY + 12 * SECOND;

const NEXT_FATES: Readonly<Record<PaymentStatus, readonly PaymentStatus[]>> = {
  'in-flight': ['in-flight', 'in-doubt', 'paid', 'lost', 'declined', 'failed'],
  'in-doubt': ['in-doubt', 'paid', 'lost', 'failed'],
  paid: ['paid', 'lost'],
  lost: ['lost'],
  declined: ['declined'],
  failed: ['failed'],
};

/** Returns the payments that have one of the given statuses, as a bit mask. */
const paymentsWith = ({ payments }: WalletSnapshot, ...statuses: PaymentStatus[]): number =>
  payments
    .filter(({ status }) => statuses.includes(status))
    .reduce((all, { amount }) => all | amount, 0);

/** Returns the payments in each running owner's balance, as bit masks. */
function heldByOwners(simulation: Simulation): number[] {
  const opening = simulation.initialContent(WALLET.service, WALLET.key).data!;
  return simulation.replicas
    .filter(({ protocol, state }) => state && protocol.responsible(state, WALLET.key))
    .map(({ slot }) => opening - simulation.held(slot, WALLET.key)!.data!);
}

/** Notes the payments that any replica has held after any of its steps. */
class HeldPayments implements RunObserver {
  private readonly simulation: Simulation;
  ever = 0;
  /** The payments that were held since this field was last cleared. */
  lately = 0;

  constructor(simulation: Simulation) {
    this.simulation = simulation;
  }

  stepped(): void {
    for (const held of heldByOwners(this.simulation)) this.lately |= held;
    this.ever |= this.lately;
  }
}

const usesPaxos = ({ settings }: Run): boolean => settings.some(({ value }) => value === 'SERIAL');

function expectPeopleToMatch(simulation: Simulation, snapshot: Snapshot, recount: AnswerRecount) {
  const resultOf = (request: OperationRecord): string => {
    if (!recount.answers.includes(request)) return 'unanswered';
    return recount.missedBy(request) === 0 ? 'right' : 'wrong';
  };
  const finished = simulation.history
    .filter(({ outcome, byHand }) => outcome !== null && !byHand)
    .toSorted((a, b) => a.finishedIndex - b.finishedIndex);
  const latest = new Map(finished.map((request) => [request.client, request]));
  const results = new Map([...latest].map(([client, request]) => [client, resultOf(request)]));
  expect(snapshot.people.map((person) => person.isBackground && person.latest?.result)).toEqual(
    simulation.scenario.clients.map(({ workload }, client) => !!workload && results.get(client)),
  );
  const count = (result: string): number =>
    [...results.values()].filter((other) => other === result).length;
  expect(countPeople(snapshot)).toEqual({
    asked: results.size,
    answered: count('right') + count('wrong'),
    right: count('right'),
    wrong: count('wrong'),
  });
}

function expectSumToMatch(simulation: Simulation, wallet: WalletSnapshot, recount: AnswerRecount) {
  const subtracted = paymentsWith(wallet, 'paid', 'lost');
  const undecided = paymentsWith(wallet, 'in-flight', 'in-doubt');
  expect(wallet.payments.map(({ amount }) => amount)).toEqual(
    simulation.manualOperations.map(amountOf).filter((amount) => amount > 0),
  );
  expect(recount.knownBefore(Infinity) & ~subtracted, 'known, but not subtracted').toBe(0);
  const most = recount.opening - subtracted;
  expect(wallet.trueBalance).toEqual({ least: most - undecided, most });
}

function expectReceiptToMatch(simulation: Simulation, receipt: Receipt, recount: AnswerRecount) {
  const request = simulation.operation(receipt.id)!;
  if (!recount.answers.includes(request)) {
    expect(receipt).toMatchObject({ balance: null, isWrong: false, rightBalance: null });
    return;
  }
  const told = recount.toldIn(request);
  const missed = recount.missedBy(request);
  const rightBalance = missed === 0 ? null : told - missed;
  expect(receipt).toMatchObject({ balance: told, isWrong: missed !== 0, rightBalance });
  // *Why?* must give the same amount as the phone.
  expect(judgedRequestOf(simulation, request).shouldBe ?? null).toBe(rightBalance);
}

function expectOnlyAllowedChanges(before: WalletSnapshot, after: WalletSnapshot): void {
  before.payments.forEach(({ status, amount }, nth) =>
    expect(NEXT_FATES[status], `₹${amount} was ${status}`).toContain(after.payments[nth]!.status),
  );
  for (const receipt of after.receipts) {
    const old = before.receipts.find(({ id }) => id === receipt.id);
    if (old && old.status !== 'waiting')
      expect(receipt).toEqual({ ...old, isLost: old.isLost || receipt.isLost });
  }
}

test('the people, the sum and the receipts agree with a recount, at every moment of drawn runs', async () => {
  const statusesSeen = new Set<PaymentStatus>();
  let mostPayments = 0;
  await forAll(sized(40, 1500), drawnRuns(), (run) => {
    const simulation = simulationOf(run);
    const held = new HeldPayments(simulation);
    simulation.watch(held);
    let wallet = snapshotOf(simulation, WALLET).wallet!;
    while (simulation.now < SETTLED_BY) {
      const before = wallet;
      held.lately = 0;
      simulation.runUntil(simulation.now + (simulation.now < REPAIRED_BY ? STEP : 3 * SECOND));
      const snapshot = snapshotOf(simulation, WALLET);
      const recount = new AnswerRecount(simulation);
      wallet = snapshot.wallet!;
      expectPeopleToMatch(simulation, snapshot, recount);
      expectSumToMatch(simulation, wallet, recount);
      for (const receipt of wallet.receipts) expectReceiptToMatch(simulation, receipt, recount);
      expectOnlyAllowedChanges(before, wallet);
      const struckOut = paymentsWith(before, 'failed', 'declined');
      expect(held.lately & struckOut, 'struck out, but held later').toBe(0);
      // Paxos can choose a payment before any replica stores it.
      const subtracted = paymentsWith(wallet, 'paid', 'lost') & ~recount.knownBefore(Infinity);
      if (!usesPaxos(run)) expect(subtracted & ~held.ever, 'subtracted, but never held').toBe(0);
      for (const { status } of wallet.payments) statusesSeen.add(status);
    }
    // The replicas now hold exactly the payments that are paid and not lost.
    expect(new Set(heldByOwners(simulation))).toEqual(new Set([paymentsWith(wallet, 'paid')]));
    // A value that only a minority of acceptors has accepted waits for the next conditional write.
    if (!usesPaxos(run)) expect(paymentsWith(wallet, 'in-flight', 'in-doubt')).toBe(0);
    mostPayments = Math.max(mostPayments, wallet.payments.length);
  });
  expect([...statusesSeen].toSorted()).toEqual(Object.keys(NEXT_FATES).toSorted());
  expect(mostPayments).toBeGreaterThan(10);
});

test('where strangers pay too, the sum does not depend on when snapshots were taken', async () => {
  await forAll(sized(15, 500), drawnRuns({ path: 'traffic', value: 'light' }), (run) => {
    const walletOf = (of: Simulation) => walletSnapshotOf(of, WALLET.service, WALLET.key)!;
    let watched = simulationOf(run);
    while (watched.now < REPAIRED_BY) {
      watched.runUntil(watched.now + STEP);
      const { trueBalance } = walletOf(watched);
      if (watched.now % (10 * STEP) === 0) watched = watched.clone();
      // If the run has only ever used a log, the leading replica holds the true balance.
      if (run.mode !== 'cp' || run.interventions.some(({ kind }) => kind === 'switch')) continue;
      const opening = watched.initialContent(WALLET.service, WALLET.key).data!;
      const applied = opening - Math.max(...heldByOwners(watched));
      if (watched.replicas.every(({ boots, up }) => up && boots === 1))
        expect(trueBalance.most).toBe(applied);
    }
    expect(walletOf(watched)).toEqual(walletOf(simulated(run, watched.now)));
  });
});
