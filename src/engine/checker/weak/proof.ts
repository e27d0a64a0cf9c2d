/**
 * Turns a violation of a weak consistency model into a small proof. It starts from the transactions
 * that a dependency cycle involves, and drops transactions for as long as the remaining
 * transactions still violate the model.
 */
import { OrderGraph, shortestPath } from './cycle.ts';
import type { EdgeCycle, OrderEdge } from './cycle.ts';
import { SessionDependencies, INITIAL_WRITER } from './dependencies.ts';
import type { InvalidRead } from './dependencies.ts';
import type { ValueOfKey, WeakModelTransaction } from './transactions.ts';

/** Checks part of a history against a consistency model. Returns a dependency cycle, or null if the model holds. */
export type SubsetCheck = (dependencies: SessionDependencies) => EdgeCycle | null;

/**
 * A proof that a history violates a consistency model. All numbers in it are indices of
 * transactions.
 */
export interface ModelProof {
  /**
   * The kind of proof. `cycle`: the ordering constraints form a cycle. `search`: an exhaustive search found no valid
   * order. Any other value names the kind of invalid read that was found.
   */
  readonly kind: 'cycle' | 'search' | InvalidRead['kind'];
  readonly operations: readonly number[];
  readonly blame: number;
  readonly cycle: readonly OrderEdge[];
  /** The edges from which the `overwrite` edges in `cycle` were inferred. */
  readonly support: readonly OrderEdge[];
}

/** Stop shrinking a proof once this many transactions have been rechecked, summed over all attempts. */
const SHRINK_BUDGET = 1_000_000;

export function proofOfInvalidRead({ kind, reader, writer }: InvalidRead): ModelProof {
  const operations =
    writer === null || writer === reader ? [reader] : [reader, writer].toSorted(ascending);
  return { kind, operations, blame: reader, cycle: [], support: [] };
}

/**
 * Shrinks the violation `contradiction` to a small proof. `judge` tests whether a subset of the
 * transactions still violates the model.
 */
export function minimalProofOf(
  transactions: readonly WeakModelTransaction[],
  contradiction: EdgeCycle,
  judge: SubsetCheck,
): ModelProof {
  let members = membersOf(transactions, contradiction);
  let found: EdgeCycle | null = null;
  // Shrink the proof by removing chunks of transactions as long as the violation remains, largest chunks first. Remove
  // from the end first, since a proof made of early transactions is easiest to follow.
  let work = 0;
  for (let span = members.length >> 1; span > 0; span >>= 1) {
    for (let end = members.length; end > 0 && work < SHRINK_BUDGET; end -= span) {
      work += members.length;
      const fewer = members.filter((_, i) => i < end - span || i >= end);
      const still = judge(new SessionDependencies(subHistory(transactions, fewer)));
      if (!still) continue;
      members = fewer;
      found = still;
    }
  }
  const left = subHistory(transactions, members);
  // `found` is set only if the shrinking above removed something. Otherwise, run `judge` to get the
  // cycle. If `judge` exceeds its budget, report the violation without a cycle.
  found ??= judge(new SessionDependencies(left)) ?? { edges: [], cycle: [] };
  const { cycle, support } = withSupportingEdges(left, found);
  const readers = cycle.flatMap(({ why, from, to, reader }) => {
    if (why === 'overwrite') return [reader ?? from];
    return why === 'reads-from' ? [to] : [];
  });
  const proof: ModelProof = {
    kind: cycle.length > 0 ? 'cycle' : 'search',
    operations: members.map((_, place) => place),
    blame: Math.max(...readers, cycle.length > 0 ? 0 : members.length - 1),
    cycle,
    support,
  };
  return reindexProof(proof, members);
}

/**
 * Keeps only the transactions whose indices are in `members`. Reads of values that the removed transactions wrote are
 * dropped too.
 */
export function subHistory(
  transactions: readonly WeakModelTransaction[],
  members: readonly number[],
): WeakModelTransaction[] {
  const written = new Map<string, Set<ValueOfKey>>();
  for (const member of members) {
    for (const { f, key, value } of transactions[member]!.accesses) {
      if (f === 'read') continue;
      const values = written.get(key);
      if (values) values.add(value);
      else written.set(key, new Set([value]));
    }
  }
  return members.map((member) => {
    const transaction = transactions[member]!;
    const accesses = transaction.accesses.filter(
      ({ f, key, value }) => f === 'write' || value === null || written.get(key)?.has(value),
    );
    return { ...transaction, accesses };
  });
}

/** Converts a proof's indices from a sub-history to the full history. Index `i` becomes `names[i]`. */
export function reindexProof(proof: ModelProof, names: readonly number[]): ModelProof {
  const name = (place: number): number => names[place] ?? INITIAL_WRITER;
  const edge = ({ from, to, why, reader, replaced }: OrderEdge): OrderEdge => ({
    from: name(from),
    to: name(to),
    why,
    ...(reader === undefined ? {} : { reader: name(reader) }),
    ...(replaced === undefined ? {} : { replaced: name(replaced) }),
  });
  return {
    kind: proof.kind,
    operations: proof.operations.map(name),
    blame: name(proof.blame),
    cycle: proof.cycle.map(edge),
    support: proof.support.map(edge),
  };
}

/**
 * Returns the transactions that a proof needs before it is shrunk: those on the cycle, or on the
 * edges from which the cycle was inferred. A transaction that is touched only by session-order
 * edges is left out. For example, if a session runs A, B and C, then A precedes C even without B.
 * In a long history, this leaves out most of the transactions.
 */
function membersOf(all: readonly WeakModelTransaction[], contradiction: EdgeCycle): number[] {
  if (contradiction.cycle.length === 0) return all.map((_, i) => i);
  const { cycle, support } = withSupportingEdges(all, contradiction);
  const members = new Set<number>();
  for (const { why, from, to, reader = to, replaced = to } of [...cycle, ...support]) {
    if (why === 'session') continue;
    for (const member of [from, to, reader, replaced]) members.add(member);
  }
  members.delete(INITIAL_WRITER);
  return [...members].toSorted(ascending);
}

/**
 * Returns the cycle with its supporting edges. These are the edges from which the cycle's edges were inferred, and the
 * reads that prove that a transaction of unknown outcome committed.
 */
function withSupportingEdges(
  all: readonly WeakModelTransaction[],
  { edges, cycle }: EdgeCycle,
): { readonly cycle: readonly OrderEdge[]; readonly support: readonly OrderEdge[] } {
  const { observedBy } = new SessionDependencies(all);
  const graphs = new Map<number, OrderGraph>();
  const needed = new Set(cycle);
  const shown = new Set<number>();
  for (const { from, to, reader = to, rests } of needed) {
    for (const transaction of [from, to, reader]) {
      const by = observedBy[transaction] ?? INITIAL_WRITER;
      if (by === INITIAL_WRITER || shown.has(transaction)) continue;
      shown.add(transaction);
      needed.add({ from: transaction, to: by, why: 'reads-from' });
    }
    if (!rests) continue;
    let graph = graphs.get(rests.edges);
    if (!graph)
      graphs.set(rests.edges, (graph = new OrderGraph(all.length, edges.slice(0, rests.edges))));
    for (const edge of shortestPath(graph, rests.from, rests.to) ?? []) needed.add(edge);
  }
  return { cycle, support: without(needed, cycle) };
}

function without(edges: Iterable<OrderEdge>, cycle: readonly OrderEdge[]): readonly OrderEdge[] {
  const name = ({ from, to, why }: OrderEdge): string => `${from} ${to} ${why}`;
  const left = new Map([...edges].map((edge) => [name(edge), edge]));
  for (const edge of cycle) left.delete(name(edge));
  return [...left.values()];
}

const ascending = (a: number, b: number): number => a - b;
