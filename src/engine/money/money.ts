/**
 * Accounts for all the money in a scenario with several banks, to check that none is created or
 * lost.
 *
 * The balances and postings (debits and credits) are read from one replica of each bank. The stage
 * of each payment is read from the service that coordinates the payment.
 *
 * Money that was debited but not credited counts as in transit while its payment is unfinished.
 * Once the payment has finished, such money has either been paid to an outside party or been lost.
 */
import { greatest } from 'd3-array';
import { DATA_KINDS } from '../datatypes/index.ts';
import { accountOf, overdraftFromCancelledCredits } from '../datatypes/account/record.ts';
import type { Posting } from '../datatypes/account/record.ts';
import { calleeOf, paymentsOf } from '../datatypes/flow/record.ts';
import type { Payment } from '../datatypes/flow/record.ts';
import { isFinalStage } from '../datatypes/flow/table.ts';
import { isFinalInterbankStage } from '../datatypes/flow/tables.ts';
import type { InterbankStage } from '../datatypes/flow/tables.ts';
import { paymentStepId } from '../datatypes/record.ts';
import type { DataKind } from '../datatypes/record.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import { replicasOnSurvivingBranch } from '../measure/branches.ts';
import { parentOperationId } from '../model.ts';
import type { Key, OperationId } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Scenario, ServiceSettings } from '../scenario/types.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

type Running = Pick<Simulation, 'scenario' | 'replicas'>;

const COORDINATOR_KINDS: readonly string[] = [
  DATA_KINDS.payments,
  DATA_KINDS.saga,
  DATA_KINDS['two-phase'],
].map(({ name }) => name);

function keysWhere(service: ServiceSettings, is: (kind: DataKind) => boolean): readonly Key[] {
  const kindOf = dataKindLookupFor(service);
  return Object.keys(service.initial).filter((key) => is(kindOf(key)));
}

/** Returns the keys of a service that are bank accounts. */
export const accountKeysOf = (service: ServiceSettings): readonly Key[] =>
  keysWhere(service, ({ name, unit }) => name === DATA_KINDS.account.name && !unit);
const payersAt = (service: ServiceSettings): readonly Key[] =>
  keysWhere(service, ({ name }) => COORDINATOR_KINDS.includes(name));

interface PaymentPostings {
  /** True if the payer's account was debited, or the amount is on hold. */
  readonly taken: boolean;
  readonly given: boolean;
  /** In two-phase commit, the banks that have prepared and are waiting for the decision. */
  readonly ready: readonly string[];
}

/** An account whose holder spent money from an incoming payment that was later cancelled. */
export interface SpentCancelledCredit {
  readonly account: Key;
  readonly rupees: number;
  readonly balance: number;
}

export interface MoneyTotals {
  /** The total rupees in all accounts: now (`onAccounts`) and at the start of the run (`atFirst`). */
  readonly onAccounts: number;
  readonly atFirst: number;
  /** The amount, in rupees, that unfinished payments have debited but not yet credited. */
  readonly onTheWay: number;
  /**
   * The amount, in rupees, that was paid to parties outside the scenario. For example, a card sale
   * debits the customer, but the shop has no simulated account.
   */
  readonly paidOut: number;
  /**
   * The net change in the total amount of money since the start, in rupees. It is negative if money
   * was lost.
   */
  readonly made: number;
  readonly spentCredits: readonly SpentCancelledCredit[];
  readonly posted: (payment: OperationId) => PaymentPostings;
  readonly change: (account: Key) => number | undefined;
}

export type LedgerReplica = Pick<ReplicaView, 'protocol' | 'state'>;

export const lastAppliedIndexOf = ({ protocol, state }: LedgerReplica): number =>
  protocol.facts(state!).lastApplied;

const running = (replicas: readonly ReplicaView[], service: number): readonly ReplicaView[] =>
  replicasOnSurvivingBranch(
    replicas.filter((replica) => replica.service === service && replica.state),
  );

/**
 * Returns the service's replica with the highest applied log index, or undefined if all its
 * replicas are down.
 */
function furthestReplica(
  replicas: readonly ReplicaView[],
  service: number,
): ReplicaView | undefined {
  return greatest(running(replicas, service), lastAppliedIndexOf);
}

/**
 * Returns the service's leader. Returns undefined if there is no leader, or if another running
 * replica has applied more of the log.
 *
 * The most advanced follower is no substitute for a leader. A replica that has since crashed may
 * have applied entries that this follower lacks, so the follower's balances could be out of date.
 */
function upToDateLeader(
  replicas: readonly ReplicaView[],
  service: number,
): ReplicaView | undefined {
  const source = furthestReplica(replicas, service);
  const most = source ? Math.max(1, lastAppliedIndexOf(source)) : Infinity;
  return running(replicas, service).find(
    (replica) =>
      replica.protocol.facts(replica.state!).role === 'leader' &&
      lastAppliedIndexOf(replica) >= most,
  );
}

const isDoneOrHeld = (take: Posting | undefined): boolean =>
  take?.status === 'done' || take?.status === 'held';

type LedgerReplicaOf = (service: number) => LedgerReplica | undefined;

/**
 * Returns a function that tells where a payment's debited but uncredited money is: in transit, paid to an outside
 * party, or lost.
 */
function destinations({ services }: Scenario, replicaOf: LedgerReplicaOf) {
  const known = new Map<OperationId, 'paidOut' | 'gone'>();
  for (const [index, service] of Object.values(services).entries()) {
    const source = replicaOf(index);
    if (!source) continue;
    const kindOf = dataKindLookupFor(service);
    for (const key of Object.keys(service.initial)) {
      const { flow } = kindOf(key);
      if (!flow) continue;
      // `paysOut` is true if this kind of payment credits no simulated account, and so sends the
      // money to an outside party.
      const paysOut = Object.values(flow.calls).every((call) => {
        if (!call.act.endsWith('give')) return true;
        const callee = calleeOf(call, key);
        return dataKindLookupFor(services[callee.service] ?? {})(callee.key).unit !== undefined;
      });
      for (const { id, stage } of paymentsOf(source.protocol.held(source.state!, key))) {
        const { reply, atRisk } = flow.stages[stage]!;
        const isPaidOut = paysOut && reply === 'ok' && !atRisk;
        if (isFinalStage(flow, stage)) known.set(id, isPaidOut ? 'paidOut' : 'gone');
      }
    }
  }
  return (payment: OperationId) => known.get(payment) ?? 'onTheWay';
}

/** Totals the money from the bank leaders' ledgers. Returns null if a bank has no leader. */
export const moneyTotalsOf = ({ scenario, replicas }: Running): MoneyTotals | null =>
  moneyTotalsFromReplicas(
    scenario,
    (service) => upToDateLeader(replicas, service),
    (service) => furthestReplica(replicas, service),
  );

/**
 * Totals the money in all banks. `bankerOf` picks the replica to read for each bank. `callerOf`
 * picks the replica to read for each payment service.
 */
export function moneyTotalsFromReplicas(
  scenario: Scenario,
  bankerOf: LedgerReplicaOf,
  callerOf = bankerOf,
): MoneyTotals | null {
  const spentCredits: SpentCancelledCredit[] = [];
  const postings = new Map<OperationId, Posting>();
  /** Maps the id of each posting (a debit or credit) that is on hold to the bank that holds the amount. */
  const holders = new Map<OperationId, string>();
  const changes = new Map<Key, number>();
  let onAccounts = 0;
  let atFirst = 0;
  for (const [index, [bank, service]] of Object.entries(scenario.services).entries()) {
    const accounts = accountKeysOf(service);
    if (accounts.length === 0) continue;
    const source = bankerOf(index);
    if (!source) return null;
    for (const key of accounts) {
      const account = accountOf(source.protocol.held(source.state!, key));
      atFirst += service.initial[key]!;
      onAccounts += account.balance;
      changes.set(key, account.balance - service.initial[key]!);
      const rupees = overdraftFromCancelledCredits(account, service.initial[key]!);
      if (rupees > 0) spentCredits.push({ account: key, rupees, balance: account.balance });
      for (const posting of account.postings) {
        postings.set(posting.id, posting);
        if (posting.status === 'held') holders.set(posting.id, bank);
      }
    }
  }
  const posted = (payment: OperationId): PaymentPostings => ({
    taken: isDoneOrHeld(postings.get(paymentStepId(payment, 0))),
    given: postings.get(paymentStepId(payment, 1))?.status === 'done',
    ready: [0, 1].flatMap((step) => holders.get(paymentStepId(payment, step)) ?? []),
  });
  const destinationOf = destinations(scenario, callerOf);
  const away = { onTheWay: 0, paidOut: 0, gone: 0 };
  /** For each payment, the money that has been debited but not yet credited. */
  const owed = new Map<OperationId, number>();
  for (const posting of postings.values()) {
    const { id, amount, status } = posting;
    if (amount < 0 ? isDoneOrHeld(posting) : status === 'done')
      owed.set(parentOperationId(id), (owed.get(parentOperationId(id)) ?? 0) - amount);
  }
  for (const [payment, rupees] of owed) away[destinationOf(payment)] += Math.max(0, rupees);
  const { onTheWay, paidOut } = away;
  const made = onAccounts + onTheWay + paidOut - atFirst;
  const change: MoneyTotals['change'] = (key) => changes.get(key);
  return { onAccounts, atFirst, onTheWay, paidOut, made, spentCredits, posted, change };
}

function paymentsAt(
  { protocol, state }: LedgerReplica,
  payers: readonly Key[],
): readonly Payment<InterbankStage>[] {
  // Use a plain loop, because `flatMap` is several times slower and the UI calls this function
  // often.
  const all: Payment<InterbankStage>[] = [];
  for (const key of payers) all.push(...paymentsOf<InterbankStage>(protocol.held(state!, key)));
  return all;
}

export function coordinatedPaymentsIn({
  scenario,
  replicas,
}: Running): readonly Payment<InterbankStage>[] {
  return Object.values(scenario.services).flatMap((service, index) => {
    const source = furthestReplica(replicas, index);
    return source ? paymentsAt(source, payersAt(service)) : [];
  });
}

export const openPaymentsIn = (run: Running): readonly Payment<InterbankStage>[] =>
  coordinatedPaymentsIn(run).filter(({ stage }) => !isFinalInterbankStage(stage));
