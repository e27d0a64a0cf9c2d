/** A partial order, stored as one vector clock per node. If the given edges form a cycle, the cycle is stored instead. */
import { Graph, contradictionIn } from './cycle.ts';
import type { EdgeCycle, OrderEdge } from './cycle.ts';

export class PartialOrder {
  readonly contradiction: EdgeCycle | null;
  private readonly width: number;
  private readonly clocks: Int32Array;
  private readonly chain: Int32Array;
  private readonly place: Int32Array;

  /** `edges` must include an edge from each node to the next node in its chain. */
  constructor(size: number, { chains, chain, place }: SessionChains, edges: readonly OrderEdge[]) {
    const graph = new Graph(size, edges);
    const order = graph.sorted();
    this.chain = chain;
    this.place = place;
    this.width = chains.length;
    this.contradiction = order.length < size ? contradictionIn(size, edges) : null;
    this.clocks = new Int32Array(this.contradiction ? 0 : size * this.width);
    if (this.contradiction) return;
    for (const from of order) graph.each(from, (to) => this.join(to, from));
  }

  known(by: number, chain: number): number {
    return this.clocks[by * this.width + chain]!;
  }

  /** The vector clock of transaction `by`. It is a view of internal storage; do not modify it. */
  clockOf(by: number): Int32Array {
    return this.clocks.subarray(by * this.width, (by + 1) * this.width);
  }

  precedes(a: number, b: number): boolean {
    return a !== b && this.known(b, this.chain[a]!) > this.place[a]!;
  }

  private join(by: number, earlier: number): void {
    const { clocks, width } = this;
    const to = by * width;
    const from = earlier * width;
    for (let i = 0; i < width; i++) {
      if (clocks[from + i]! > clocks[to + i]!) clocks[to + i] = clocks[from + i]!;
    }
    const own = to + this.chain[earlier]!;
    clocks[own] = Math.max(clocks[own]!, this.place[earlier]! + 1);
  }
}

/**
 * Chains of totally ordered nodes. `chain[node]` is a node's chain (-1 for none), and `place[node]` is its index in
 * that chain.
 */
export interface SessionChains {
  readonly chains: readonly (readonly number[])[];
  readonly chain: Int32Array;
  readonly place: Int32Array;
}
