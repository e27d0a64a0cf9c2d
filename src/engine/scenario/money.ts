/** Where the money is: what banks have posted for each payment, beside how far the service between them says it is. */
import { KINDS } from '../data/index.ts';
import { accountOf, spentOfCancelled } from '../data/account/record.ts';
import type { Posting } from '../data/account/record.ts';
import { paymentsOf } from '../data/flow/record.ts';
import type { Payment } from '../data/flow/record.ts';
import { hasEnded } from '../data/flow/table.ts';
import { isOver } from '../data/flow/tables.ts';
import type { SwitchStage } from '../data/flow/tables.ts';
import { stepId } from '../data/record.ts';
import type { Kind } from '../data/record.ts';
import type { ReplicaView } from '../kernel/ports.ts';
import { wishOf } from '../model.ts';
import type { Key, OperationId } from '../model.ts';
import { kindsAmong } from './kinds.ts';
import type { Simulation } from './simulation.ts';
import type { Scenario, ServiceSettings } from './types.ts';

type Running = Pick<Simulation, 'scenario' | 'replicas'>;

const kindsOf = kindsAmong(KINDS);
const SWITCHES: readonly string[] = [KINDS.payments, KINDS.saga, KINDS['two-phase']].map(
  ({ name }) => name,
);

function keysWhere(service: ServiceSettings, is: (kind: Kind) => boolean): readonly Key[] {
  const kindOf = kindsOf(service);
  return Object.keys(service.initial).filter((key) => is(kindOf(key)));
}

/** The keys of a service that are accounts, and those that are what somebody asked a switch to pay. */
export const accountsAt = (service: ServiceSettings): readonly Key[] =>
  keysWhere(service, ({ name }) => name === KINDS.account.name);
export const payersAt = (service: ServiceSettings): readonly Key[] =>
  keysWhere(service, ({ name }) => SWITCHES.includes(name));

/** What banks have done for one payment. */
export interface Posted {
  /** From the payer's account: for good, or held until it is decided. */
  readonly taken: boolean;
  readonly given: boolean;
  /** What the payer's bank had taken is back; the payee's bank has undone its part, or will not do it. */
  readonly returned: boolean;
  readonly cancelled: boolean;
  /** Banks that have said they are ready, and wait for the decision. */
  readonly ready: readonly string[];
}

/** An account that paid with a credit which was cancelled afterwards. */
export interface SpentCredit {
  readonly account: Key;
  readonly rupees: number;
  readonly balance: number;
}

export interface Money {
  /** Rupees on all accounts, and what was there at the start. */
  readonly onAccounts: number;
  readonly atFirst: number;
  /** Taken for a payment that is still open, and not given yet. */
  readonly onTheWay: number;
  /** Taken by flows that credit nobody, such as card sales: shops have no accounts here. */
  readonly paidOut: number;
  /** Beyond what there was at the start; below 0: gone. */
  readonly made: number;
  readonly spentCredits: readonly SpentCredit[];
  readonly posted: (payment: OperationId) => Posted;
  /** Rupees by which an account has grown since the start. */
  readonly change: (account: Key) => number | undefined;
}

/** What books are read from. */
export type Keeper = Pick<ReplicaView, 'protocol' | 'state'>;

export const applied = ({ protocol, state }: Keeper): number => protocol.facts(state!).lastApplied;

/** The copy of a service that has applied most; undefined if all are down. */
function ahead(replicas: readonly ReplicaView[], service: number): ReplicaView | undefined {
  return replicas
    .filter((replica) => replica.service === service && replica.state)
    .reduce<ReplicaView | undefined>(
      (best, one) => (best && applied(best) >= applied(one) ? best : one),
      undefined,
    );
}

/** A leader that has applied most. Without one, a copy that is down may have applied more than any shows. */
function bookkeeper(replicas: readonly ReplicaView[], service: number): ReplicaView | undefined {
  const copy = ahead(replicas, service);
  const most = copy ? Math.max(1, applied(copy)) : Infinity;
  return replicas.find(
    (one) =>
      one.service === service &&
      one.state &&
      one.protocol.facts(one.state).role === 'leader' &&
      applied(one) >= most,
  );
}

const counts = (take: Posting | undefined): boolean =>
  take?.fate === 'done' || take?.fate === 'held';

/** An undo that came first has no amount. */
const isReturned = (take: Posting | undefined): boolean =>
  take?.fate === 'undone' && take.amount !== 0;

type KeeperOf = (service: number) => Keeper | undefined;

/** Where the money is that a bank has taken for a payment, and that no account has got. */
function destinations({ services }: Scenario, keeperOf: KeeperOf) {
  const known = new Map<OperationId, 'paidOut' | 'gone'>();
  for (const [index, service] of Object.values(services).entries()) {
    const copy = keeperOf(index);
    if (!copy) continue;
    const kindOf = kindsOf(service);
    for (const key of Object.keys(service.initial)) {
      const { flow } = kindOf(key);
      if (!flow) continue;
      // A flow that credits no account pays somebody outside the scenario.
      const paysOut = Object.values(flow.calls).every(({ act }) => !act.endsWith('give'));
      for (const { id, stage } of paymentsOf(copy.protocol.held(copy.state!, key))) {
        const { reply, atRisk } = flow.stages[stage]!;
        const isPaidOut = paysOut && reply === 'ok' && !atRisk;
        if (hasEnded(flow, stage)) known.set(id, isPaidOut ? 'paidOut' : 'gone');
      }
    }
  }
  return (payment: OperationId) => known.get(payment) ?? 'onTheWay';
}

/** By the books of the banks. Null: one of them has no leader, and its books cannot be read. */
export const moneyIn = ({ scenario, replicas }: Running): Money | null =>
  moneyBy(
    scenario,
    (service) => bookkeeper(replicas, service),
    (service) => ahead(replicas, service),
  );

/** `bankerOf`: the copy of a bank whose books count. `callerOf`: that of a service with flows, which may lag. */
export function moneyBy(scenario: Scenario, bankerOf: KeeperOf, callerOf = bankerOf): Money | null {
  const spentCredits: SpentCredit[] = [];
  const postings = new Map<OperationId, Posting>();
  /** The bank of each posting that is held. */
  const holders = new Map<OperationId, string>();
  const changes = new Map<Key, number>();
  let [onAccounts, atFirst] = [0, 0];
  for (const [index, [bank, service]] of Object.entries(scenario.services).entries()) {
    const accounts = accountsAt(service);
    if (accounts.length === 0) continue;
    const copy = bankerOf(index);
    if (!copy) return null;
    for (const key of accounts) {
      const account = accountOf(copy.protocol.held(copy.state!, key));
      atFirst += service.initial[key]!;
      onAccounts += account.balance;
      changes.set(key, account.balance - service.initial[key]!);
      const rupees = spentOfCancelled(account, service.initial[key]!);
      if (rupees > 0) spentCredits.push({ account: key, rupees, balance: account.balance });
      for (const posting of account.postings) {
        postings.set(posting.id, posting);
        if (posting.fate === 'held') holders.set(posting.id, bank);
      }
    }
  }
  const posted = (payment: OperationId): Posted => ({
    taken: counts(postings.get(stepId(payment, 0))),
    given: postings.get(stepId(payment, 1))?.fate === 'done',
    returned: isReturned(postings.get(stepId(payment, 0))),
    cancelled: postings.get(stepId(payment, 1))?.fate === 'undone',
    ready: [0, 1].flatMap((step) => holders.get(stepId(payment, step)) ?? []),
  });
  const destinationOf = destinations(scenario, callerOf);
  const away = { onTheWay: 0, paidOut: 0, gone: 0 };
  /** By payment: its debits less its credits. */
  const owed = new Map<OperationId, number>();
  for (const posting of postings.values()) {
    const { id, amount, fate } = posting;
    if (amount < 0 ? counts(posting) : fate === 'done')
      owed.set(wishOf(id), (owed.get(wishOf(id)) ?? 0) - amount);
  }
  for (const [payment, rupees] of owed) away[destinationOf(payment)] += Math.max(0, rupees);
  const { onTheWay, paidOut } = away;
  const made = onAccounts + onTheWay + paidOut - atFirst;
  const change: Money['change'] = (key) => changes.get(key);
  return { onAccounts, atFirst, onTheWay, paidOut, made, spentCredits, posted, change };
}

/** The payments that one copy of a switch has applied. */
export function paymentsAt(
  { protocol, state }: Keeper,
  payers: readonly Key[],
): readonly Payment<SwitchStage>[] {
  // The page asks five times a second, and flatMap takes several times as long.
  const all: Payment<SwitchStage>[] = [];
  for (const key of payers) all.push(...paymentsOf<SwitchStage>(protocol.held(state!, key)));
  return all;
}

/** As far as the copies of each switch that are up know. */
export function paymentsIn({ scenario, replicas }: Running): readonly Payment<SwitchStage>[] {
  return Object.values(scenario.services).flatMap((service, index) => {
    const copy = ahead(replicas, index);
    return copy ? paymentsAt(copy, payersAt(service)) : [];
  });
}

/** Those whose end the switch does not know yet. */
export const openIn = (run: Running): readonly Payment<SwitchStage>[] =>
  paymentsIn(run).filter(({ stage }) => !isOver(stage));
