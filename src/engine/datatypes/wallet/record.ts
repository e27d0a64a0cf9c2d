/** A balance in whole rupees. A payment that would make it negative is refused. */
import type { Kind, KindOf } from '../record.ts';

export const wallet: Kind = {
  name: 'wallet',
  initial: (data) => ({ data }),
  change: ({ data }, change) => {
    const balance = data ?? 0;
    if (change.kind === 'add') return { data: balance + change.amount };
    if (change.kind === 'act' || balance < change.amount) return null;
    return { data: balance - change.amount };
  },
};

export const allWallets: KindOf = () => wallet;
