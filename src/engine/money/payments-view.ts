import { isServed } from '../measure/availability.ts';
import { paymentsOf } from '../datatypes/flow/record.ts';
import type { Payment } from '../datatypes/flow/record.ts';
import { isOver } from '../datatypes/flow/tables.ts';
import type { SwitchStage as Stage } from '../datatypes/flow/tables.ts';
import { bankOf, actionFieldsOf } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { ServiceCallHop } from '../measure/call-paths.ts';
import type { Key, Micros, OperationId } from '../model.ts';
import type { AwaitedCalls } from '../protocol/record.ts';
import type { Flows } from '../simulation/flows.ts';
import { accountsAt, moneyIn, payersAt, paymentsAt, paymentsIn } from './money.ts';
import type { Money, Posted } from './money.ts';
import type { Simulation } from '../simulation/simulation.ts';

interface PaymentTally {
  /** Number of finished payments. `answered` counts those approved or declined in time. */
  readonly asked: number;
  readonly answered: number;
  /** Payments refused by an open circuit breaker. */
  readonly turnedAway: number;
  readonly werePending: number;
  /** Payments that their clients still see as pending. */
  readonly pending: number;
  readonly paidLate: number;
  /** The number of payments that were pending at first, and were later refunded or never debited. */
  readonly returnedLate: number;
  /** The last time that a bank's reply resolved a pending payment; 0 if that never happened. */
  readonly lastKnownAt: Micros;
  /**
   * Counts the payments that do not involve `bank`, to show whether its failure affects others. Counting starts when a
   * call to `bank` first times out. Null if no call to a bank has timed out.
   */
  readonly bystanders:
    | (Pick<PaymentTally, 'asked' | 'answered'> & { readonly bank: string })
    | null;
}

interface PendingPaymentStatus {
  readonly checks: number;
  readonly nextAt: Micros | null;
  /** The latest reply to a status check, and its time. `stage` is null if the service did not know the payment. */
  readonly last: { readonly stage: Stage | null; readonly at: Micros } | null;
  readonly outcome: string | null;
}

interface TrackedPayment extends Pick<
  OperationRecord,
  'id' | 'invokedAt' | 'finishedAt' | 'outcome' | 'why'
> {
  readonly from: Key;
  readonly to: Key;
  readonly amount: number;
  /** What the client has learned from status checks; null if the payment was never pending. */
  readonly learned: PendingPaymentStatus | null;
  /** Number of this client's earlier payments that are still pending. */
  readonly earlier: number;
  // The fields below are known to the simulator but not to the client.
  /**
   * The payment's stage at the payment switch, the service that coordinates the banks. Null if it has not arrived
   * there.
   */
  readonly stage: Stage | null;
  readonly way: readonly ServiceCallHop[];
  /** What the banks have recorded for this payment, such as its debit. Null while their ledgers cannot be read. */
  readonly posted: Posted | null;
  /** When the payment's coordinator will next retry a call to a bank. Null if it awaits no bank's reply. */
  readonly againAt: Micros | null;
  /** When the payment's coordinator learned the outcome. Null if still unknown, or if no bank was called. */
  readonly knownAt: Micros | null;
}

interface BankView {
  readonly service: string;
  /** The account whose balance the map shows for this bank. */
  readonly account: Key;
  /** The number of unanswered calls to this bank from the service that coordinates payments. */
  readonly calls: number;
  /** State of the payment router's circuit breaker for this bank. Null if the router has no breaker or no leader. */
  readonly breaker: AwaitedCalls['breaker'] | null;
}

export interface PaymentsView {
  readonly money: Omit<Money, 'posted' | 'change'> | null;
  readonly tally: PaymentTally;
  readonly banks: readonly BankView[];
  /**
   * The number shown on each replica's map label, if any: a bank's balance, or the payment coordinator's count of
   * unfinished payments.
   */
  readonly signs: readonly (number | null)[];
  /** The last payment of each user-driven client that has made one, by client id. */
  readonly phones: Readonly<Record<string, TrackedPayment>>;
}

type FlowQueries = Omit<Flows, 'payments'>;
type Known = ReadonlyMap<OperationId, Payment<Stage>>;

const paymentFieldsOf = ({ op }: OperationRecord) =>
  op.f === 'update' ? actionFieldsOf(op.change, 'pay-to') : null;

const lastAnswerAt = (hops: readonly ServiceCallHop[]): Micros =>
  Math.max(0, ...hops.map(({ answer }) => answer?.at ?? 0));

const isPending = (flows: FlowQueries, id: OperationId): boolean =>
  flows.inquiry(id)?.outcome === null;

const needsBank = (record: OperationRecord, bank: string): boolean =>
  [record.op.key, String(paymentFieldsOf(record)?.['to'])].some(
    (address) => bankOf(address) === bank,
  );

function bystandersOf(
  closed: readonly OperationRecord[],
  flows: FlowQueries,
): PaymentTally['bystanders'] {
  const silences = new Map<string, { count: number; since: Micros }>();
  for (const { id } of closed) {
    for (const { service, silentAt } of flows.way(id)) {
      if (silentAt === null) continue;
      const { count = 0, since = silentAt } = silences.get(service) ?? {};
      silences.set(service, { count: count + 1, since: Math.min(since, silentAt) });
    }
  }
  const [worst] = [...silences].sort(([, a], [, b]) => b.count - a.count);
  if (!worst) return null;
  const [bank, { since }] = worst;
  const others = closed.filter((one) => one.invokedAt >= since && !needsBank(one, bank));
  return { bank, asked: others.length, answered: others.filter(isServed).length };
}

function tallyOf(
  asked: readonly OperationRecord[],
  known: Known,
  flows: FlowQueries,
): PaymentTally {
  const closed = asked.filter(({ outcome }) => outcome !== null);
  const late = closed.filter(({ outcome }) => outcome === 'unknown');
  const ended = late.flatMap(({ id }) => known.get(id) ?? []).filter(({ stage }) => isOver(stage));
  const paidLate = ended.filter(({ stage }) => stage === 'paid').length;
  return {
    asked: closed.length,
    answered: closed.filter(isServed).length,
    turnedAway: closed.filter(({ why }) => why === 'breaker-open').length,
    werePending: late.length,
    pending: late.filter(({ id }) => isPending(flows, id)).length,
    paidLate,
    returnedLate: ended.length - paidLate,
    lastKnownAt: ended.reduce((last, { id }) => Math.max(last, lastAnswerAt(flows.way(id))), 0),
    bystanders: bystandersOf(closed, flows),
  };
}

function pendingStatusOf(flows: FlowQueries, id: OperationId): PendingPaymentStatus | null {
  const inquiry = flows.inquiry(id);
  if (!inquiry) return null;
  const { checks, nextAt, seen, outcome: recordedOutcome } = inquiry;
  const stage =
    (seen && paymentsOf<Stage>(seen.content).find((one) => one.id === id)?.stage) ?? null;
  return { checks, nextAt, last: seen && { stage, at: seen.at }, outcome: recordedOutcome };
}

function trackLastPayment(
  own: readonly OperationRecord[],
  known: Known,
  money: Money | null,
  flows: FlowQueries,
): TrackedPayment {
  const record = own.at(-1)!;
  const { id, invokedAt, finishedAt, outcome, why, op, service } = record;
  const fields = paymentFieldsOf(record)!;
  const to = String(fields['to']);
  const stage = known.get(id)?.stage ?? null;
  const hops = flows.way(id);
  const again = [op.key, to]
    .flatMap((address) => flows.awaited(service, bankOf(address))?.calls ?? [])
    .filter(({ call }) => hops.some((hop) => hop.call === call))
    .map(({ nextAt }) => nextAt);
  return {
    id,
    invokedAt,
    finishedAt,
    outcome,
    why,
    from: op.key,
    to,
    stage,
    way: hops,
    amount: Number(fields['amount']),
    learned: pendingStatusOf(flows, id),
    earlier: own.filter((one) => one !== record && isPending(flows, one.id)).length,
    posted: money?.posted(id) ?? null,
    againAt: again.length > 0 ? Math.min(...again) : null,
    knownAt: (stage !== null && isOver(stage) && lastAnswerAt(hops)) || null,
  };
}

function banksOf(
  { scenario }: Simulation,
  caller: string,
  flows: FlowQueries,
): readonly BankView[] {
  const hasBreaker = scenario.services[caller]!.raft?.breaker !== undefined;
  return Object.entries(scenario.services).flatMap(([service, settings]) => {
    const accounts = accountsAt(settings);
    const phone = scenario.clients.find(({ key }) => key !== undefined && accounts.includes(key));
    const account = phone?.key ?? accounts[0];
    if (account === undefined) return [];
    const awaited = flows.awaited(caller, service);
    const breaker = (hasBreaker && awaited?.breaker) || null;
    return [{ service, account, calls: awaited?.calls.length ?? 0, breaker }];
  });
}

function signsOf(simulation: Simulation, banks: readonly BankView[]): PaymentsView['signs'] {
  const services = Object.entries(simulation.scenario.services).map(([id, settings]) => ({
    account: banks.find(({ service }) => service === id)?.account,
    payers: payersAt(settings),
  }));
  return simulation.replicas.map((replica) => {
    const { account, payers } = services[replica.service]!;
    if (account !== undefined) return simulation.held(replica.slot, account)?.data ?? null;
    if (!replica.state || payers.length === 0) return null;
    return paymentsAt(replica, payers).filter(({ stage }) => !isOver(stage)).length;
  });
}

/**
 * Builds the UI's view of interbank payments. It covers the first service in the scenario that coordinates payments
 * between banks (a payment switch). Null if there is no such service.
 */
export function paymentsViewOf(simulation: Simulation, flows: FlowQueries): PaymentsView | null {
  const { scenario, history, manualOperations } = simulation;
  const [caller] = Object.entries(scenario.services).find(([, one]) => payersAt(one)[0]) ?? [];
  if (caller === undefined) return null;
  const money = moneyIn(simulation);
  const known = new Map(paymentsIn(simulation).map((payment) => [payment.id, payment]));
  const banks = banksOf(simulation, caller, flows);
  const manualPayments = manualOperations.filter(paymentFieldsOf);
  const phones = [...new Set(manualPayments.map(({ client }) => client))].map((index) => {
    const own = manualPayments.filter(({ client }) => client === index);
    return [scenario.clients[index]!.id, trackLastPayment(own, known, money, flows)] as const;
  });
  return {
    money: money && {
      atFirst: money.atFirst,
      onAccounts: money.onAccounts,
      onTheWay: money.onTheWay,
      paidOut: money.paidOut,
      made: money.made,
      spentCredits: money.spentCredits,
    },
    tally: tallyOf(history.filter(paymentFieldsOf), known, flows),
    banks,
    signs: signsOf(simulation, banks),
    phones: Object.fromEntries(phones),
  };
}
