/** Traces an answer given during a partition, and the other side's balance, back to the last balance that they share. */
import type { LostWrite, OperationRecord } from '../../engine/internal.ts';
import { askedHost } from '../wording/client-location.ts';
import type { EvidenceContext } from '../wording/evidence.ts';
import { amountAsked } from '../wording/phone-text.ts';
import { ancestryOf, isPaid } from './overwrite.ts';
import type { PaymentChain } from './overwrite.ts';
import { overlaps } from './separation.ts';
import type { Periods } from './separation.ts';

/** A side may have made no payment. */
type Chain = Omit<PaymentChain, 'payment'> & { readonly payment: OperationRecord | undefined };

/** The balances at the moment of `answer`. */
export interface Split {
  readonly answer: OperationRecord;
  readonly startBalance: number;
  /** Of the side that gave the answer. */
  readonly own: Chain;
  readonly other: Chain;
  /** The start, less every payment that it lacks. That includes those lost earlier, and a third side's. */
  readonly oneWallet: number;
}

const totalOf = (payments: readonly OperationRecord[]): number =>
  payments.reduce((sum, one) => sum + amountAsked(one), 0);

/** Null unless the answer lacks a payment of another side, and the replies show where both balances came from. */
export function splitOf(
  { scenario, operations }: Pick<EvidenceContext, 'scenario' | 'operations'>,
  periods: Periods,
  lostWrites: readonly LostWrite[],
  answer: OperationRecord,
): Split | null {
  const { id, op, seen, service, invokedAt, finishedAt } = answer;
  const isRead = op.f === 'read' && answer.outcome === 'ok';
  const balance = isRead ? seen?.data : answer.data;
  if (!seen || balance == null || !(isRead || isPaid(answer))) return null;
  const { sides = [] } =
    periods.findLast(
      (period) => period.sides.length > 1 && overlaps(period, [invokedAt, finishedAt]),
    ) ?? {};
  const sideOf = (one: OperationRecord) =>
    sides.find(({ hosts }) => hosts.includes(askedHost(scenario, one)));
  // A read need not see a payment that was confirmed while it was under way.
  const moment = isRead ? invokedAt : finishedAt;
  const confirmed = [...operations.values()]
    .filter((one) => one.service === service && one.op.key === op.key && one.op.f !== 'read')
    .filter((one) => one.outcome === 'ok' && one.finishedAt <= moment)
    .toSorted((a, b) => a.finishedIndex - b.finishedIndex);
  const gone = new Set(lostWrites.flatMap(({ version, at }) => (at <= moment ? version : [])));
  const side = sideOf(answer);
  const latest = confirmed.findLast((one) => (sideOf(one) ?? side) !== side && !gone.has(one.id));
  if (!side || !latest) return null;

  const ofOwn = ancestryOf(operations, isRead ? seen.id : id);
  const ofOther = ancestryOf(operations, latest.id);
  const own = [...ofOwn].filter((one) => !ofOther.has(one));
  const other = [...ofOther].filter((one) => !ofOwn.has(one));
  const start = other.at(-1)?.seen;
  if (start?.data == null || start.id !== (own.at(-1)?.seen ?? seen).id) return null;
  const since = operations.get(start.id)?.finishedIndex ?? -1;
  const elsewhere = confirmed.filter(
    (one) =>
      (one.finishedIndex > since || gone.has(one.id)) && !ofOwn.has(one) && !ofOther.has(one),
  );
  const payments = [...own, ...other, ...elsewhere];
  // A faulty protocol can get the subtraction itself wrong, which is another story.
  const addsUp =
    start.data - totalOf(own) === balance && start.data - totalOf(other) === latest.data;
  if (!addsUp || !payments.every(isPaid)) return null;
  const named = (chain: readonly OperationRecord[]) => chain.find((one) => one.byHand) ?? chain[0];
  return {
    answer,
    startBalance: start.data,
    own: { payment: isRead ? named(own) : answer, balance, side: side.name },
    other: { payment: named(other), balance: latest.data, side: sideOf(latest)!.name },
    oneWallet: start.data - totalOf(payments),
  };
}
