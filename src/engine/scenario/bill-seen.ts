/** One way to pay at one moment, as plain data: its bill, and what became of the last payment of each phone. */
import { paymentsOf } from '../data/flow/record.ts';
import type { OperationRecord } from '../history/history.ts';
import { billOf } from './bill.ts';
import type { Bill } from './bill.ts';
import { booksIn } from './books.ts';
import type { Booked, Kept } from './books.ts';

export interface Fared extends Partial<Booked> {
  /** A terminal said yes without the issuer. */
  readonly offline: boolean;
}

export interface BillSeen extends Bill {
  /** Payments that their phones no longer wait for, and those of them that were told yes. */
  readonly asked: number;
  readonly approved: number;
  /** By client id, of each phone that has paid. */
  readonly phones: Readonly<Record<string, Fared>>;
}

/** Of a sale: the terminal's answer says that it approved it by itself. */
export const wasOffline = ({ id, reply }: OperationRecord): boolean =>
  paymentsOf({ data: null, is: reply?.is ?? [] }).some(
    (sale) => sale.id === id && sale.stage === 'offline',
  );

/** Of the accounts that one service keeps. */
export function billSeen(run: Kept, service: string): BillSeen {
  const books = booksIn(run).filter(({ home }) => home === service);
  const all = books.flatMap(({ asked, booked, way }) => asked.map((one) => ({ one, booked, way })));
  const phones = all
    .filter(({ one }) => one.byHand)
    .map(({ one, booked, way }): [string, Fared] => [
      run.scenario.clients[one.client]!.id,
      { ...booked.get(one.id), offline: way === 'card' && wasOffline(one) },
    ]);
  return {
    ...billOf(run, books),
    asked: all.filter(({ one }) => one.outcome !== null).length,
    approved: all.filter(({ one }) => one.outcome === 'ok').length,
    phones: Object.fromEntries(phones),
  };
}
