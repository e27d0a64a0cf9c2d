/** Finds the payments in the balance of a merging wallet, whose value lists them all. */
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { Content, OperationId } from '../../model.ts';
import type { BalanceContents } from './contents.ts';

const NO_PAYMENTS = { id: INITIAL_VERSION_ID, count: 0, change: 0 };

/** `paymentsIn` is the data type's function that lists the payments in a value. */
export function createLedgerContents(
  paymentsIn: (content: Content) => readonly OperationId[],
): BalanceContents {
  // Many answers show the same value, and each answer is asked about many payments.
  const cache = new WeakMap<Content, ReadonlySet<OperationId>>();
  return {
    split: (value) => ({ recent: paymentsIn(value), older: NO_PAYMENTS }),
    includes(value, payment) {
      let payments = cache.get(value);
      if (!payments) cache.set(value, (payments = new Set(paymentsIn(value))));
      return payments.has(payment);
    },
  };
}
