/**
 * Splits a history into groups of sessions, such that no two groups use the same key. Each group can then be checked
 * separately under any consistency model. Checking each key separately would not be valid for all models.
 */
import type { WeakModelTransaction } from './transactions.ts';

/** Returns the indices of the transactions in each group. */
export function independentTransactionGroups(
  transactions: readonly WeakModelTransaction[],
): number[][] {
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
