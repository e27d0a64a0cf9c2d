/**
 * Searches for a sequentially consistent order (Lamport 1979): one that respects each session's order and in which
 * every read returns the latest write. NP-complete (Gibbons & Korach 1997), so the search has a budget. The
 * property is not local, so keys cannot be checked separately.
 *
 * Written values are unique, so a write may only replace a value with no remaining readers. The search state is
 * therefore just each session's progress, which is all that is memoized. Placeable reads are placed at once, since
 * they block nothing.
 */
import { Graph } from './cycle.ts';
import type { OrderEdge } from './cycle.ts';
import { NOBODY } from './dependencies.ts';
import type { SessionDependencies } from './dependencies.ts';

/** A backtracking point: how many operations had been ordered so far, and the writes that could go next. */
interface ChoicePoint {
  readonly placed: number;
  readonly choices: readonly number[];
  next: number;
}

export class Interleaving {
  steps = 0;
  private readonly dependencies: SessionDependencies;
  private readonly after: Graph;
  private readonly waitsFor: Int32Array;
  private readonly at: Int32Array;
  private readonly placed: number[] = [];
  /**
   * For each write, how many of its readers are still to be ordered. A write is named "<writer> <key>", where writer -1
   * stands for the initial value.
   */
  private readonly readers = new Map<string, number>();
  /** For each key, its writers among the transactions ordered so far. The last one wrote the key's current value. */
  private readonly current = new Map<string, number[]>();
  private readonly failed = new Set<string>();

  /** `edges` are the known ordering constraints, including reads-from. They must be acyclic. */
  constructor(dependencies: SessionDependencies, edges: readonly OrderEdge[]) {
    this.dependencies = dependencies;
    this.after = new Graph(dependencies.size, edges);
    this.waitsFor = new Int32Array(dependencies.size);
    for (const { to } of edges) this.waitsFor[to]!++;
    this.at = new Int32Array(dependencies.chains.length);
    for (const { from, key } of dependencies.reads.flat()) this.count(from, key, 1);
  }

  /** Returns whether a sequentially consistent order exists, or null if `budget` steps were not enough to decide. */
  search(budget: number): boolean | null {
    const { chains } = this.dependencies;
    const total = chains.reduce((sum, { length }) => sum + length, 0);
    const turns: ChoicePoint[] = [];
    for (;;) {
      const choices = this.advance();
      if (this.placed.length === total) return true;
      if (this.steps > budget) return null;
      const known = this.failed.size > 0 && this.failed.has(this.at.join());
      if (!known) turns.push({ placed: this.placed.length, choices, next: 0 });
      if (!this.tryNextChoice(turns)) return false;
    }
  }

  /** Backtracks to the latest untried write and appends it to the order. Returns false if none is left. */
  private tryNextChoice(turns: ChoicePoint[]): boolean {
    for (let turn = turns.at(-1); turn; turn = turns.at(-1)) {
      while (this.placed.length > turn.placed) this.backtrack();
      const choice = turn.choices[turn.next++];
      if (choice !== undefined) {
        this.place(choice);
        return true;
      }
      this.failed.add(this.at.join());
      turns.pop();
    }
    return false;
  }

  /**
   * Appends every read that can legally come next in the order. Returns the candidates for the next write, in history
   * order.
   */
  private advance(): number[] {
    const { chains, keys } = this.dependencies;
    for (;;) {
      const before = this.placed.length;
      const writes: number[] = [];
      chains.forEach((members, chain) => {
        for (;;) {
          const next = members[this.at[chain]!];
          if (next === undefined || !this.fits(next)) return;
          if (keys[next]!.size > 0) {
            writes.push(next);
            return;
          }
          this.place(next);
        }
      });
      // Repeat until nothing changes: ordering a read may unblock a write in a session already visited.
      if (this.placed.length === before) return writes.sort((a, b) => a - b);
    }
  }

  private fits(next: number): boolean {
    if (this.waitsFor[next]! > 0) return false;
    const { reads, keys } = this.dependencies;
    const own = reads[next]!;
    for (const key of keys[next]!) {
      const mine = own.filter((read) => read.key === key).length;
      if ((this.readers.get(`${this.writer(key)} ${key}`) ?? 0) > mine) return false;
    }
    return true;
  }

  private writer(key: string): number {
    return this.current.get(key)?.at(-1) ?? NOBODY;
  }

  private place(next: number): void {
    const { reads, keys, chain } = this.dependencies;
    this.steps++;
    this.placed.push(next);
    this.at[chain[next]!]!++;
    this.after.each(next, (to) => this.waitsFor[to]!--);
    for (const { from, key } of reads[next]!) this.count(from, key, -1);
    for (const key of keys[next]!) {
      const writers = this.current.get(key);
      if (writers) writers.push(next);
      else this.current.set(key, [next]);
    }
  }

  private backtrack(): void {
    const { reads, keys, chain } = this.dependencies;
    const last = this.placed.pop()!;
    this.at[chain[last]!]!--;
    this.after.each(last, (to) => this.waitsFor[to]!++);
    for (const { from, key } of reads[last]!) this.count(from, key, 1);
    for (const key of keys[last]!) this.current.get(key)!.pop();
  }

  private count(from: number, key: string, by: number): void {
    const name = `${from} ${key}`;
    this.readers.set(name, (this.readers.get(name) ?? 0) + by);
  }
}
