/**
 * One session's view of the transaction order: a partial order shared by all sessions, plus edges that only this
 * session has. Keeping the two apart avoids recomputing the shared order.
 */
import type { OrderEdge } from './cycle.ts';
import type { SessionChains, PartialOrder } from './partial-order.ts';

interface Added {
  readonly edge: OrderEdge;
  /** A vector clock: for each session, how many of its transactions must precede `edge.to` because of this edge. */
  readonly clock: Int32Array;
}

export class SessionView {
  readonly edges: OrderEdge[] = [];
  broken = false;
  private readonly shared: PartialOrder;
  private readonly chains: SessionChains;
  private readonly added: Added[] = [];

  constructor(shared: PartialOrder, chains: SessionChains) {
    this.shared = shared;
    this.chains = chains;
  }

  add(edge: OrderEdge): void {
    const clock = this.clockOf(edge.from);
    const chain = this.chains.chain[edge.from]!;
    clock[chain] = Math.max(clock[chain]!, this.chains.place[edge.from]! + 1);
    const first = { edge, clock };
    this.edges.push(edge);
    this.added.push(first);
    this.propagate(first);
  }

  /** Records that this session's reads fit no order: `edge` would put a transaction before the initial state. */
  refuse(edge: OrderEdge): void {
    this.edges.push(edge);
    this.broken = true;
  }

  clockOf(by: number): Int32Array {
    const clock = this.shared.clockOf(by).slice();
    for (const each of this.added) if (this.reaches(each, by)) join(clock, each.clock);
    return clock;
  }

  precedes(a: number, b: number): boolean {
    const { chain, place } = this.chains;
    return (
      this.shared.precedes(a, b) ||
      this.added.some((each) => each.clock[chain[a]!]! > place[a]! && this.reaches(each, b))
    );
  }

  /** Propagates the vector clock of `newEdge` to the added edges reachable from it. Sets `broken` on a cycle. */
  private propagate(newEdge: Added): void {
    const waiting = [newEdge];
    for (const next of waiting) {
      const { to } = next.edge;
      if (next.clock[this.chains.chain[to]!]! > this.chains.place[to]!) this.broken = true;
      if (this.broken) return;
      for (const each of this.added) {
        if (this.reaches(next, each.edge.from) && join(each.clock, next.clock)) waiting.push(each);
      }
    }
  }

  private reaches({ edge }: Added, by: number): boolean {
    return edge.to === by || this.shared.precedes(edge.to, by);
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
