/**
 * Builds the receipts that the phones show. A receipt is made only from facts that were fixed when
 * its request finished, and from the later loss of its payment.
 */
import { balanceInReply, isAnswered } from '../history/history.ts';
import type { OperationRecord } from '../history/history.ts';
import { balanceChangeOf } from '../measure/wallet/contents.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Payment, Receipt } from './types.ts';

export const amountPaidBy = (payment: OperationRecord): number => 0 - balanceChangeOf(payment);

const STATUS_BY_OUTCOME = {
  ok: 'answered',
  declined: 'declined',
  failed: 'refused',
  unknown: 'timed-out',
} as const;

function receiptOf(simulation: Simulation, record: OperationRecord, isLost: boolean): Receipt {
  const { id, client, op, outcome, why, invokedAt, finishedAt } = record;
  const { audit } = simulation.requests.measurer.wallets;
  const hasAnswer = isAnswered(record);
  const balance = hasAnswer ? balanceInReply(record) : null;
  const correction = audit.findingOf(id)?.correction ?? 0;
  return {
    id,
    client: simulation.scenario.clients[client]!.id,
    amount: op.f === 'read' ? null : amountPaidBy(record),
    status: outcome === null ? 'waiting' : STATUS_BY_OUTCOME[outcome],
    reason: why ?? null,
    balance,
    isWrong: hasAnswer && audit.isWrong(id),
    rightBalance: balance === null || correction === 0 ? null : balance + correction,
    latency: hasAnswer ? finishedAt - invokedAt : null,
    isLost: isLost && outcome === 'ok',
  };
}

/** Returns the receipt for each client's latest request in `requests`, in the order of the clients. */
export function receiptsOf(
  simulation: Simulation,
  requests: readonly OperationRecord[],
  payments: readonly Payment[],
): Receipt[] {
  const latest = new Map(requests.map((record) => [record.client, record]));
  const lost = new Set(payments.filter(({ status }) => status === 'lost').map(({ id }) => id));
  return [...latest.values()]
    .toSorted((a, b) => a.client - b.client)
    .map((record) => receiptOf(simulation, record, lost.has(record.id)));
}
