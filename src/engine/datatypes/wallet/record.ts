/**
 * The data type of a wallet: a balance in whole rupees. A payment that would make the balance
 * negative is refused.
 */
import type { DataKind, DataKindLookup } from '../record.ts';

export const walletKind: DataKind = {
  name: 'wallet',
  initial: (data) => ({ data }),
  change: ({ data }, change) => {
    const balance = data ?? 0;
    if (change.kind === 'add') return { data: balance + change.amount };
    if (change.kind === 'act' || balance < change.amount) return null;
    return { data: balance - change.amount };
  },
};

/** A data type lookup that treats every key as a wallet. */
export const walletKindForEveryKey: DataKindLookup = () => walletKind;
