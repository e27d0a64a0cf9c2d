/**
 * Builds the reads-from and session-order relations that define weak consistency models (Biswas & Enea, OOPSLA 2019;
 * Bouajjani et al., POPL 2017). Also collects reads that no model allows.
 */
import type { OrderEdge } from './cycle.ts';
import type { SessionChains } from './partial-order.ts';
import type { Held, WeakModelTransaction } from './transactions.ts';

/** Pseudo-transaction that wrote the initial values. */
export const NOBODY = -1;

export interface ExternalRead {
  readonly by: number;
  readonly key: string;
  readonly from: number;
}

/** A read that no ordering of the transactions could explain. */
export interface InvalidRead {
  /**
   * - `thin-air`: the value was never written, or its write failed.
   * - `intermediate`: the writer overwrote the value within the same transaction.
   * - `own`: the reader had itself written a different value.
   * - `future`: the reader writes the value itself, later.
   */
  readonly kind: 'thin-air' | 'intermediate' | 'own' | 'future';
  readonly by: number;
  readonly key: string;
  readonly value: Held;
  readonly writer: number | null;
}

/** The transactions of one session (`chain`) that write a given key, in order. */
export interface Writes {
  readonly chain: number;
  readonly by: number[];
}

interface Written {
  readonly by: number;
  /** True unless a later write in the same transaction overwrote this one. */
  final: boolean;
  twice: boolean;
}

export class SessionDependencies implements SessionChains {
  readonly size: number;
  /**
   * Each session's transactions, in order. A transaction whose outcome is unknown gets a list of its own, because it
   * may take effect after later transactions of its session.
   */
  readonly chains: number[][] = [];
  /**
   * Indexed by transaction: which of `chains` it is in (-1 if it had no effect), its position in that chain, and its
   * predecessor.
   */
  readonly chain: Int32Array;
  readonly place: Int32Array;
  readonly before: Int32Array;
  /** For each transaction of unknown outcome, a transaction that read its write and so proves it committed. */
  readonly shownBy: Int32Array;
  readonly reads: (readonly ExternalRead[])[] = [];
  readonly keys: ReadonlySet<string>[] = [];
  readonly writes = new Map<string, Writes[]>();
  readonly edges: readonly OrderEdge[];
  readonly flaws: InvalidRead[] = [];
  undecided = 0;
  private readonly transactions: readonly WeakModelTransaction[];
  private readonly written = new Map<string, Map<Held, Written>>();

  constructor(transactions: readonly WeakModelTransaction[]) {
    this.transactions = transactions;
    this.size = transactions.length;
    this.chain = new Int32Array(this.size).fill(-1);
    this.place = new Int32Array(this.size);
    this.before = new Int32Array(this.size).fill(NOBODY);
    this.shownBy = new Int32Array(this.size).fill(NOBODY);
    transactions.forEach((_, by) => this.noteWrites(by));
    const sessions = new Map<number, number>();
    const happened: number[] = [];
    transactions.forEach(({ session, certain }, by) => {
      this.reads.push([]);
      const last = sessions.get(session) ?? NOBODY;
      this.before[by] = last;
      if (!certain) return;
      this.put(by, last === NOBODY ? this.open() : this.chain[last]!);
      sessions.set(session, by);
      happened.push(by);
    });
    // A transaction of unknown outcome must have committed if its write was read. Add it to `happened`, so that this
    // loop visits it too.
    for (const by of happened) {
      this.reads[by] = this.readsOf(by);
      for (const { from } of this.reads[by]) {
        if (from === NOBODY || this.chain[from] !== -1) continue;
        this.put(from, this.open());
        this.shownBy[from] = by;
        happened.push(from);
      }
    }
    this.indexWrites();
    this.edges = this.visible();
  }

  /** Returns the last of `writers` among their session's first `count` transactions, or `NOBODY` if there is none. */
  lastWriter({ by: writers }: Writes, count: number): number {
    let low = 0;
    let high = writers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.place[writers[middle]!]! < count) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? NOBODY : writers[low - 1]!;
  }

  /**
   * Returns the transactions that transaction `by` read from. If the outcome of `by` is unknown, also includes a
   * transaction that read from `by`, as proof that it committed.
   */
  around(by: number): readonly number[] {
    const writers = this.reads[by]!.map(({ from }) => from);
    return [...writers, this.shownBy[by]!].filter((each) => each !== NOBODY);
  }

  /** All real-time edges. Quadratic, so only for small histories. */
  inTime(): OrderEdge[] {
    const there = this.transactions
      .map(({ call = 0, end = Infinity }, at) => ({ call, end, at }))
      .filter(({ at }) => this.chain[at] !== -1);
    return there.flatMap(({ end, at: from }) =>
      there
        .filter(({ call }) => end < call)
        .map(({ at: to }): OrderEdge => ({ from, to, why: 'real-time' })),
    );
  }

  private visible(): OrderEdge[] {
    const edges: OrderEdge[] = [];
    this.reads.forEach((reads, to) => {
      if (this.chain[to] === -1) return;
      for (const { from } of reads)
        if (from !== NOBODY) edges.push({ from, to, why: 'reads-from' });
      const last = this.before[to]!;
      if (last !== NOBODY) edges.push({ from: last, to, why: 'session' });
    });
    return edges;
  }

  private open(): number {
    return this.chains.push([]) - 1;
  }

  private put(by: number, chain: number): void {
    this.chain[by] = chain;
    this.place[by] = this.chains[chain]!.push(by) - 1;
  }

  private noteWrites(by: number): void {
    const last = new Map<string, Written>();
    for (const { f, key, value } of this.transactions[by]!.accesses) {
      if (f === 'read') continue;
      let values = this.written.get(key);
      if (!values) this.written.set(key, (values = new Map()));
      const known = values.get(value);
      const earlier = last.get(key);
      if (earlier) earlier.final = false;
      const write = { by, final: true, twice: known !== undefined };
      values.set(value, write);
      last.set(key, write);
    }
    this.keys.push(new Set(last.keys()));
  }

  private readsOf(by: number): ExternalRead[] {
    const own = new Map<string, Held>();
    const reads: ExternalRead[] = [];
    for (const { f, key, value } of this.transactions[by]!.accesses) {
      if (f === 'write') {
        own.set(key, value);
        continue;
      }
      const write = this.written.get(key)?.get(value);
      const flaw = (kind: InvalidRead['kind']): void => {
        this.flaws.push({ kind, by, key, value, writer: write?.by ?? null });
      };
      if (own.has(key)) {
        if (own.get(key) !== value) flaw('own');
      } else if (write?.twice || (write && value === null)) this.undecided++;
      else if (value === null) reads.push({ by, key, from: NOBODY });
      else if (!write) flaw('thin-air');
      else if (write.by === by) flaw('future');
      else if (!write.final) flaw('intermediate');
      else reads.push({ by, key, from: write.by });
    }
    return reads;
  }

  private indexWrites(): void {
    this.chains.forEach((members, chain) => {
      for (const by of members) {
        for (const key of this.keys[by]!) {
          let all = this.writes.get(key);
          if (!all) this.writes.set(key, (all = []));
          if (all.at(-1)?.chain !== chain) all.push({ chain, by: [] });
          all.at(-1)!.by.push(by);
        }
      }
    });
  }
}
