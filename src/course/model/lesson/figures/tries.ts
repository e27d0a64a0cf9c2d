/**
 * Computes the lesson figure that lists a client's attempts to send a payment. For each attempt,
 * the figure shows the request id, how the leader handled the request, and the reply.
 */
import type { RunObserver } from '../../../../engine/kernel/ports.ts';
import type { OperationId, Outcome } from '../../../../engine/model.ts';
import { walletPaymentAmount } from '../../../../engine/reading/debits.ts';
import { leaderOf } from '../../../../engine/simulation/leader.ts';
import type { ObservedRun } from '../short-forms.ts';
import { manualPaymentsIn, freshSimulationOf } from './replay.ts';

interface PaymentTry {
  readonly id: OperationId;
  readonly amount: number;
  /**
   * The operation ids in the leader's log when this attempt arrived, or null if it never reached
   * the leader.
   */
  idsSeen: readonly OperationId[] | null;
  /** The balance after this attempt's debit, or null if it debited nothing. */
  balance: number | null;
  answer: Outcome | null;
}

export interface PaymentAttemptsData {
  readonly client: string;
  readonly leader: string | null;
  /** True if the client automatically retried a payment. */
  readonly isRetried: boolean;
  readonly tries: readonly PaymentTry[];
  /** The total amount that was debited. */
  readonly taken: number;
}

/**
 * Replays the run and records the attempts of the first client that paid. Returns null if no client
 * paid.
 */
export function paymentAttemptsFigureData(seen: ObservedRun): PaymentAttemptsData | null {
  const [first] = manualPaymentsIn(seen);
  if (!first) return null;
  const own = seen.history.filter(
    (operation) => operation.client === first.client && walletPaymentAmount(operation),
  );
  const tries: PaymentTry[] = [];
  const latest = (id?: OperationId) => tries.findLast((attempt) => attempt.id === id);
  const leads = (slot: number): boolean => simulation.facts(slot)?.role === 'leader';
  const observer: RunObserver = {
    sent({ from, serves: id }) {
      const payment = from < 0 && own.find((operation) => operation.id === id);
      if (!payment) return;
      // A client sends again only after giving up on the previous attempt, so mark that attempt's
      // outcome as unknown.
      if (tries.length > 0) tries.at(-1)!.answer ??= 'unknown';
      tries.push({
        id,
        amount: walletPaymentAmount(payment),
        idsSeen: null,
        balance: null,
        answer: null,
      });
    },
    delivered({ to, serves, kind }) {
      const arrived = latest(serves);
      if (arrived && to >= 0 && ['request', 'forward'].includes(kind) && leads(to))
        arrived.idsSeen ??= simulation.inside(to)!.operations.filter((id) => id !== 0);
    },
    stepped(_, slot) {
      // Do nothing before the first attempt. This also avoids using `simulation` before it is
      // assigned: replicas already take steps, and so call this method, inside the simulation's
      // constructor.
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
  const simulation = freshSimulationOf(seen, {}, observer);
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
