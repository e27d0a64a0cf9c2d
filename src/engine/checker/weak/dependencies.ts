/**
 * Builds the two relations from which the weak consistency models are defined: reads-from and
 * session order (Biswas & Enea, OOPSLA 2019; Bouajjani et al., POPL 2017). It also collects the
 * reads that are invalid under every model, such as a read of a value that was never written.
 */
import type { OrderEdge } from './cycle.ts';
import type { SessionChains } from './partial-order.ts';
import type { ValueOfKey, WeakModelTransaction } from './transactions.ts';

/** The index of the imaginary transaction that wrote the initial values. */
export const INITIAL_WRITER = -1;

/** A read of a value that another transaction wrote. */
export interface ExternalRead {
  readonly reader: number;
  readonly key: string;
  readonly writer: number;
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
  readonly reader: number;
  readonly key: string;
  readonly value: ValueOfKey;
  readonly writer: number | null;
}

/** The transactions of one session (`session`) that write a given key, in order. */
export interface SessionWrites {
  readonly session: number;
  readonly writers: number[];
}

interface WrittenValue {
  readonly writer: number;
  isFinalWrite: boolean;
  isWrittenTwice: boolean;
}

/** The session order and the reads-from relation of a history of transactions. */
export class SessionDependencies implements SessionChains {
  readonly transactionCount: number;
  /**
   * The transactions of each session, in order. A transaction whose outcome is unknown gets a list
   * of its own, because it may take effect after later transactions of its session.
   */
  readonly sessions: number[][] = [];
  /**
   * This array and the next two are indexed by transaction:
   * - `sessionOf` gives the index of the transaction's list in `sessions`, or -1 if the transaction
   *   had no effect.
   * - `positionInSession` gives the transaction's position in that list.
   * - `sessionPredecessor` gives the previous transaction of the same session.
   */
  readonly sessionOf: Int32Array;
  readonly positionInSession: Int32Array;
  readonly sessionPredecessor: Int32Array;
  /**
   * For each transaction with an unknown outcome, another transaction that read one of its writes.
   * Such a read proves that the writer committed.
   */
  readonly observedBy: Int32Array;
  readonly reads: (readonly ExternalRead[])[] = [];
  readonly writtenKeys: ReadonlySet<string>[] = [];
  readonly writes = new Map<string, SessionWrites[]>();
  readonly edges: readonly OrderEdge[];
  readonly invalidReads: InvalidRead[] = [];
  ambiguousReadCount = 0;
  private readonly transactions: readonly WeakModelTransaction[];
  private readonly writesByKeyAndValue = new Map<string, Map<ValueOfKey, WrittenValue>>();

  constructor(transactions: readonly WeakModelTransaction[]) {
    this.transactions = transactions;
    this.transactionCount = transactions.length;
    this.sessionOf = new Int32Array(this.transactionCount).fill(-1);
    this.positionInSession = new Int32Array(this.transactionCount);
    this.sessionPredecessor = new Int32Array(this.transactionCount).fill(INITIAL_WRITER);
    this.observedBy = new Int32Array(this.transactionCount).fill(INITIAL_WRITER);
    transactions.forEach((_, by) => this.noteWrites(by));
    const sessions = new Map<number, number>();
    const happened: number[] = [];
    transactions.forEach(({ session, certain }, by) => {
      this.reads.push([]);
      const last = sessions.get(session) ?? INITIAL_WRITER;
      this.sessionPredecessor[by] = last;
      if (!certain) return;
      this.appendToSession(
        by,
        last === INITIAL_WRITER ? this.openSession() : this.sessionOf[last]!,
      );
      sessions.set(session, by);
      happened.push(by);
    });
    // A transaction of unknown outcome must have committed if its write was read. Add it to `happened`, so that this
    // loop visits it too.
    for (const by of happened) {
      this.reads[by] = this.readsOf(by);
      for (const { writer } of this.reads[by]) {
        if (writer === INITIAL_WRITER || this.sessionOf[writer] !== -1) continue;
        this.appendToSession(writer, this.openSession());
        this.observedBy[writer] = by;
        happened.push(writer);
      }
    }
    this.indexWrites();
    this.edges = this.visibilityEdges();
  }

  /**
   * Returns the last transaction in `writers` that is among the first `count` transactions of its
   * session. Returns `INITIAL_WRITER` if there is none.
   */
  lastWriter({ writers }: SessionWrites, count: number): number {
    let low = 0;
    let high = writers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.positionInSession[writers[middle]!]! < count) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? INITIAL_WRITER : writers[low - 1]!;
  }

  /**
   * Returns the transactions that transaction `by` read from. If the outcome of `by` is unknown,
   * the result also includes a transaction that read from `by`, as proof that `by` committed.
   */
  supportingTransactions(by: number): readonly number[] {
    const writers = this.reads[by]!.map(({ writer }) => writer);
    return [...writers, this.observedBy[by]!].filter(
      (transaction) => transaction !== INITIAL_WRITER,
    );
  }

  /** Returns all real-time edges. This takes quadratic time, so use it only for small histories. */
  realTimeEdges(): OrderEdge[] {
    const there = this.transactions
      .map(({ call = 0, end = Infinity }, at) => ({ call, end, at }))
      .filter(({ at }) => this.sessionOf[at] !== -1);
    return there.flatMap(({ end, at: from }) =>
      there
        .filter(({ call }) => end < call)
        .map(({ at: to }): OrderEdge => ({ from, to, why: 'real-time' })),
    );
  }

  private visibilityEdges(): OrderEdge[] {
    const edges: OrderEdge[] = [];
    this.reads.forEach((reads, to) => {
      if (this.sessionOf[to] === -1) return;
      for (const { writer } of reads)
        if (writer !== INITIAL_WRITER) edges.push({ from: writer, to, why: 'reads-from' });
      const last = this.sessionPredecessor[to]!;
      if (last !== INITIAL_WRITER) edges.push({ from: last, to, why: 'session' });
    });
    return edges;
  }

  private openSession(): number {
    return this.sessions.push([]) - 1;
  }

  private appendToSession(by: number, chain: number): void {
    this.sessionOf[by] = chain;
    this.positionInSession[by] = this.sessions[chain]!.push(by) - 1;
  }

  private noteWrites(writer: number): void {
    const last = new Map<string, WrittenValue>();
    for (const { f, key, value } of this.transactions[writer]!.accesses) {
      if (f === 'read') continue;
      let values = this.writesByKeyAndValue.get(key);
      if (!values) this.writesByKeyAndValue.set(key, (values = new Map()));
      const known = values.get(value);
      const earlier = last.get(key);
      if (earlier) earlier.isFinalWrite = false;
      const write = { writer, isFinalWrite: true, isWrittenTwice: known !== undefined };
      values.set(value, write);
      last.set(key, write);
    }
    this.writtenKeys.push(new Set(last.keys()));
  }

  private readsOf(reader: number): ExternalRead[] {
    const own = new Map<string, ValueOfKey>();
    const reads: ExternalRead[] = [];
    for (const { f, key, value } of this.transactions[reader]!.accesses) {
      if (f === 'write') {
        own.set(key, value);
        continue;
      }
      const write = this.writesByKeyAndValue.get(key)?.get(value);
      const flaw = (kind: InvalidRead['kind']): void => {
        this.invalidReads.push({ kind, reader, key, value, writer: write?.writer ?? null });
      };
      if (own.has(key)) {
        if (own.get(key) !== value) flaw('own');
      } else if (write?.isWrittenTwice || (write && value === null)) this.ambiguousReadCount++;
      else if (value === null) reads.push({ reader, key, writer: INITIAL_WRITER });
      else if (!write) flaw('thin-air');
      else if (write.writer === reader) flaw('future');
      else if (!write.isFinalWrite) flaw('intermediate');
      else reads.push({ reader, key, writer: write.writer });
    }
    return reads;
  }

  private indexWrites(): void {
    this.sessions.forEach((members, session) => {
      for (const by of members) {
        for (const key of this.writtenKeys[by]!) {
          let all = this.writes.get(key);
          if (!all) this.writes.set(key, (all = []));
          if (all.at(-1)?.session !== session) all.push({ session, writers: [] });
          all.at(-1)!.writers.push(by);
        }
      }
    });
  }
}
