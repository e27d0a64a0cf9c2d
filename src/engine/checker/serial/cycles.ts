/**
 * Finds a short cycle of a given shape in a graph of dependencies between transactions. The cycle
 * is shown to the user as an example of an anomaly.
 *
 * The finder works on one strongly connected component. It runs a breadth-first search from each
 * transaction in the component, until its work budget is used up. A search state is encoded as 2 *
 * node, plus 1 if the node was reached by an anti-dependency (`rw`) edge. Auxiliary nodes, which
 * are not transactions, do not count towards the length of a cycle.
 */

import { EDGE_KIND } from './graph.ts';
import type { BuiltDependencyGraph, DependencyEdge } from './graph.ts';

/**
 * The pattern of cycle to search for. `firstEdgeMask` is a bit mask of the kinds allowed for the
 * cycle's first edge, and `otherEdgesMask` is the mask for the remaining edges. `forbidsAdjacentRw`
 * forbids two anti-dependency (`rw`) edges in a row.
 */
export interface CycleShape {
  readonly firstEdgeMask: number;
  readonly otherEdgesMask: number;
  readonly forbidsAdjacentRw: boolean;
}

/** A search may visit `BASE_WORK` edges, plus this many edges for each node of the component. */
const WORK_PER_NODE = 50;
const BASE_WORK = 100_000;
/**
 * If a search has used up its work budget without finding any cycle, it may continue up to this
 * multiple of the budget.
 */
const FIRST_CYCLE_BUDGET_FACTOR = 8;

export class CycleFinder {
  private readonly graph: BuiltDependencyGraph;
  /**
   * `componentOf[node]` is the id of the last component that contained the node, and
   * `visitedBySearch[state]` is the id of the last search that visited the state. Ids are never
   * reused, so neither array needs clearing.
   */
  private readonly componentOf: Int32Array;
  private readonly visitedBySearch: Int32Array;
  /**
   * The back pointers of the breadth-first search: each state's predecessor, and the kind of the
   * edge from that predecessor.
   */
  private readonly predecessors: Int32Array;
  private readonly predecessorEdgeKinds: Uint8Array;
  private readonly ranks = new Map<number, Int32Array>();
  private componentCount = 0;
  private searchCount = 0;
  private edgesVisited = 0;

  constructor(graph: BuiltDependencyGraph) {
    this.graph = graph;
    this.componentOf = new Int32Array(graph.nodeCount);
    this.visitedBySearch = new Int32Array(2 * graph.nodeCount);
    this.predecessors = new Int32Array(2 * graph.nodeCount);
    this.predecessorEdgeKinds = new Uint8Array(2 * graph.nodeCount);
  }

  /**
   * Returns the shortest cycle of the requested shape within `component`, or null if none is found.
   * A large component is only partly searched.
   */
  shortestCycle(
    component: readonly number[],
    shape: CycleShape,
    isWanted: (cycle: readonly DependencyEdge[]) => boolean,
  ): readonly DependencyEdge[] | null {
    this.componentCount++;
    for (const node of component) this.componentOf[node] = this.componentCount;
    const enough = BASE_WORK + WORK_PER_NODE * component.length;
    let shortest: readonly DependencyEdge[] | null = null;
    this.edgesVisited = 0;
    for (const start of component) {
      if (start >= this.graph.transactionCount) break;
      const found = this.cycleThrough(start, shape, shortest?.length ?? Infinity);
      const cycle = found && toSimpleCycle(found).map((link) => this.withPreferredKind(link));
      if (cycle && isWanted(cycle)) shortest = cycle;
      if (
        shortest?.length === 2 ||
        this.edgesVisited > (shortest ? enough : FIRST_CYCLE_BUDGET_FACTOR * enough)
      )
        break;
    }
    return shortest;
  }

  /**
   * Searches breadth-first for a cycle that passes through `start` and is shorter than `below`.
   * Returns null if there is none.
   */
  private cycleThrough(
    start: number,
    shape: CycleShape,
    below: number,
  ): readonly DependencyEdge[] | null {
    const { graph, componentOf, visitedBySearch, predecessors, predecessorEdgeKinds } = this;
    const walk = ++this.searchCount;
    // `rank` is each node's position in reverse topological order. A node with a lower rank than
    // `start` has no path back to `start`, so the search below skips it.
    const rank = this.rankBy(shape.otherEdgesMask);
    let level = [2 * start];
    for (let length = 1; length < below && level.length > 0; length++) {
      const search = {
        edgeKindMask: length === 1 ? shape.firstEdgeMask : shape.otherEdgesMask,
        forbidsAdjacentRw: shape.forbidsAdjacentRw,
      };
      const next: number[] = [];
      for (const from of level) {
        const open = [from];
        for (let state = open.pop(); state !== undefined; state = open.pop()) {
          const last = graph.edgeOffsets[(state >> 1) + 1]!;
          for (let edge = graph.edgeOffsets[state >> 1]!; edge < last; edge++) {
            this.edgesVisited++;
            const to = graph.searchStateAfter(state, edge, search);
            const node = to >> 1;
            if (to < 0 || componentOf[node] !== this.componentCount || visitedBySearch[to] === walk)
              continue;
            const kind = state === from ? graph.edgeKinds[edge]! : predecessorEdgeKinds[state]!;
            if (node === start) {
              if (to & 1) continue;
              return [...this.linksTo(from, start), { from: from >> 1, to: start, kind }];
            }
            if (rank[node]! < rank[start]!) continue;
            visitedBySearch[to] = walk;
            predecessors[to] = from;
            predecessorEdgeKinds[to] = kind;
            (node < graph.transactionCount ? next : open).push(to);
          }
        }
      }
      level = next;
    }
    return null;
  }

  private rankBy(edgeKindMask: number): Int32Array {
    let rank = this.ranks.get(edgeKindMask);
    if (!rank)
      this.ranks.set(
        edgeKindMask,
        (rank = this.graph.components({ edgeKindMask, forbidsAdjacentRw: false }).rank),
      );
    return rank;
  }

  private linksTo(end: number, start: number): readonly DependencyEdge[] {
    const links: DependencyEdge[] = [];
    for (let state = end; state >> 1 !== start; state = this.predecessors[state]!) {
      links.push({
        from: this.predecessors[state]! >> 1,
        to: state >> 1,
        kind: this.predecessorEdgeKinds[state]!,
      });
    }
    return links.reverse();
  }

  /**
   * Chooses the kind to report for an edge. If two transactions have several dependencies, it
   * prefers ww, then wr, then rw, as the Elle checker does.
   */
  private withPreferredKind(link: DependencyEdge): DependencyEdge {
    const { edgeOffsets, edgeTargets, edgeKinds, transactionCount } = this.graph;
    for (const kind of [EDGE_KIND.ww, EDGE_KIND.wr, EDGE_KIND.rw]) {
      if (kind === link.kind) break;
      const open = [link.from];
      for (const node of open) {
        for (let edge = edgeOffsets[node]!; edge < edgeOffsets[node + 1]!; edge++) {
          this.edgesVisited++;
          if (node === link.from && edgeKinds[edge] !== kind) continue;
          if (edgeTargets[edge] === link.to) return { ...link, kind };
          if (edgeTargets[edge]! >= transactionCount) open.push(edgeTargets[edge]!);
        }
      }
    }
    return link;
  }
}

/**
 * Reduces a closed path to a simple cycle. If the path visits a transaction twice, returns the part
 * between the two visits.
 */
function toSimpleCycle(walk: readonly DependencyEdge[]): readonly DependencyEdge[] {
  const left = new Map<number, number>();
  for (const [at, { from }] of walk.entries()) {
    if (left.has(from)) return walk.slice(left.get(from), at);
    left.set(from, at);
  }
  return walk;
}
