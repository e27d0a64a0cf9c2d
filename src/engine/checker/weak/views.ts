/**
 * Checks three consistency models that require the operations to have an order in which each read
 * returns the latest write:
 * - sequential: A single order must explain all reads, and must respect session order (Lamport
 *   1979).
 * - causal: Each session has its own order, which must explain that session's reads and respect
 *   happens-before (causal memory, Ahamad et al. 1995; called CM by Bouajjani et al., POPL 2017).
 * - PRAM: Each session has its own order, which must explain that session's reads and respect
 *   session order. It must also place each update after the version that the update read (Lipton &
 *   Sandberg 1988).
 *
 * Each read forces ordering edges. Suppose that a read of x saw the write w. Any other write of x
 * that precedes the read must also precede w. Any write of x that follows w must also follow the
 * read. The checker adds such edges until a cycle appears or no new edge follows.
 *
 * For causal and PRAM, the result is decisive (Bouajjani et al., POPL 2017; Wei et al., TPDS 2016).
 * For sequential consistency, a cycle proves a violation, but the absence of a cycle proves nothing
 * (Zennou et al., CAV 2019). In that case, interleaving.ts searches further.
 */
import { findOrderCycle } from './cycle.ts';
import type { EdgeCycle, OrderEdge } from './cycle.ts';
import { INITIAL_WRITER } from './dependencies.ts';
import type { SessionDependencies, ExternalRead, SessionWrites } from './dependencies.ts';
import { happensBeforeOrder, createOverwriteEdge } from './isolation.ts';
import { PartialOrder } from './partial-order.ts';
import { SessionView } from './view.ts';

/** Either all the ordering edges that the reads imply, or a cycle that shows those edges conflict. */
export type SaturatedOrder =
  | { readonly contradiction: EdgeCycle }
  | { readonly edges: readonly OrderEdge[] };

/** Looks for a session whose reads fit no order of the writes. Returns the cycle that proves it, or null. */
export function findCycleInSessionViews(
  memory: 'causal' | 'pram',
  dependencies: SessionDependencies,
  happened = happensBeforeOrder(dependencies),
): EdgeCycle | null {
  if (memory === 'causal' && happened.contradiction) return happened.contradiction;
  let pipeline: SharedOrder | null = null;
  for (const chain of dependencies.sessions) {
    const reads = readsUntil(dependencies, chain.at(-1)!);
    if (!happened.contradiction) {
      const shared = { order: happened, edges: dependencies.edges };
      const found = contradictionOfView(dependencies, shared, reads, []);
      // Causal consistency implies PRAM (pipelined RAM), so a session that passes the causal check
      // above satisfies both. Fall through to the PRAM check only if the session failed the causal
      // check and PRAM is the model being checked.
      if (!found || memory === 'causal') {
        if (found) return found;
        continue;
      }
    }
    pipeline ??= sharedPramOrder(dependencies);
    if (pipeline.order.contradiction) return pipeline.order.contradiction;
    const own = reads.flatMap(({ writer, reader: to }): OrderEdge[] =>
      writer === INITIAL_WRITER ? [] : [{ from: writer, to, why: 'reads-from' }],
    );
    const found = contradictionOfView(dependencies, pipeline, reads, own);
    if (found) return found;
  }
  return null;
}

interface SharedOrder {
  readonly order: PartialOrder;
  readonly edges: readonly OrderEdge[];
}

/**
 * Returns the order on which all sessions agree under PRAM: the operations of each session stay in
 * order, and an update follows the write that it read.
 */
export function sharedPramOrder(dependencies: SessionDependencies): SharedOrder {
  const { transactionCount, writtenKeys, reads } = dependencies;
  const edges = dependencies.edges.filter(
    ({ from, to, why }) =>
      why !== 'reads-from' ||
      reads[to]!.some((read) => read.writer === from && writtenKeys[to]!.has(read.key)),
  );
  return { order: new PartialOrder(transactionCount, dependencies, edges), edges };
}

function readsUntil(
  { sessionPredecessor, reads }: SessionDependencies,
  last: number,
): readonly ExternalRead[] {
  const found: ExternalRead[] = [];
  for (let by = last; by !== INITIAL_WRITER; by = sessionPredecessor[by]!)
    found.push(...reads[by]!);
  return found.toReversed();
}

/** Adds all the ordering edges that one session's reads imply. Returns the cycle they form, or null. */
function contradictionOfView(
  dependencies: SessionDependencies,
  { order, edges }: SharedOrder,
  reads: readonly ExternalRead[],
  own: readonly OrderEdge[],
): EdgeCycle | null {
  const view = new SessionView(order, dependencies);
  for (const edge of own) view.add(edge);
  for (let known = -1; known < view.edges.length && !view.hasCycle;) {
    known = view.edges.length;
    for (const { reader, key, writer } of reads) {
      const clock = view.clockOf(reader);
      for (const sessionWrites of dependencies.writes.get(key) ?? []) {
        const seen = dependencies.lastWriter(sessionWrites, clock[sessionWrites.session]!);
        if (seen === INITIAL_WRITER || seen === writer || view.hasCycle) continue;
        const edge = createOverwriteEdge(seen, writer, reader, edges.length + view.edges.length);
        if (writer === INITIAL_WRITER) view.recordContradiction(edge);
        else if (!view.precedes(seen, writer)) view.add(edge);
      }
    }
  }
  return view.hasCycle
    ? findOrderCycle(dependencies.transactionCount, [...edges, ...view.edges])
    : null;
}

/** Adds the ordering edges that the reads force. Repeats until no new edge follows or a contradiction appears. */
export function saturateEdges(
  dependencies: SessionDependencies,
  happened: PartialOrder,
  given = dependencies.edges,
): SaturatedOrder {
  const { transactionCount, writes } = dependencies;
  const reads = dependencies.reads.flat();
  let edges = given;
  let order = happened;
  for (;;) {
    const { contradiction } = order;
    if (contradiction) return { contradiction };
    const forced: OrderEdge[] = [];
    for (const read of reads) {
      const { reader, key, writer } = read;
      const all = writes.get(key) ?? [];
      const seen = all
        .map((sessionWrites) =>
          dependencies.lastWriter(sessionWrites, order.clockEntry(reader, sessionWrites.session)),
        )
        .filter((other) => other !== INITIAL_WRITER && other !== writer);
      for (const other of foremost(seen, (a, b) => order.precedes(b, a))) {
        if (writer !== INITIAL_WRITER && order.precedes(other, writer)) continue;
        forced.push(createOverwriteEdge(other, writer, reader, edges.length));
      }
      const next = all
        .map((sessionWrites) => nextWriter(sessionWrites, writer, order))
        .filter((other) => other !== undefined && other !== reader) as number[];
      for (const other of foremost(next, (a, b) => order.precedes(a, b))) {
        if (!order.precedes(reader, other))
          forced.push(antiDependencyEdge(read, other, edges.length));
      }
    }
    if (forced.length === 0) return { edges };
    edges = [...edges, ...forced];
    order = new PartialOrder(transactionCount, dependencies, edges);
  }
}

/**
 * Removes candidates that need no ordering edge of their own, and returns the rest. It picks one
 * candidate that no other precedes, and removes those that follow it. An edge to the picked
 * candidate already implies an edge to each of them.
 */
function foremost(
  candidates: readonly number[],
  precedes: (a: number, b: number) => boolean,
): readonly number[] {
  const first = candidates.reduce(
    (best, candidate) => (precedes(candidate, best) ? candidate : best),
    candidates[0]!,
  );
  return candidates.filter((candidate) => !precedes(first, candidate));
}

/** Returns the first transaction in `writers` (all from one session) that follows `writer` in `order`. */
function nextWriter(
  { writers }: SessionWrites,
  writer: number,
  order: PartialOrder,
): number | undefined {
  if (writer === INITIAL_WRITER) return writers[0];
  let low = 0;
  let high = writers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (order.precedes(writer, writers[middle]!)) high = middle;
    else low = middle + 1;
  }
  return writers[low];
}

/**
 * Builds an anti-dependency edge, which runs from a read to the write `next` that overwrote the
 * value read.
 */
function antiDependencyEdge(
  { reader, writer }: ExternalRead,
  next: number,
  edges: number,
): OrderEdge {
  const rests = writer === INITIAL_WRITER ? {} : { rests: { from: writer, to: next, edges } };
  return { from: reader, to: next, why: 'overwrite', replaced: writer, ...rests };
}
