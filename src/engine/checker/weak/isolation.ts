/**
 * Read committed, read atomic and causal consistency as defined by Biswas & Enea (OOPSLA 2019) and checked by
 * AWDIT (PLDI 2025). Some commit order must extend session order and reads-from, and if t3 reads x from t1 while
 * t2, which also wrote x, is visible to t3, then t2 precedes t1. The levels differ in what is visible to t3:
 * - read committed: transactions it read from earlier in the same transaction
 * - read atomic: all transactions it read from, and its session's earlier ones
 * - causal convergence: everything that happened before it
 * - weak causality: the same, but per read, with no common commit order
 *
 * A level holds if its forced edges, session order and reads-from are acyclic. Causal convergence is AWDIT's CC;
 * for single operations the last two are CCv and CC of POPL 2017.
 */
import { contradictionIn } from './cycle.ts';
import type { EdgeCycle, OrderEdge } from './cycle.ts';
import { NOBODY } from './dependencies.ts';
import type { SessionDependencies, ExternalRead } from './dependencies.ts';
import { PartialOrder } from './partial-order.ts';

export type WeakIsolationLevel =
  | 'read-committed'
  | 'read-atomic'
  | 'causal-convergence'
  | 'weak-causal';

/**
 * Records that transaction `seen` must come before the writer of the value that `read` returned. This is required if
 * `seen` also wrote that key and is visible to the reader.
 */
type Force = (seen: number, read: ExternalRead) => void;

export function causality(dependencies: SessionDependencies): PartialOrder {
  return new PartialOrder(dependencies.transactionCount, dependencies, dependencies.edges);
}

/** Returns a cycle that rules out every commit order at `level`, or null if the level holds. */
export function contradictionAt(
  level: WeakIsolationLevel,
  dependencies: SessionDependencies,
  order = causality(dependencies),
): EdgeCycle | null {
  const { transactionCount, reads, edges } = dependencies;
  if (order.contradiction) return order.contradiction;
  const forced: OrderEdge[] = [];
  const force: Force = (seen, { writer, reader }) => {
    if (seen === writer) return;
    const isNew =
      level === 'weak-causal' ? order.precedes(writer, seen) : !order.precedes(seen, writer);
    if (writer === NOBODY || isNew) forced.push(overwritten(seen, writer, reader, edges.length));
  };
  for (const mine of reads) {
    if (mine.length === 0) continue;
    if (level === 'read-committed') committed(dependencies, mine, force);
    else if (level === 'read-atomic') atomic(dependencies, mine, force);
    else causal(dependencies, order, mine, force);
  }
  if (forced.length === 0) return null;
  return contradictionIn(transactionCount, [...edges, ...forced]);
}

/**
 * Builds the edge "`seen` precedes `writer`". That order is forced because `seen` is visible to `reader`, yet `reader`
 * got the value that `writer` wrote.
 */
export function overwritten(
  seen: number,
  writer: number,
  reader: number,
  edges: number,
): OrderEdge {
  const rests = { from: seen, to: reader, edges };
  return { from: seen, to: writer, why: 'overwrite', reader, rests };
}

/**
 * Adds the ordering constraints of read committed: once a transaction has read from a writer, its later reads must not
 * miss that writer's other writes.
 */
function committed(
  { writtenKeys }: SessionDependencies,
  reads: readonly ExternalRead[],
  force: Force,
): void {
  const later = new Map<string, ExternalRead>();
  for (const read of reads.toReversed()) {
    if (read.writer !== NOBODY) {
      for (const key of shared(writtenKeys[read.writer]!, later))
        force(read.writer, later.get(key)!);
    }
    later.set(read.key, read);
  }
}

function atomic(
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
    if (last === NOBODY) continue;
    const own = writes.get(read.key)?.find((each) => each.session === sessionOf[last]);
    const writer = own ? dependencies.lastWriter(own, positionInSession[last]! + 1) : NOBODY;
    if (writer !== NOBODY) force(writer, read);
  }
  for (const seen of new Set(reads.map(({ writer }) => writer))) {
    if (seen === NOBODY) continue;
    for (const key of shared(writtenKeys[seen]!, byKey)) {
      for (const read of byKey.get(key)!) force(seen, read);
    }
  }
}

/**
 * Calls `force` for each write that a read must see under causal consistency: each session's last write to that key
 * that happened before the read.
 */
function causal(
  dependencies: SessionDependencies,
  order: PartialOrder,
  reads: readonly ExternalRead[],
  force: Force,
): void {
  for (const read of reads) {
    for (const each of dependencies.writes.get(read.key) ?? []) {
      const writer = dependencies.lastWriter(each, order.clockEntry(read.reader, each.session));
      if (writer !== NOBODY) force(writer, read);
    }
  }
}

function shared(set: ReadonlySet<string>, map: ReadonlyMap<string, unknown>): string[] {
  return set.size < map.size
    ? [...set].filter((key) => map.has(key))
    : [...map.keys()].filter((key) => set.has(key));
}
