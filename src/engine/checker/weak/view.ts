/**
 * The order of transactions as one session sees it. It consists of a partial order that all
 * sessions share, plus edges that apply only to this session. Keeping the two apart avoids
 * recomputing the shared order for each session.
 */
import type { OrderEdge } from './cycle.ts';
import type { SessionChains, PartialOrder } from './partial-order.ts';

interface AddedEdge {
  readonly edge: OrderEdge;
  /**
   * The transactions that must precede `edge.to` because of this edge, as a vector clock. If a
   * session's entry is n, its first n transactions are included.
   */
  readonly clock: Int32Array;
}

export class SessionView {
  readonly edges: OrderEdge[] = [];
  hasCycle = false;
  private readonly causalOrder: PartialOrder;
  private readonly chains: SessionChains;
  private readonly addedEdges: AddedEdge[] = [];

  constructor(causalOrder: PartialOrder, chains: SessionChains) {
    this.causalOrder = causalOrder;
    this.chains = chains;
  }

  add(edge: OrderEdge): void {
    const clock = this.clockOf(edge.from);
    const chain = this.chains.sessionOf[edge.from]!;
    clock[chain] = Math.max(clock[chain]!, this.chains.positionInSession[edge.from]! + 1);
    const first = { edge, clock };
    this.edges.push(edge);
    this.addedEdges.push(first);
    this.propagate(first);
  }

  /** Records that this session's reads fit no order: `edge` would put a transaction before the initial state. */
  recordContradiction(edge: OrderEdge): void {
    this.edges.push(edge);
    this.hasCycle = true;
  }

  clockOf(by: number): Int32Array {
    const { sessionOf, positionInSession } = this.chains;
    const sharedClock = this.causalOrder.clockOf(by);
    const clock = new Int32Array(sharedClock.length);
    // Each added edge has a vector clock of the transactions that it places before its target.
    // Merge the clocks of all added edges that lead to transaction `by`. If edge A precedes edge B,
    // B's clock already includes A's. So going from the newest edge to the oldest, and skipping
    // those that `clock` already covers, saves most of the merges.
    for (let i = this.addedEdges.length - 1; i >= 0; i--) {
      const added = this.addedEdges[i]!;
      const { to } = added.edge;
      const isCovered = clock[sessionOf[to]!]! > positionInSession[to]!;
      if (!isCovered && this.reaches(added, by)) join(clock, added.clock);
    }
    join(clock, sharedClock);
    return clock;
  }

  precedes(a: number, b: number): boolean {
    const { sessionOf, positionInSession } = this.chains;
    return (
      this.causalOrder.precedes(a, b) ||
      this.addedEdges.some(
        (edge) => edge.clock[sessionOf[a]!]! > positionInSession[a]! && this.reaches(edge, b),
      )
    );
  }

  /**
   * Propagates the vector clock of `newEdge` to the added edges that are reachable from it. Sets
   * `hasCycle` if it finds a cycle.
   */
  private propagate(newEdge: AddedEdge): void {
    const waiting = [newEdge];
    for (const next of waiting) {
      const { to } = next.edge;
      if (next.clock[this.chains.sessionOf[to]!]! > this.chains.positionInSession[to]!)
        this.hasCycle = true;
      if (this.hasCycle) return;
      for (const edge of this.addedEdges) {
        if (this.reaches(next, edge.edge.from) && join(edge.clock, next.clock)) waiting.push(edge);
      }
    }
  }

  private reaches({ edge }: AddedEdge, by: number): boolean {
    return edge.to === by || this.causalOrder.precedes(edge.to, by);
  }
}

function join(clock: Int32Array, other: Int32Array): boolean {
  let more = false;
  for (let i = 0; i < clock.length; i++) {
    if (other[i]! <= clock[i]!) continue;
    clock[i] = other[i]!;
    more = true;
  }
  return more;
}
