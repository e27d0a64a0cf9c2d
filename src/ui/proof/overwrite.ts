/** Traces a payment that last write wins discarded, and the balance that replaced it, back to the last balance they share. */
import type { LostWrite, OperationRecord } from '../../engine/internal.ts';
import type { EvidenceContext } from '../wording/evidence.ts';
import { writeVerb } from '../wording/phone-text.ts';
import { separation } from './separation.ts';
import type { Periods } from './separation.ts';

/** Payments that were each made from the balance that the one before had left. */
export interface PaymentChain {
  /** The one to name. */
  readonly payment: OperationRecord;
  /** What the last of them left. */
  readonly balance: number;
  /** The side of the partition that `payment` was made on. Null if no partition kept the two chains apart. */
  readonly side: string | null;
}

export interface Overwrite {
  readonly cause: 'partition' | 'race' | 'lag';
  readonly startBalance: number;
  readonly lost: PaymentChain;
  readonly retained: PaymentChain;
}

/** An update, and then the updates that it builds on, latest first. */
export function ancestryOf(
  operations: EvidenceContext['operations'],
  id: number,
): Set<OperationRecord> {
  const chain = new Set<OperationRecord>();
  let one = operations.get(id);
  // A user's protocol can report versions that lead in a circle.
  while (one && !chain.has(one)) {
    chain.add(one);
    one = one.seen && operations.get(one.seen.id);
  }
  return chain;
}

export const isPayment = (one: OperationRecord): boolean => writeVerb(one) === 'pay';

export const isPaid = (one: OperationRecord): boolean => isPayment(one) && one.outcome === 'ok';

/** The last payment that was confirmed before `until` and builds on `first`, or else `first` itself. */
function latestAfter(
  operations: EvidenceContext['operations'],
  first: OperationRecord,
  until: number,
): OperationRecord {
  const chain = new Set([first.id]);
  let latest = first;
  for (const one of operations.values()) {
    if (!one.seen || !chain.has(one.seen.id) || !isPaid(one) || one.finishedAt >= until) continue;
    chain.add(one.id);
    if (one.finishedAt > latest.finishedAt) latest = one;
  }
  return latest;
}

/** Null if the write was lost in another way, or if the replies do not show where both balances came from. */
export function overwriteOf(
  { scenario, operations }: Pick<EvidenceContext, 'scenario' | 'operations'>,
  periods: Periods,
  loss: LostWrite,
): Overwrite | null {
  if (loss.cause !== 'concurrent-lww') return null;
  const ofLost = ancestryOf(operations, loss.version);
  const ofRetained = ancestryOf(operations, loss.replacedBy);
  const lost = [...ofLost].filter((one) => !ofRetained.has(one));
  const retained = [...ofRetained].filter((one) => !ofLost.has(one));
  const payment = lost[0];
  const winner = retained[0];
  const first = lost.at(-1);
  const rivalFirst = retained.at(-1);
  if (!payment || !winner || !first || !rivalFirst || ![...lost, ...retained].every(isPaid))
    return null;
  const startBalance = first.seen?.data;
  if (startBalance == null || first.seen?.id !== rivalFirst.seen?.id) return null;
  if (payment.data === undefined || winner.data === undefined) return null;

  const span = [Math.min(first.invokedAt, rivalFirst.invokedAt), loss.at] as const;
  const healed = periods.filter(({ until }) => until !== null && until <= loss.at);
  const apartFrom = (one: OperationRecord) => separation(scenario, healed, [payment, one], span);
  const isApart = retained.some(apartFrom);
  // Both sides went on paying, and their boards showed their last balances when the repair came.
  const repairedAt = (isApart && healed.findLast((one) => one.sides.length > 1)?.until) || 0;
  const lastLost = latestAfter(operations, payment, repairedAt);
  const lastRetained = latestAfter(operations, winner, repairedAt);
  const isNewer = lastRetained.finishedAt > lastLost.finishedAt;
  const own = [...ancestryOf(operations, (isNewer ? lastRetained : winner).id)].filter(
    (one) => one.byHand && !ofLost.has(one),
  );
  // Unless it is the user's, the payment to name is the one that the list of lost writes names.
  const rival = [...own, ...retained].find(apartFrom) ?? own[0] ?? winner;
  const sides = apartFrom(rival)?.map(({ name }) => name);
  const isAtOnce =
    lost.length + retained.length === 2 &&
    payment.invokedAt < winner.finishedAt &&
    winner.invokedAt < payment.finishedAt;
  return {
    cause: sides ? 'partition' : isAtOnce ? 'race' : 'lag',
    startBalance,
    lost: { payment, balance: (isNewer ? lastLost : payment).data!, side: sides?.[0] ?? null },
    retained: {
      payment: rival,
      balance: (isNewer ? lastRetained : winner).data!,
      side: sides?.[1] ?? null,
    },
  };
}
