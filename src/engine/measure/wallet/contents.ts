/**
 * Defines how the wallet audit finds out which payments a balance includes. A plain wallet has a
 * tree of versions (version-tree.ts), and a merging wallet lists its payments (ledger-contents.ts).
 * In this folder, a "payment" may also be a deposit.
 */
import type { OperationRecord } from '../../history/history.ts';
import { amountOf } from '../../model.ts';
import type { OperationId, Value } from '../../model.ts';

/** A number of payments, and the rupees that they add to the balance together. */
export interface PaymentTotal {
  readonly count: number;
  readonly change: number;
}

/** The payments in a balance. The recent ones are listed, and the older ones are only summed up. */
export interface SplitPayments {
  readonly recent: readonly OperationId[];
  /** `id` is the newest of the older payments, or `INITIAL_VERSION_ID` if there are none. */
  readonly older: PaymentTotal & { readonly id: OperationId };
}

export interface BalanceContents {
  /**
   * Returns the payments in `value`, or null if they cannot be determined. A payment that satisfies
   * `isOld` may be left out of `recent`, together with all the payments that it was built on. So
   * if `isOld` is true of a payment, it must be true of those too.
   */
  split(value: Value, isOld: (payment: OperationId) => boolean): SplitPayments | null;
  includes(value: Value, payment: OperationId): boolean;
}

export const isPayment = ({ op }: Pick<OperationRecord, 'op'>): boolean =>
  op.f === 'update' && op.change.kind !== 'act';

/** Returns the rupees that a payment adds to the balance. The result is positive for a deposit. */
export function balanceChangeOf({ op }: Pick<OperationRecord, 'op'>): number {
  if (op.f !== 'update') return 0;
  return op.change.kind === 'pay' ? 0 - op.change.amount : amountOf(op.change);
}
