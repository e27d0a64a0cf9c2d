/** A notice board: a register that holds the latest announcement, written without reading. */
import type { Content } from '../../model.ts';
import type { Kind } from '../record.ts';

const max = (a: Content, b: Content): Content => ({ data: Math.max(a.data!, b.data!) });

export const board: Kind = {
  name: 'board',
  initial: (data) => ({ data }),
  change: (_, change) => (change.kind === 'act' ? null : { data: change.amount }),
  // A max-register, for values that only increase, such as a time or an order's status.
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
