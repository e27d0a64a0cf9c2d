/** Payments between banks at one moment, as plain data: the books, what waits, and the last payment of each phone. */
import { paymentsOf } from '../data/flow/record.ts';
import type { Payment } from '../data/flow/record.ts';
import { isOver } from '../data/flow/tables.ts';
import type { SwitchStage as Stage } from '../data/flow/tables.ts';
import { bankOf, fieldsOf } from '../data/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Hop } from '../measure/ways.ts';
import type { Key, Micros, OperationId } from '../model.ts';
import type { Awaited } from '../protocol/record.ts';
import type { Flows } from './flows.ts';
import { accountsAt, moneyIn, payersAt, paymentsAt, paymentsIn } from './money.ts';
import type { Money, Posted } from './money.ts';
import type { Simulation } from './simulation.ts';

/** What phones were told, and of those that were Pending what came of them at the switch. */
export interface Tally {
  /** Payments that their phones no longer wait for, and those of them that had a yes or a no in time. */
  readonly asked: number;
  readonly answered: number;
  /** Refused by an open circuit breaker. */
  readonly turnedAway: number;
  readonly werePending: number;
  /** Phones that still say so. */
  readonly pending: number;
  readonly paidLate: number;
  /** Given back, or never taken. */
  readonly returnedLate: number;
  /** When the switch heard the last word of a bank about one of them; 0: of none yet. */
  readonly lastKnownAt: Micros;
  /** Payments that need nothing of the bank that was silent most often, since it first was; null: none was. */
  readonly bystanders: (Pick<Tally, 'asked' | 'answered'> & { readonly bank: string }) | null;
}

/** What a phone has learned since its payment was Pending. */
export interface Learned {
  readonly checks: number;
  readonly nextAt: Micros | null;
  /** What the last answer said, and when; `stage` null: the switch knew nothing of it. */
  readonly last: { readonly stage: Stage | null; readonly at: Micros } | null;
  readonly told: string | null;
}

export interface Followed extends Pick<
  OperationRecord,
  'id' | 'invokedAt' | 'finishedAt' | 'outcome' | 'why'
> {
  readonly from: Key;
  readonly to: Key;
  readonly amount: number;
  /** Null: it was never Pending. */
  readonly learned: Learned | null;
  /** Earlier payments of the same phone that are Pending. */
  readonly earlier: number;
  // The rest is what only we know.
  /** Null: it has not come to the switch. */
  readonly stage: Stage | null;
  readonly way: readonly Hop[];
  /** Null: the books cannot be read now. */
  readonly posted: Posted | null;
  /** When the switch asks a bank again; null: it waits for none. */
  readonly againAt: Micros | null;
  /** Since when the switch knows how it ended; null: it does not, or asked no bank. */
  readonly knownAt: Micros | null;
}

export interface BankSeen {
  readonly service: string;
  /** The account that its signs show: that of the first phone there, else its first. */
  readonly account: Key;
  /** Calls of the switch that it has not answered. */
  readonly calls: number;
  /** Null: the switch has none, or no leader. */
  readonly breaker: Awaited['breaker'] | null;
}

export interface PaymentsSeen {
  readonly money: Omit<Money, 'posted' | 'change'> | null;
  readonly tally: Tally;
  readonly banks: readonly BankSeen[];
  /** By slot: at a bank the balance of `account`, at the switch its open payments; null: down, or neither. */
  readonly signs: readonly (number | null)[];
  /** By client id, the last payment of each phone that has made one. */
  readonly phones: Readonly<Record<string, Followed>>;
}

type Watched = Omit<Flows, 'payments'>;
type Known = ReadonlyMap<OperationId, Payment<Stage>>;

const wishIn = ({ op }: OperationRecord) =>
  op.f === 'update' ? fieldsOf(op.change, 'pay-to') : null;

const lastAnswerAt = (way: readonly Hop[]): Micros =>
  Math.max(0, ...way.map(({ answer }) => answer?.at ?? 0));

const isPending = (flows: Watched, id: OperationId): boolean => flows.inquiry(id)?.told === null;

export const isAnswered = ({ outcome }: OperationRecord): boolean =>
  outcome === 'ok' || outcome === 'declined';

/** Whether a payment is from that bank, or to it. */
export const needsBank = (record: OperationRecord, bank: string): boolean =>
  [record.op.key, String(wishIn(record)?.['to'])].some((address) => bankOf(address) === bank);

function bystandersOf(closed: readonly OperationRecord[], flows: Watched): Tally['bystanders'] {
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
  return { bank, asked: others.length, answered: others.filter(isAnswered).length };
}

function tallyOf(asked: readonly OperationRecord[], known: Known, flows: Watched): Tally {
  const closed = asked.filter(({ outcome }) => outcome !== null);
  const late = closed.filter(({ outcome }) => outcome === 'unknown');
  const ended = late.flatMap(({ id }) => known.get(id) ?? []).filter(({ stage }) => isOver(stage));
  const paidLate = ended.filter(({ stage }) => stage === 'paid').length;
  return {
    asked: closed.length,
    answered: closed.filter(isAnswered).length,
    turnedAway: closed.filter(({ why }) => why === 'breaker-open').length,
    werePending: late.length,
    pending: late.filter(({ id }) => isPending(flows, id)).length,
    paidLate,
    returnedLate: ended.length - paidLate,
    lastKnownAt: ended.reduce((last, { id }) => Math.max(last, lastAnswerAt(flows.way(id))), 0),
    bystanders: bystandersOf(closed, flows),
  };
}

function learnedOf(flows: Watched, id: OperationId): Learned | null {
  const inquiry = flows.inquiry(id);
  if (!inquiry) return null;
  const { checks, nextAt, seen, told } = inquiry;
  const stage =
    (seen && paymentsOf<Stage>(seen.content).find((one) => one.id === id)?.stage) ?? null;
  return { checks, nextAt, last: seen && { stage, at: seen.at }, told };
}

/** `own`: all payments of one phone. */
function followed(
  own: readonly OperationRecord[],
  known: Known,
  money: Money | null,
  flows: Watched,
): Followed {
  const record = own.at(-1)!;
  const { id, invokedAt, finishedAt, outcome, why, op, service } = record;
  const wish = wishIn(record)!;
  const to = String(wish['to']);
  const stage = known.get(id)?.stage ?? null;
  const way = flows.way(id);
  const again = [op.key, to]
    .flatMap((address) => flows.awaited(service, bankOf(address))?.calls ?? [])
    .filter(({ call }) => way.some((hop) => hop.call === call))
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
    way,
    amount: Number(wish['amount']),
    learned: learnedOf(flows, id),
    earlier: own.filter((one) => one !== record && isPending(flows, one.id)).length,
    posted: money?.posted(id) ?? null,
    againAt: again.length > 0 ? Math.min(...again) : null,
    knownAt: (stage !== null && isOver(stage) && lastAnswerAt(way)) || null,
  };
}

function banksOf({ scenario }: Simulation, caller: string, flows: Watched): readonly BankSeen[] {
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

function signsOf(simulation: Simulation, banks: readonly BankSeen[]): PaymentsSeen['signs'] {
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

/** Null: no service is a switch between banks. Of several switches, banks tell what the first waits for. */
export function paymentsSeen(simulation: Simulation, flows: Watched): PaymentsSeen | null {
  const { scenario, history, hands } = simulation;
  const [caller] = Object.entries(scenario.services).find(([, one]) => payersAt(one)[0]) ?? [];
  if (caller === undefined) return null;
  const money = moneyIn(simulation);
  const known = new Map(paymentsIn(simulation).map((payment) => [payment.id, payment]));
  const banks = banksOf(simulation, caller, flows);
  const byHand = hands.filter(wishIn);
  const phones = [...new Set(byHand.map(({ client }) => client))].map((index) => {
    const own = byHand.filter(({ client }) => client === index);
    return [scenario.clients[index]!.id, followed(own, known, money, flows)] as const;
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
    tally: tallyOf(history.filter(wishIn), known, flows),
    banks,
    signs: signsOf(simulation, banks),
    phones: Object.fromEntries(phones),
  };
}
