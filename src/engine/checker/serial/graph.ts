/**
 * A graph of typed dependencies between transactions (Adya 1999). Large histories have millions of
 * edges, so the edges are stored in typed arrays.
 *
 * The graph also has auxiliary nodes, which are not transactions and only save edges. For example,
 * linking each of m transactions to each of n others would take m * n edges. Through one auxiliary
 * node in the middle, it takes m + n.
 */

/**
 * The kinds of dependency, as bit flags. Each describes an edge from transaction `from` to
 * transaction `to`.
 */
export const EDGE_KIND = {
  /** Write-write dependency: `from` wrote a version, and `to` wrote the next version. */
  ww: 1,
  /** Write-read dependency: `to` read what `from` had written. */
  wr: 2,
  /**
   * Read-write dependency, or anti-dependency: `from` read a version, and `to` wrote the next
   * version.
   */
  rw: 4,
  /** The same process ran `from` before `to`. */
  process: 8,
  /** `from` completed before `to` began. */
  realTime: 16,
  /** An anti-dependency (`rw`) inferred only from the real-time order of two writes. */
  rwInTime: 64,
  /** An anti-dependency (`rw`) inferred only from the order in which one process ran its transactions. */
  rwInSession: 128,
  /**
   * An edge out of an auxiliary node (one that is not a transaction). The edge into that node carries the dependency's
   * real kind.
   */
  onward: 32,
} as const;

export const isAntiDependency = (kind: number): boolean => (kind & ANTI_DEPENDENCY_MASK) !== 0;
export const ANTI_DEPENDENCY_MASK = EDGE_KIND.rw | EDGE_KIND.rwInTime | EDGE_KIND.rwInSession;

export interface DependencyEdge {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
}

class IntList {
  length = 0;
  private buffer = new Int32Array(1024);

  push(number: number): void {
    if (this.length === this.buffer.length) {
      const more = new Int32Array(2 * this.length);
      more.set(this.buffer);
      this.buffer = more;
    }
    this.buffer[this.length++] = number;
  }

  toArray(): Int32Array {
    return this.buffer.subarray(0, this.length);
  }
}

/**
 * A dependency graph to which edges are still being added. `BuiltDependencyGraph` is the searchable
 * form.
 */
export class DependencyGraph {
  /** The number of transactions. They are nodes 0 to `transactionCount - 1`; all other nodes are auxiliary. */
  readonly transactionCount: number;
  private nodeCount: number;
  private readonly from = new IntList();
  private readonly to = new IntList();
  private readonly kind = new IntList();

  constructor(transactionCount: number) {
    this.transactionCount = transactionCount;
    this.nodeCount = transactionCount;
  }

  addAuxiliaryNode(): number {
    return this.nodeCount++;
  }

  add(from: number, to: number, kind: number): void {
    if (from === to) return;
    this.from.push(from);
    this.to.push(to);
    this.kind.push(kind);
  }

  build(): BuiltDependencyGraph {
    return new BuiltDependencyGraph(
      this.transactionCount,
      this.nodeCount,
      this.from.toArray(),
      this.to.toArray(),
      this.kind.toArray(),
    );
  }
}

/**
 * Adds edges from one transaction to a range of other transactions, without creating a self-loop. A
 * segment tree of auxiliary nodes keeps the number of new edges to O(log n).
 */
export class RangeEdgeBuilder {
  private readonly graph: DependencyGraph;
  private readonly targetPositions: ReadonlyMap<number, number>;
  private readonly targets: readonly number[];
  /** The segment tree's nodes, keyed by range of `targets`. Each has a path to every target in its range. */
  private readonly segmentNodes = new Map<string, number>();

  constructor(graph: DependencyGraph, targets: readonly number[]) {
    this.graph = graph;
    this.targets = targets;
    this.targetPositions = new Map(targets.map((target, place) => [target, place]));
  }

  addEdgesToSuffix(source: number, kind: number, from = 0): void {
    const own = this.targetPositions.get(source) ?? -1;
    if (own < from) return this.addEdgesToRange(source, kind, from, this.targets.length);
    this.addEdgesToRange(source, kind, from, own);
    this.addEdgesToRange(source, kind, own + 1, this.targets.length);
  }

  private addEdgesToRange(source: number, kind: number, from: number, to: number): void {
    for (let at = from; at < to;) {
      let length = 1;
      while (at % (2 * length) === 0 && at + 2 * length <= to) length *= 2;
      this.graph.add(source, this.segmentNode(at, length), kind);
      at += length;
    }
  }

  private segmentNode(at: number, length: number): number {
    if (length === 1) return this.targets[at]!;
    const name = `${at} ${length}`;
    let node = this.segmentNodes.get(name);
    if (node === undefined) {
      this.segmentNodes.set(name, (node = this.graph.addAuxiliaryNode()));
      for (const half of [at, at + length / 2]) {
        this.graph.add(node, this.segmentNode(half, length / 2), EDGE_KIND.onward);
      }
    }
    return node;
  }
}

/**
 * Selects which cycles to find. `forbidsAdjacentRw` excludes the cycles with two adjacent `rw`
 * edges, because snapshot isolation allows such cycles (Cerone & Gotsman 2016, theorem 4.1).
 */
export interface CycleFilter {
  readonly edgeKindMask: number;
  readonly forbidsAdjacentRw: boolean;
}

/** A finished dependency graph, with its edges grouped by source node for fast traversal. */
export class BuiltDependencyGraph {
  readonly transactionCount: number;
  readonly nodeCount: number;
  /**
   * The offset of each node's first edge in `edgeTargets` and `edgeKinds` (the compressed sparse
   * row format).
   */
  readonly edgeOffsets: Int32Array;
  readonly edgeTargets: Int32Array;
  readonly edgeKinds: Uint8Array;

  constructor(
    transactionCount: number,
    nodeCount: number,
    from: Int32Array,
    to: Int32Array,
    kind: Int32Array,
  ) {
    this.transactionCount = transactionCount;
    this.nodeCount = nodeCount;
    this.edgeOffsets = new Int32Array(nodeCount + 1);
    for (const node of from) this.edgeOffsets[node + 1]!++;
    for (let node = 0; node < nodeCount; node++)
      this.edgeOffsets[node + 1]! += this.edgeOffsets[node]!;
    const next = this.edgeOffsets.slice();
    this.edgeTargets = new Int32Array(from.length);
    this.edgeKinds = new Uint8Array(from.length);
    for (let i = 0; i < from.length; i++) {
      const place = next[from[i]!]!++;
      this.edgeTargets[place] = to[i]!;
      this.edgeKinds[place] = kind[i]!;
    }
  }

  /**
   * Returns the search state after following `edge`, or -1 if the filter forbids that edge. A state is 2 * node, plus 1
   * if the path reached the node by an anti-dependency (`rw`) edge.
   */
  searchStateAfter(
    state: number,
    edge: number,
    { edgeKindMask, forbidsAdjacentRw }: CycleFilter,
  ): number {
    const kind = this.edgeKinds[edge]!;
    const isOnward = kind === EDGE_KIND.onward;
    if (!isOnward && (kind & edgeKindMask) === 0) return -1;
    const after = 2 * this.edgeTargets[edge]!;
    if (!forbidsAdjacentRw) return after;
    if (isOnward) return after + (state & 1);
    if (!isAntiDependency(kind)) return after;
    return state & 1 ? -1 : after + 1;
  }

  /**
   * Finds the strongly connected components with Tarjan's algorithm (1972). In the result,
   * `cyclicComponents` lists the components that contain a cycle, and `rank` gives each node's
   * position in reverse topological order.
   */
  components(search: CycleFilter): {
    readonly cyclicComponents: number[][];
    readonly rank: Int32Array;
  } {
    const rank = new Int32Array(this.nodeCount);
    const size = 2 * this.nodeCount;
    const index = new Int32Array(size);
    const low = new Int32Array(size);
    const onStack = new Uint8Array(size);
    const next = new Int32Array(size);
    const stack: number[] = [];
    const path: number[] = [];
    const cyclicComponents: number[][] = [];
    let count = 0;
    const enter = (state: number): void => {
      index[state] = low[state] = ++count;
      next[state] = this.edgeOffsets[state >> 1]!;
      onStack[state] = 1;
      stack.push(state);
      path.push(state);
    };
    // Start from the latest transaction, so that the topological order (`rank`) stays close to the
    // order of the history. The cycle finder uses `rank` to skip nodes that cannot be on a cycle.
    for (let at = 0, found = 0; at < this.nodeCount; at++) {
      const root = 2 * (at < this.transactionCount ? this.transactionCount - 1 - at : at);
      if (index[root] !== 0) continue;
      enter(root);
      while (path.length > 0) {
        const state = path.at(-1)!;
        if (next[state]! < this.edgeOffsets[(state >> 1) + 1]!) {
          const to = this.searchStateAfter(state, next[state]!++, search);
          if (to < 0) continue;
          if (index[to] === 0) enter(to);
          else if (onStack[to]) low[state] = Math.min(low[state]!, index[to]!);
          continue;
        }
        path.pop();
        const before = path.at(-1);
        if (before !== undefined) low[before] = Math.min(low[before]!, low[state]!);
        if (low[state] !== index[state]) continue;
        const component = stack.splice(stack.lastIndexOf(state));
        found++;
        for (const member of component) {
          onStack[member] = 0;
          rank[member >> 1] = found;
        }
        if (component.length === 1) continue;
        cyclicComponents.push(
          [...new Set(component.map((member) => member >> 1))].sort((a, b) => a - b),
        );
      }
    }
    return { cyclicComponents: cyclicComponents.sort((a, b) => a[0]! - b[0]!), rank };
  }
}
