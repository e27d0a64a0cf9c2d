/**
 * The data type of a notice board: a register that holds the latest announcement. Clients write it
 * without reading it first.
 */
import type { Content } from '../../model.ts';
import type { DataKind } from '../record.ts';

const max = (a: Content, b: Content): Content => ({ data: Math.max(a.data!, b.data!) });

export const noticeBoardKind: DataKind = {
  name: 'board',
  initial: (data) => ({ data }),
  change: (_, change) => (change.kind === 'act' ? null : { data: change.amount }),
  // The `greatest` variant keeps the largest value written (a max-register). It suits values that
  // only increase, such as a time or an order's status.
  greatest: {
    mergesWrites: true,
    change: (seen, change) => (change.kind === 'act' ? null : max(seen, { data: change.amount })),
    join: max,
    missing: ({ data }, asked) =>
      asked.filter(
        ({ change, outcome }) => outcome === 'ok' && change.kind !== 'act' && change.amount > data!,
      ).length,
  },
};
