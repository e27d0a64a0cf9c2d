/** Each time that a phone sent a payment: its id, what the leader made of it, and what came back. */
import type { RunObserver } from '../../../../engine/kernel/ports.ts';
import type { OperationId, Outcome } from '../../../../engine/model.ts';
import { paidBy } from '../../../../engine/reading/debits.ts';
import { leaderOf } from '../../../../engine/simulation/leader.ts';
import type { ObservedRun } from '../short-forms.ts';
import { paymentsIn, restarted } from './replay.ts';

interface PaymentTry {
  readonly id: OperationId;
  readonly amount: number;
  /** The ids in the leader's log when this try reached it. Null if it never did. */
  idsSeen: readonly OperationId[] | null;
  /** The balance after this try's debit. Null if it debited nothing. */
  balance: number | null;
  answer: Outcome | null;
}

export interface TriesRun {
  readonly client: string;
  readonly leader: string | null;
  /** True if the phone sent a payment again by itself. */
  readonly isRetried: boolean;
  readonly tries: readonly PaymentTry[];
  readonly taken: number;
}

/** Follows the first phone that paid. Null if none did. */
export function triesOf(seen: ObservedRun): TriesRun | null {
  const [first] = paymentsIn(seen);
  if (!first) return null;
  const own = seen.history.filter((one) => one.client === first.client && paidBy(one));
  const tries: PaymentTry[] = [];
  const latest = (id?: OperationId) => tries.findLast((attempt) => attempt.id === id);
  const leads = (slot: number): boolean => simulation.facts(slot)?.role === 'leader';
  const observer: RunObserver = {
    sent({ from, serves: id }) {
      const payment = from < 0 && own.find((one) => one.id === id);
      if (!payment) return;
      // A phone sends again only if it has given up on an answer.
      if (tries.length > 0) tries.at(-1)!.answer ??= 'unknown';
      tries.push({ id, amount: paidBy(payment), idsSeen: null, balance: null, answer: null });
    },
    delivered({ to, serves, kind }) {
      const arrived = latest(serves);
      if (arrived && to >= 0 && ['request', 'forward'].includes(kind) && leads(to))
        arrived.idsSeen ??= simulation.inside(to)!.operations.filter((id) => id !== 0);
    },
    stepped(_, slot) {
      // Replicas also take a step while the simulation is being created.
      if (tries.length === 0) return;
      const held = simulation.held(slot, seen.key);
      const debited = latest(held?.id);
      if (debited && !tries.some(({ id, balance }) => id === debited.id && balance !== null))
        debited.balance = held!.data;
    },
    responded(_, __, id, { outcome }) {
      const answered = latest(id);
      if (answered) answered.answer ??= outcome;
    },
  };
  const simulation = restarted(seen, {}, observer);
  simulation.runUntil(seen.simulation.now);
  for (const { id, outcome } of own) if (latest(id)) latest(id)!.answer = outcome;
  return {
    client: simulation.scenario.clients[first.client]!.id,
    leader: leaderOf(simulation, seen.service),
    isRetried: own.some(({ id }) => simulation.firstTry(id) !== undefined),
    tries,
    taken: tries.reduce((sum, { amount, balance }) => sum + (balance === null ? 0 : amount), 0),
  };
}
