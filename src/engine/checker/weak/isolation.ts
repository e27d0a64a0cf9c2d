/**
 * Checks read committed, read atomic and causal consistency, as defined by Biswas & Enea (OOPSLA
 * 2019) and checked by the AWDIT tool (PLDI 2025).
 *
 * All these levels require a commit order that extends session order and reads-from. The commit
 * order must also obey one rule. Suppose that transaction t3 reads x from t1, and that t2 also
 * wrote x. If t2 is visible to t3, then t2 must precede t1. The levels differ in which transactions
 * are visible to t3:
 * - read committed: those from which t3 has already read
 * - read atomic: all from which t3 reads, and the earlier transactions of t3's session
 * - causal convergence: all that happened before t3
 * - weak causality: as for causal convergence, but each read may assume a different commit order
 *
 * The checker builds a graph from session order, reads-from and the edges that the rule forces. A
 * level holds if this graph has no cycle. Causal convergence is what AWDIT calls CC. For single
 * operations, the last two levels are CCv and CC in Bouajjani et al. (POPL 2017).
 */
import { findOrderCycle } from './cycle.ts';
import type { EdgeCycle, OrderEdge } from './cycle.ts';
import { INITIAL_WRITER } from './dependencies.ts';
import type { SessionDependencies, ExternalRead } from './dependencies.ts';
import { PartialOrder } from './partial-order.ts';

export type WeakIsolationLevel =
  | 'read-committed'
  | 'read-atomic'
  | 'causal-convergence'
  | 'weak-causal';

/**
 * A callback that records an ordering constraint: transaction `seen` must precede the transaction
 * that wrote the value of `read`. Call it when `seen` wrote the same key and is visible to the
 * reader.
 */
type Force = (seen: number, read: ExternalRead) => void;

export function happensBeforeOrder(dependencies: SessionDependencies): PartialOrder {
  return new PartialOrder(dependencies.transactionCount, dependencies, dependencies.edges);
}

/** Returns a cycle that rules out every commit order at `level`, or null if the level holds. */
export function findCycleAtLevel(
  level: WeakIsolationLevel,
  dependencies: SessionDependencies,
  order = happensBeforeOrder(dependencies),
): EdgeCycle | null {
  const { transactionCount, reads, edges } = dependencies;
  if (order.contradiction) return order.contradiction;
  const forced: OrderEdge[] = [];
  const force: Force = (seen, { writer, reader }) => {
    if (seen === writer) return;
    const isNew =
      level === 'weak-causal' ? order.precedes(writer, seen) : !order.precedes(seen, writer);
    if (writer === INITIAL_WRITER || isNew)
      forced.push(createOverwriteEdge(seen, writer, reader, edges.length));
  };
  for (const mine of reads) {
    if (mine.length === 0) continue;
    if (level === 'read-committed') forceReadCommitted(dependencies, mine, force);
    else if (level === 'read-atomic') forceReadAtomic(dependencies, mine, force);
    else forceCausal(dependencies, order, mine, force);
  }
  if (forced.length === 0) return null;
  return findOrderCycle(transactionCount, [...edges, ...forced]);
}

/**
 * Builds the edge "`seen` precedes `writer`". That order is forced because `seen` is visible to `reader`, yet `reader`
 * got the value that `writer` wrote.
 */
export function createOverwriteEdge(
  seen: number,
  writer: number,
  reader: number,
  edges: number,
): OrderEdge {
  const rests = { from: seen, to: reader, edges };
  return { from: seen, to: writer, why: 'overwrite', reader, rests };
}

/**
 * Adds the ordering constraints of read committed. Once transaction A has read a value from
 * transaction B, A's later reads must not miss B's other writes.
 */
function forceReadCommitted(
  { writtenKeys }: SessionDependencies,
  reads: readonly ExternalRead[],
  force: Force,
): void {
  const later = new Map<string, ExternalRead>();
  for (const read of reads.toReversed()) {
    if (read.writer !== INITIAL_WRITER) {
      for (const key of commonKeys(writtenKeys[read.writer]!, later))
        force(read.writer, later.get(key)!);
    }
    later.set(read.key, read);
  }
}

function forceReadAtomic(
  dependencies: SessionDependencies,
  reads: readonly ExternalRead[],
  force: Force,
): void {
  const { sessionPredecessor, sessionOf, positionInSession, writtenKeys, writes } = dependencies;
  const last = sessionPredecessor[reads[0]!.reader]!;
  const byKey = new Map<string, ExternalRead[]>();
  for (const read of reads) {
    const same = byKey.get(read.key);
    if (same) same.push(read);
    else byKey.set(read.key, [read]);
    if (last === INITIAL_WRITER) continue;
    const own = writes
      .get(read.key)
      ?.find((sessionWrites) => sessionWrites.session === sessionOf[last]);
    const writer = own
      ? dependencies.lastWriter(own, positionInSession[last]! + 1)
      : INITIAL_WRITER;
    if (writer !== INITIAL_WRITER) force(writer, read);
  }
  for (const seen of new Set(reads.map(({ writer }) => writer))) {
    if (seen === INITIAL_WRITER) continue;
    for (const key of commonKeys(writtenKeys[seen]!, byKey)) {
      for (const read of byKey.get(key)!) force(seen, read);
    }
  }
}

/**
 * Calls `force` for each write that a read must see under causal consistency. It looks at the
 * writes to the same key that happened before the read, and takes the last one from each session.
 */
function forceCausal(
  dependencies: SessionDependencies,
  order: PartialOrder,
  reads: readonly ExternalRead[],
  force: Force,
): void {
  for (const read of reads) {
    for (const sessionWrites of dependencies.writes.get(read.key) ?? []) {
      const writer = dependencies.lastWriter(
        sessionWrites,
        order.clockEntry(read.reader, sessionWrites.session),
      );
      if (writer !== INITIAL_WRITER) force(writer, read);
    }
  }
}

function commonKeys(set: ReadonlySet<string>, map: ReadonlyMap<string, unknown>): string[] {
  return set.size < map.size
    ? [...set].filter((key) => map.has(key))
    : [...map.keys()].filter((key) => set.has(key));
}
