/**
 * Reconciles the replies that clients received with the accounts. It finds each payment whose reply
 * disagrees with the account, and says by how much. An example is an acknowledged payment that was
 * never debited.
 */
import { sum } from 'd3-array';
import { paymentsOf } from '../datatypes/flow/record.ts';
import { ledgerOf } from '../datatypes/ledger/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Key, Micros, OperationId } from '../model.ts';
import { accountBooksOf } from './balances.ts';
import type { AccountBook, LedgerSource, PaymentMethod } from './balances.ts';

const CONFLICT_KINDS = [
  'below-zero', // Several payments spent the same money.
  'forgotten', // The payment was acknowledged, but another write overwrote it, so the account was never debited.
  'declined', // The payment was acknowledged, but the bank declined it later.
  'waiting', // The payment was acknowledged to the client, but is not yet posted to the account.
  'untold', // The payment was debited, but the client never received an acknowledgement.
  'late', // The payment was settled, but in a later settlement batch than the one in which it was due.
] as const;
type ConflictKind = (typeof CONFLICT_KINDS)[number];

interface ConflictingPayment {
  readonly id: OperationId;
  readonly client: string;
  readonly site: string;
  readonly at: Micros;
  /** The amount in rupees. It is negative for a deposit. */
  readonly amount: number;
}

/** A disagreement between what clients were told about payments and what the account shows. */
export interface PaymentConflict {
  readonly kind: ConflictKind;
  readonly way: PaymentMethod;
  readonly key: Key;
  /** The payment involved or, for an overdraft, the concurrent payments that caused it. */
  readonly payments: readonly ConflictingPayment[];
  /**
   * How many rupees this conflict contributes to the gap between the total of acknowledged payments
   * and the total of debits.
   */
  readonly rupees: number;
  /** For an overdraft (kind `below-zero`), the balance before the payments that caused it. */
  readonly from?: number;
  /** For a conflict of kind `late`, the time at which the payment was finally settled. */
  readonly paidAt?: Micros;
}

export interface Reconciliation {
  readonly conflicts: readonly PaymentConflict[];
  /** The total of the acknowledged payments, in rupees. */
  readonly confirmed: number;
  /** The total of the debits in rupees, excluding any amount by which an account was overdrawn. */
  readonly covered: number;
}

/**
 * The grace period for batched payments. A payment is late if it waits longer than the batch
 * interval plus this period.
 */
const BATCH_GRACE: Micros = 1_000_000;

export function paymentAmountOf({ op }: OperationRecord): number {
  if (op.f !== 'update' || op.change.kind === 'act') return 0;
  return op.change.kind === 'pay' ? op.change.amount : -op.change.amount;
}

type Discrepancy = Omit<PaymentConflict, 'way' | 'key' | 'payments'> & {
  operations: readonly OperationRecord[];
};

function discrepancyOf(
  payment: OperationRecord,
  { postings, mayStillBePosted, batchInterval = Infinity }: AccountBook,
): Discrepancy | null {
  const { status, batch = 0 } = postings.get(payment.id) ?? {};
  const operations = [payment];
  const rupees = paymentAmountOf(payment);
  if (payment.outcome !== 'ok')
    return status === 'taken' ? { kind: 'untold', operations, rupees: -rupees } : null;
  if (status === 'refused') return { kind: 'declined', operations, rupees };
  if (status !== 'taken')
    return { kind: mayStillBePosted(payment.id) ? 'waiting' : 'forgotten', operations, rupees };
  const isLate = batch - payment.invokedAt > batchInterval + BATCH_GRACE;
  return isLate ? { kind: 'late', operations, rupees: 0, paidAt: batch } : null;
}

/**
 * Returns the balance below which an account counts as overdrawn. The floor is normally 0. If the
 * account started with a negative balance, the floor is that balance.
 */
const floorOf = (first: number): number => Math.min(0, first);

function belowZero({ clientUpdates, postings, initialBalance }: AccountBook): Discrepancy | null {
  const taken = clientUpdates.filter(({ id }) => postings.get(id)?.status === 'taken');
  const left = initialBalance - sum(taken.map(paymentAmountOf));
  const short = floorOf(initialBalance) - left;
  if (short <= 0) return null;
  const lastOfEach = new Map(taken.map((payment) => [payment.replica, payment]));
  const knew = [...lastOfEach.values()].map(
    ({ seen }) => new Set(seen && ledgerOf(seen).entries.map(({ id }) => id)),
  );
  const operations = taken.filter(({ id }) => knew.some((ids) => !ids.has(id)));
  return {
    kind: 'below-zero',
    operations,
    rupees: short,
    from: left + sum(operations.map(paymentAmountOf)),
  };
}

/** Reconciles the accounts in `books` with the replies to clients. Discrepancies are sorted by kind. */
export function reconcileAccounts(
  run: LedgerSource,
  books: readonly AccountBook[] = accountBooksOf(run),
): Reconciliation {
  const { clients, sites } = run.scenario;
  const paid = (payment: OperationRecord): ConflictingPayment => ({
    id: payment.id,
    client: clients[payment.client]!.id,
    site: sites[payment.place]!.id,
    at: payment.invokedAt,
    amount: paymentAmountOf(payment),
  });
  const conflicts = books.flatMap((book) =>
    [belowZero(book), ...book.clientUpdates.map((update) => discrepancyOf(update, book))]
      .filter((found) => found !== null)
      .map(({ operations, ...found }): PaymentConflict => {
        return { ...found, way: book.paymentMethod, key: book.key, payments: operations.map(paid) };
      }),
  );
  const rank = ({ kind }: PaymentConflict): number => CONFLICT_KINDS.indexOf(kind);
  const answered = books.flatMap(({ clientUpdates }) =>
    clientUpdates.filter(({ outcome }) => outcome === 'ok'),
  );
  return {
    conflicts: conflicts.sort((a, b) => rank(a) - rank(b) || a.payments[0]!.at - b.payments[0]!.at),
    confirmed: sum(answered.map(paymentAmountOf)),
    covered: sum(
      books.map(
        ({ initialBalance, balance }) =>
          initialBalance - Math.max(floorOf(initialBalance), balance),
      ),
    ),
  };
}

export const totalRupeesOf = (conflicts: readonly PaymentConflict[]): number =>
  sum(conflicts.map(({ rupees }) => rupees));

/**
 * Returns true if, according to its reply, the payment terminal approved this sale while it was
 * offline.
 */
export const wasApprovedOffline = ({ id, reply }: OperationRecord): boolean =>
  paymentsOf({ data: null, is: reply?.is ?? [] }).some(
    (sale) => sale.id === id && sale.stage === 'offline',
  );
