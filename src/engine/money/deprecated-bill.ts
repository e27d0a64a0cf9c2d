/** Computes the deprecated `bill` field of `measures()`, which named metrics (`Reading`) have replaced. */
import type { Measures } from '../measure/measures.ts';
import { booksIn } from './balances.ts';
import type { Booked, LedgerSource } from './balances.ts';
import { reconcile, wasOffline } from './reconciliation.ts';
import type { Reconciliation } from './reconciliation.ts';

export interface Fared extends Partial<Booked> {
  readonly offline: boolean;
}

export interface BillSeen extends Reconciliation {
  /** `asked` is the number of finished payments; `approved` counts those that succeeded. */
  readonly asked: number;
  readonly approved: number;
  /** Each interactive client's last payment, by client id. */
  readonly phones: Readonly<Record<string, Fared>>;
}

export interface PartMeasures extends Measures {
  readonly bill?: BillSeen;
}

export function releasedBill(run: LedgerSource, service: string): BillSeen {
  const books = booksIn(run).filter(({ homeService }) => homeService === service);
  const all = books.flatMap(({ clientUpdates, postings, paymentMethod }) =>
    clientUpdates.map((one) => ({ one, booked: postings, way: paymentMethod })),
  );
  const phones = all
    .filter(({ one }) => one.byHand)
    .map(({ one, booked, way }): [string, Fared] => [
      run.scenario.clients[one.client]!.id,
      { ...booked.get(one.id), offline: way === 'card' && wasOffline(one) },
    ]);
  return {
    ...reconcile(run, books),
    asked: all.filter(({ one }) => one.outcome !== null).length,
    approved: all.filter(({ one }) => one.outcome === 'ok').length,
    phones: Object.fromEntries(phones),
  };
}
