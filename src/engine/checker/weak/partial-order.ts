/**
 * A partial order of transactions, stored as one vector clock per node so that `precedes` takes
 * constant time. If the given edges form a cycle, that cycle is stored in `contradiction` instead.
 */
import { OrderGraph, findOrderCycle } from './cycle.ts';
import type { EdgeCycle, OrderEdge } from './cycle.ts';

export class PartialOrder {
  readonly contradiction: EdgeCycle | null;
  private readonly sessionCount: number;
  private readonly vectorClocks: Int32Array;
  private readonly sessionOf: Int32Array;
  private readonly positionInSession: Int32Array;

  /** `edges` must include an edge from each node to the next node in its session. */
  constructor(
    size: number,
    { sessions, sessionOf, positionInSession }: SessionChains,
    edges: readonly OrderEdge[],
  ) {
    const graph = new OrderGraph(size, edges);
    const order = graph.topologicalOrder();
    this.sessionOf = sessionOf;
    this.positionInSession = positionInSession;
    this.sessionCount = sessions.length;
    this.contradiction = order.length < size ? findOrderCycle(size, edges) : null;
    this.vectorClocks = new Int32Array(this.contradiction ? 0 : size * this.sessionCount);
    if (this.contradiction) return;
    for (const from of order) graph.forEachEdgeFrom(from, (to) => this.mergeClock(to, from));
  }

  clockEntry(by: number, chain: number): number {
    return this.vectorClocks[by * this.sessionCount + chain]!;
  }

  /**
   * Returns the vector clock of transaction `by`. The result is a view of the internal storage, so
   * do not modify it.
   */
  clockOf(by: number): Int32Array {
    return this.vectorClocks.subarray(by * this.sessionCount, (by + 1) * this.sessionCount);
  }

  precedes(a: number, b: number): boolean {
    return a !== b && this.clockEntry(b, this.sessionOf[a]!) > this.positionInSession[a]!;
  }

  private mergeClock(by: number, earlier: number): void {
    const { vectorClocks, sessionCount } = this;
    const to = by * sessionCount;
    const from = earlier * sessionCount;
    for (let i = 0; i < sessionCount; i++) {
      if (vectorClocks[from + i]! > vectorClocks[to + i]!)
        vectorClocks[to + i] = vectorClocks[from + i]!;
    }
    const own = to + this.sessionOf[earlier]!;
    vectorClocks[own] = Math.max(vectorClocks[own]!, this.positionInSession[earlier]! + 1);
  }
}

/**
 * The nodes of a graph, grouped into sessions that are each totally ordered. `sessionOf[node]` is a
 * node's session (-1 for none), and `positionInSession[node]` is its index in that session.
 */
export interface SessionChains {
  readonly sessions: readonly (readonly number[])[];
  readonly sessionOf: Int32Array;
  readonly positionInSession: Int32Array;
}
