/**
 * The bill of a system that says yes first: each case in which what people were told and what the books say
 * differ. Cases are found payment by payment; `told` and `covered` are counted apart, from answers alone and
 * from balances alone, and the cases add up to their difference at every moment of every run.
 */
import { ledgerOf } from '../data/ledger/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { Key, Micros, OperationId } from '../model.ts';
import { booksIn } from './books.ts';
import type { Book, Kept, Way } from './books.ts';

export const CONFLICT_KINDS = [
  'below-zero', // several paid from the same rupees: owed to the wallet
  'forgotten', //  told "paid", and overwritten: never taken
  'declined', //   told yes, and declined by the bank after that
  'waiting', //    told yes, and not in the books yet
  'untold', //     in the books, and nobody was told "paid"
  'late', //       missed its batch, and is paid by now: nothing is owed
] as const;
export type ConflictKind = (typeof CONFLICT_KINDS)[number];

export interface Paid {
  readonly id: OperationId;
  readonly client: string;
  readonly site: string;
  readonly at: Micros;
  /** Rupees; below 0: put in. */
  readonly amount: number;
}

export interface Conflict {
  readonly kind: ConflictKind;
  readonly way: Way;
  readonly key: Key;
  /** One; of a wallet below zero, all that some payer had not heard of. In their order. */
  readonly payments: readonly Paid[];
  /** Rupees that it adds to the difference. */
  readonly rupees: number;
  /** Of a wallet below zero: the balance before those payments. */
  readonly from?: number;
  /** Of what was paid late. */
  readonly paidAt?: Micros;
}

export interface Bill {
  readonly conflicts: readonly Conflict[];
  /** Rupees of which people were told that they are paid, or will be. */
  readonly told: number;
  /** Rupees that have left accounts which had them. */
  readonly covered: number;
}

/** An order that is accepted a moment before a batch is not late for taking the next. */
const ON_ITS_WAY: Micros = 1_000_000;

export function amountOf({ op }: OperationRecord): number {
  if (op.f !== 'update' || op.change.kind === 'act') return 0;
  return op.change.kind === 'pay' ? op.change.amount : -op.change.amount;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);

type Case = Omit<Conflict, 'way' | 'key' | 'payments'> & { of: readonly OperationRecord[] };

function caseOf(one: OperationRecord, { booked, mayCome, every = Infinity }: Book): Case | null {
  const { fate, batch = 0 } = booked.get(one.id) ?? {};
  const [of, rupees] = [[one], amountOf(one)];
  if (one.outcome !== 'ok')
    return fate === 'taken' ? { kind: 'untold', of, rupees: -rupees } : null;
  if (fate === 'refused') return { kind: 'declined', of, rupees };
  if (fate !== 'taken') return { kind: mayCome(one.id) ? 'waiting' : 'forgotten', of, rupees };
  const isLate = batch - one.invokedAt > every + ON_ITS_WAY;
  return isLate ? { kind: 'late', of, rupees: 0, paidAt: batch } : null;
}

/** An account that begins in debt has covered nothing of it, and is no conflict for that. */
const floorOf = (first: number): number => Math.min(0, first);

function belowZero({ asked, booked, first }: Book): Case | null {
  const taken = asked.filter(({ id }) => booked.get(id)?.fate === 'taken');
  const left = first - sum(taken.map(amountOf));
  const short = floorOf(first) - left;
  if (short <= 0) return null;
  const lastOfEach = new Map(taken.map((one) => [one.replica, one]));
  const knew = [...lastOfEach.values()].map(
    ({ seen }) => new Set(seen && ledgerOf(seen).entries.map(({ id }) => id)),
  );
  const of = taken.filter(({ id }) => knew.some((ids) => !ids.has(id)));
  return { kind: 'below-zero', of, rupees: short, from: left + sum(of.map(amountOf)) };
}

/** Conflicts by kind, and of one kind by their first payment. `books`: of these accounts alone. */
export function billOf(run: Kept, books: readonly Book[] = booksIn(run)): Bill {
  const { clients, sites } = run.scenario;
  const paid = (one: OperationRecord): Paid => ({
    id: one.id,
    client: clients[one.client]!.id,
    site: sites[one.place]!.id,
    at: one.invokedAt,
    amount: amountOf(one),
  });
  const conflicts = books.flatMap((book) =>
    [belowZero(book), ...book.asked.map((one) => caseOf(one, book))]
      .filter((found) => found !== null)
      .map(({ of, ...found }): Conflict => {
        return { ...found, way: book.way, key: book.key, payments: of.map(paid) };
      }),
  );
  const rank = ({ kind }: Conflict): number => CONFLICT_KINDS.indexOf(kind);
  const answered = books.flatMap(({ asked }) => asked.filter(({ outcome }) => outcome === 'ok'));
  return {
    conflicts: conflicts.sort((a, b) => rank(a) - rank(b) || a.payments[0]!.at - b.payments[0]!.at),
    told: sum(answered.map(amountOf)),
    covered: sum(books.map(({ first, balance }) => first - Math.max(floorOf(first), balance))),
  };
}

export const rupeesOf = (conflicts: readonly Conflict[]): number =>
  sum(conflicts.map(({ rupees }) => rupees));
