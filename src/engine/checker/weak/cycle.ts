/**
 * Graph algorithms for the checkers of weak consistency models. The nodes are transactions, and an
 * edge says that one transaction must come before another, so a cycle proves that no valid order
 * exists.
 */

import type { EdgeReason } from '../verdict.ts';

export interface OrderEdge {
  readonly from: number;
  readonly to: number;
  readonly why: EdgeReason;
  /**
   * Set on an edge between two writes. It is the read that forces their order: the read comes after
   * `from`, but returned the value that `to` wrote.
   */
  readonly reader?: number;
  /**
   * Set only if the edge is an anti-dependency, which means that `from` read a value and `to`
   * overwrote it. This field is the operation that originally wrote the value.
   */
  readonly replaced?: number;
  /**
   * Set if this edge was inferred from a path in the graph, which a proof must also show. The path
   * runs from node `rests.from` to node `rests.to`, and uses only the first `rests.edges` edges of
   * the graph.
   */
  readonly rests?: { readonly from: number; readonly to: number; readonly edges: number };
}

/** A cycle of ordering edges, together with all edges of the graph in which it was found. */
export interface EdgeCycle {
  readonly edges: readonly OrderEdge[];
  readonly cycle: readonly OrderEdge[];
}

const MAX_START_NODES = 64;

export class OrderGraph {
  private readonly nodeCount: number;
  private readonly edges: readonly OrderEdge[];
  /** `edgesByNode` holds indexes into `edges`, grouped by node. `edgeOffsets` is where each node's group starts. */
  private readonly edgeOffsets: Int32Array;
  private readonly edgesByNode: Int32Array;

  constructor(nodeCount: number, edges: readonly OrderEdge[]) {
    this.nodeCount = nodeCount;
    this.edges = edges;
    this.edgeOffsets = new Int32Array(nodeCount + 1);
    this.edgesByNode = new Int32Array(edges.length);
    for (const { from } of edges) this.edgeOffsets[from + 1]!++;
    for (let i = 0; i < nodeCount; i++) this.edgeOffsets[i + 1]! += this.edgeOffsets[i]!;
    const next = this.edgeOffsets.slice();
    edges.forEach(({ from }, i) => (this.edgesByNode[next[from]!++] = i));
  }

  forEachEdgeFrom(from: number, visit: (to: number, edge: OrderEdge) => void): void {
    for (let i = this.edgeOffsets[from]!; i < this.edgeOffsets[from + 1]!; i++) {
      const edge = this.edges[this.edgesByNode[i]!]!;
      visit(edge.to, edge);
    }
  }

  /**
   * Returns the nodes in topological order. Nodes that are on a cycle, or reachable from a cycle,
   * are omitted.
   */
  topologicalOrder(): number[] {
    const waiting = new Int32Array(this.nodeCount);
    for (const { to } of this.edges) waiting[to]!++;
    const done: number[] = [];
    for (let i = 0; i < this.nodeCount; i++) if (waiting[i] === 0) done.push(i);
    for (let i = 0; i < done.length; i++) {
      this.forEachEdgeFrom(done[i]!, (to) => {
        if (--waiting[to]! === 0) done.push(to);
      });
    }
    return done;
  }
}

/**
 * Finds a short cycle, or returns null. Node -1 is the initial state, which precedes every other
 * node, so any edge into it counts as a cycle.
 */
export function findOrderCycle(size: number, edges: readonly OrderEdge[]): EdgeCycle | null {
  const first = edges.find(({ to }) => to < 0);
  const cycle = first ? [first] : cycleIn(size, edges);
  return cycle && { edges, cycle };
}

function cycleIn(size: number, edges: readonly OrderEdge[]): readonly OrderEdge[] | null {
  const clear = new Uint8Array(size);
  const clearSorted = (some: readonly OrderEdge[]): void => {
    for (const node of new OrderGraph(size, some).topologicalOrder()) clear[node] = 1;
  };
  const isLeft = ({ from, to }: OrderEdge): boolean => !clear[from] && !clear[to];
  clearSorted(edges);
  // Remove nodes that cannot be on a cycle. The topological sort above removed every node that is
  // not reachable from a cycle. Sorting the reversed graph now removes every node from which no
  // cycle is reachable. Each node that remains in `core` has a successor.
  const left = edges.filter(isLeft);
  clearSorted(left.map((edge) => ({ ...edge, from: edge.to, to: edge.from })));
  const core = left.filter(isLeft);
  if (core.length === 0) return null;
  const graph = new OrderGraph(size, core);
  let shortest = null as readonly OrderEdge[] | null;
  for (const start of [...new Set(core.map(({ from }) => from))].slice(0, MAX_START_NODES)) {
    shortest = shortestPath(graph, start, start, shortest?.length ?? Infinity) ?? shortest;
    if (shortest?.length === 2) break;
  }
  if (shortest) return shortest;
  // No node tried so far is on a cycle. But every node in `core` leads to a cycle, so follow the
  // edges from any of them.
  const start = nodeOnCycle(graph, core[0]!.from);
  return shortestPath(graph, start, start);
}

/**
 * Finds a node on a cycle by following edges until a node repeats. Every node must have a
 * successor.
 */
function nodeOnCycle(graph: OrderGraph, start: number): number {
  const passed = new Set<number>();
  let at = start;
  while (!passed.has(at)) {
    passed.add(at);
    graph.forEachEdgeFrom(at, (to) => (at = to));
  }
  return at;
}

/**
 * Returns the shortest non-empty path from `start` to `end` that has fewer than `below` edges, or
 * null if there is none.
 */
export function shortestPath(
  graph: OrderGraph,
  start: number,
  end: number,
  below = Infinity,
): readonly OrderEdge[] | null {
  const reached = new Map<number, OrderEdge>();
  let front = [start];
  for (let length = 1; length < below && front.length > 0 && !reached.has(end); length++) {
    const further: number[] = [];
    for (const at of front) {
      graph.forEachEdgeFrom(at, (to, edge) => {
        if (reached.has(to)) return;
        reached.set(to, edge);
        further.push(to);
      });
    }
    front = further;
  }
  if (!reached.has(end)) return null;
  const route: OrderEdge[] = [];
  let at = end;
  do {
    const edge = reached.get(at)!;
    route.unshift(edge);
    at = edge.from;
  } while (at !== start);
  return route;
}
