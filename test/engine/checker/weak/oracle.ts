/**
 * Checks weak consistency models by brute force. Tries every transaction order, with each uncertain transaction both
 * committed and aborted.
 */
import type { WeakModel } from '../../../../src/engine/checker/weak/models.ts';
import type {
  ValueOfKey,
  WeakModelTransaction,
} from '../../../../src/engine/checker/weak/transactions.ts';

type Order = (a: number, b: number) => boolean;

export function oracleHolds(
  model: WeakModel,
  transactions: readonly WeakModelTransaction[],
): boolean {
  const all = transactions.map((_, i) => i);
  const certain = all.filter((i) => transactions[i]!.certain);
  const guesses = all
    .filter((i) => !transactions[i]!.certain)
    .reduce<number[][]>((some, i) => [...some, ...some.map((each) => [...each, i])], [certain]);
  return guesses.some((there) =>
    explained(
      model,
      transactions,
      there.toSorted((a, b) => a - b),
    ),
  );
}

function explained(
  model: WeakModel,
  all: readonly WeakModelTransaction[],
  there: readonly number[],
): boolean {
  const writes = (i: number, key: string): readonly ValueOfKey[] =>
    all[i]!.accesses.filter((accesse) => accesse.f === 'write' && accesse.key === key).map(
      (e) => e.value,
    );
  /**
   * Maps each transaction to its reads of other transactions' writes, as [key, writer] pairs, or to null if a read is
   * impossible.
   */
  const reads = new Map(there.map((i) => [i, outside(i)]));
  function outside(by: number): readonly (readonly [key: string, from: number])[] | null {
    const own = new Map<string, ValueOfKey>();
    const found: [string, number][] = [];
    for (const { f, key, value } of all[by]!.accesses) {
      if (f === 'write') own.set(key, value);
      else if (own.has(key)) {
        if (own.get(key) !== value) return null;
      } else if (value === null) found.push([key, -1]);
      else {
        const from = there.find((i) => i !== by && writes(i, key).at(-1) === value);
        if (from === undefined) return null;
        found.push([key, from]);
      }
    }
    return found;
  }
  if ([...reads.values()].includes(null)) return false;
  const readsOf = (i: number): readonly (readonly [string, number])[] => reads.get(i)!;
  const so: Order = (a, b) => a < b && all[a]!.session === all[b]!.session && all[a]!.certain;
  const wr: Order = (a, b) => readsOf(b).some(([, from]) => from === a);
  const co = closure(there, (a, b) => so(a, b) || wr(a, b));
  const isWriter = (i: number): boolean => all[i]!.accesses.some(({ f }) => f === 'write');
  /**
   * True if the transactions `nodes` have a valid serial order. The order must respect `before`, and each transaction
   * selected by `judged` must read the latest earlier write of each key.
   */
  const latest = (nodes: readonly number[], before: Order, judged: (i: number) => boolean) =>
    someOrder(nodes, before, (i, earlier) =>
      readsOf(i).every(([key, from]) => {
        const last = earlier.findLast((each) => writes(each, key).length > 0) ?? -1;
        return !judged(i) || last === from;
      }),
    );
  const view =
    (i: number): Order =>
    (a) =>
      a === i || so(a, i);
  switch (model) {
    case 'sequential':
      return latest(there, so, () => true);
    case 'pram': {
      const made: Order = (a, b) =>
        readsOf(b).some(([key, from]) => from === a && writes(b, key).length > 0);
      return there.every((i) => {
        const own = (a: number): boolean => view(i)(a, i);
        const nodes = there.filter((a) => own(a) || isWriter(a));
        return latest(nodes, (a, b) => so(a, b) || made(a, b), own);
      });
    }
    case 'causal':
    case 'weak-causal':
      if (there.some((i) => co(i, i))) return false;
      return there.every((i) => {
        const past = there.filter((a) => a === i || co(a, i));
        return latest(past, co, model === 'causal' ? (a) => view(i)(a, i) : (a) => a === i);
      });
    case 'causal-convergence':
    case 'read-atomic':
    case 'read-committed':
      return someOrder(
        there,
        (a, b) => so(a, b) || wr(a, b),
        (reader, earlier) => {
          // True if the model requires read number `nth` of transaction `reader` to see the writes of `seen`.
          const mustSee = (seen: number, nth: number): boolean => {
            if (model === 'causal-convergence') return co(seen, reader);
            if (model === 'read-atomic') return so(seen, reader) || wr(seen, reader);
            return readsOf(reader)
              .slice(0, nth)
              .some(([, from]) => from === seen);
          };
          return readsOf(reader).every(([key, from], nth) =>
            earlier
              .slice(earlier.indexOf(from) + 1)
              .every((seen) => writes(seen, key).length === 0 || !mustSee(seen, nth)),
          );
        },
      );
  }
}

function closure(nodes: readonly number[], order: Order): Order {
  const reached = new Map(nodes.map((a) => [a, new Set(nodes.filter((b) => order(a, b)))]));
  for (const via of nodes) {
    for (const from of reached.values()) {
      if (from.has(via)) for (const to of reached.get(via)!) from.add(to);
    }
  }
  return (a, b) => reached.get(a)!.has(b);
}

/** True if `nodes` have an order that respects `before` and in which every node passes `fits`. */
function someOrder(
  nodes: readonly number[],
  before: Order,
  fits: (node: number, earlier: readonly number[]) => boolean,
): boolean {
  const search = (earlier: readonly number[], left: readonly number[]): boolean =>
    left.length === 0 ||
    left.some(
      (node) =>
        left.every((other) => other === node || !before(other, node)) &&
        fits(node, earlier) &&
        search(
          [...earlier, node],
          left.filter((other) => other !== node),
        ),
    );
  return search([], nodes);
}
