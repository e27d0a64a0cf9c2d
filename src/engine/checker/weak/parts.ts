/**
 * Sessions that share no key, not even through others, know nothing of each other: each such part of
 * a history may be judged alone, whatever the model. Single keys may not.
 */
import type { Transaction } from './transactions.ts';

/** Positions of the transactions of each part, in order. */
export function partsOf(transactions: readonly Transaction[]): number[][] {
  const parent = new Map<number | string, number | string>();
  const root = (of: number | string): number | string => {
    let at = of;
    for (let up = parent.get(at) ?? at; up !== at; up = parent.get(at) ?? at) {
      parent.set(at, parent.get(up) ?? up);
      at = up;
    }
    return at;
  };
  for (const { session, accesses } of transactions) {
    for (const { key } of accesses) parent.set(root(key), root(session));
  }
  const parts = new Map<number | string, number[]>();
  transactions.forEach(({ session }, position) => {
    const part = parts.get(root(session));
    if (part) part.push(position);
    else parts.set(root(session), [position]);
  });
  return [...parts.values()];
}
