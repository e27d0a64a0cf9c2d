/**
 * Searches for a sequentially consistent order of the operations (Lamport 1979). Such an order
 * keeps each session's operations in sequence, and has every read return the latest write. The
 * problem is NP-complete (Gibbons & Korach 1997), so the search has a step budget. Sequential
 * consistency is not a local property, so keys cannot be checked separately.
 *
 * The search places one operation at a time. Written values are unique, so an overwritten value
 * never comes back. A write may thus replace a value only after all readers of that value have been
 * placed. As a result, every placed value that still has unplaced readers is the current value of
 * its key, whatever the order so far. The search therefore memoizes only how far each session has
 * got.
 *
 * A read is placed as soon as possible, because it cannot block anything.
 */
import { OrderGraph } from './cycle.ts';
import type { OrderEdge } from './cycle.ts';
import { INITIAL_WRITER } from './dependencies.ts';
import type { SessionDependencies } from './dependencies.ts';

/** A backtracking point: how many operations had been ordered so far, and the writes that could go next. */
interface ChoicePoint {
  readonly orderedCount: number;
  readonly choices: readonly number[];
  nextChoice: number;
}

export class InterleavingSearch {
  steps = 0;
  private readonly dependencies: SessionDependencies;
  private readonly successors: OrderGraph;
  private readonly unplacedPredecessors: Int32Array;
  private readonly sessionPositions: Int32Array;
  /** The transactions ordered so far. After a successful search, this is the order that it found. */
  readonly order: number[] = [];
  /**
   * For each write, the number of its readers that are not yet in `order`. The map's keys have the
   * form "<writer> <key>", where writer -1 stands for the initial value.
   */
  private readonly unplacedReaders = new Map<string, number>();
  /**
   * For each key, its writers among the transactions ordered so far. The last writer in the list
   * wrote the key's current value.
   */
  private readonly placedWritersByKey = new Map<string, number[]>();
  private readonly deadEnds = new Set<string>();

  /** `edges` are the known ordering constraints, including reads-from. They must be acyclic. */
  constructor(dependencies: SessionDependencies, edges: readonly OrderEdge[]) {
    this.dependencies = dependencies;
    this.successors = new OrderGraph(dependencies.transactionCount, edges);
    this.unplacedPredecessors = new Int32Array(dependencies.transactionCount);
    for (const { to } of edges) this.unplacedPredecessors[to]!++;
    this.sessionPositions = new Int32Array(dependencies.sessions.length);
    for (const { writer, key } of dependencies.reads.flat()) this.adjustReaderCount(writer, key, 1);
  }

  /** Returns whether a sequentially consistent order exists, or null if `budget` steps were not enough to decide. */
  search(budget: number): boolean | null {
    const { sessions } = this.dependencies;
    const total = sessions.reduce((sum, { length }) => sum + length, 0);
    const turns: ChoicePoint[] = [];
    for (;;) {
      const choices = this.advance();
      if (this.order.length === total) return true;
      if (this.steps > budget) return null;
      const known = this.deadEnds.size > 0 && this.deadEnds.has(this.sessionPositions.join());
      if (!known) turns.push({ orderedCount: this.order.length, choices, nextChoice: 0 });
      if (!this.tryNextChoice(turns)) return false;
    }
  }

  /**
   * Backtracks to the most recent `ChoicePoint` that still has an untried write, and appends that
   * write to the order. Returns false if every choice has been tried.
   */
  private tryNextChoice(turns: ChoicePoint[]): boolean {
    for (let turn = turns.at(-1); turn; turn = turns.at(-1)) {
      while (this.order.length > turn.orderedCount) this.backtrack();
      const choice = turn.choices[turn.nextChoice++];
      if (choice !== undefined) {
        this.appendToOrder(choice);
        return true;
      }
      this.deadEnds.add(this.sessionPositions.join());
      turns.pop();
    }
    return false;
  }

  /**
   * Appends every read that can legally come next in the order. Returns the candidates for the next write, in history
   * order.
   */
  private advance(): number[] {
    const { sessions, writtenKeys } = this.dependencies;
    for (;;) {
      const before = this.order.length;
      const writes: number[] = [];
      sessions.forEach((members, chain) => {
        for (;;) {
          const next = members[this.sessionPositions[chain]!];
          if (next === undefined || !this.canComeNext(next)) return;
          if (writtenKeys[next]!.size > 0) {
            writes.push(next);
            return;
          }
          this.appendToOrder(next);
        }
      });
      // Repeat until nothing changes: ordering a read may unblock a write in a session already visited.
      if (this.order.length === before) return writes.sort((a, b) => a - b);
    }
  }

  private canComeNext(next: number): boolean {
    if (this.unplacedPredecessors[next]! > 0) return false;
    const { reads, writtenKeys } = this.dependencies;
    const own = reads[next]!;
    for (const key of writtenKeys[next]!) {
      const mine = own.filter((read) => read.key === key).length;
      if ((this.unplacedReaders.get(`${this.writer(key)} ${key}`) ?? 0) > mine) return false;
    }
    return true;
  }

  private writer(key: string): number {
    return this.placedWritersByKey.get(key)?.at(-1) ?? INITIAL_WRITER;
  }

  private appendToOrder(next: number): void {
    const { reads, writtenKeys, sessionOf } = this.dependencies;
    this.steps++;
    this.order.push(next);
    this.sessionPositions[sessionOf[next]!]!++;
    this.successors.forEachEdgeFrom(next, (to) => this.unplacedPredecessors[to]!--);
    for (const { writer, key } of reads[next]!) this.adjustReaderCount(writer, key, -1);
    for (const key of writtenKeys[next]!) {
      const writers = this.placedWritersByKey.get(key);
      if (writers) writers.push(next);
      else this.placedWritersByKey.set(key, [next]);
    }
  }

  private backtrack(): void {
    const { reads, writtenKeys, sessionOf } = this.dependencies;
    const last = this.order.pop()!;
    this.sessionPositions[sessionOf[last]!]!--;
    this.successors.forEachEdgeFrom(last, (to) => this.unplacedPredecessors[to]!++);
    for (const { writer, key } of reads[last]!) this.adjustReaderCount(writer, key, 1);
    for (const key of writtenKeys[last]!) this.placedWritersByKey.get(key)!.pop();
  }

  private adjustReaderCount(from: number, key: string, by: number): void {
    const name = `${from} ${key}`;
    this.unplacedReaders.set(name, (this.unplacedReaders.get(name) ?? 0) + by);
  }
}
