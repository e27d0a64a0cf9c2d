/**
 * Analyses transactions on read-write registers (Elle §6, VLDB 2020). It finds their dependencies,
 * and the anomalies that single reads reveal.
 *
 * A read of a register does not reveal the earlier values, so the order of the versions is only
 * partly known. The initial value comes first. One version also precedes another if a transaction
 * read the first and wrote the second. Real time and process order can order further versions.
 *
 * Every cycle that is found is a real anomaly. But an acyclic graph proves that a valid order
 * exists only if the order of all versions is known (`hasTotalOrder`).
 */
import { initialValueFor } from '../../history/recorded.ts';
import type { FoundReadAnomaly } from './list-append.ts';
import { EDGE_KIND, RangeEdgeBuilder } from './graph.ts';
import type { DependencyGraph } from './graph.ts';
import { toMapKey } from '../steps.ts';
import type { RecordedTransaction } from '../steps.ts';

const NOBODY = -1;

interface Version {
  readonly writer: number;
  isFinalWrite: boolean;
  /** True if the same value was written again, which makes its writer ambiguous. */
  isWrittenTwice: boolean;
  /** Transactions whose first access to the register read this version. */
  readonly readers: number[];
  /** The transactions in `readers` that also wrote the register. */
  readonly readersThatWrote: number[];
}

interface Register {
  readonly versions: Map<unknown, Version>;
  /** Values that were read but never written. They are ordered before every write. */
  readonly unwritten: Map<unknown, Version>;
  /** Transactions known to have committed a write to this register. */
  writers: number[];
}

export class RwRegisterAnalysis {
  readonly anomalies: FoundReadAnomaly[] = [];
  readonly isCommitted: Uint8Array;
  hasTotalOrder = true;
  /** The [key, value] pairs that were written more than once, each as a JSON string. */
  readonly duplicateWrites = new Set<string>();
  private readonly transactions: readonly RecordedTransaction[];
  private readonly initialState: unknown;
  private readonly registers = new Map<string, Register>();

  constructor(transactions: readonly RecordedTransaction[], initialState: unknown) {
    this.transactions = transactions;
    this.initialState = initialState;
    this.isCommitted = Uint8Array.from(transactions, ({ type }) => (type === 'ok' ? 1 : 0));
    transactions.forEach((_, by) => this.noteWrites(by));
    transactions.forEach(({ type }, by) => type === 'ok' && this.noteReads(by));
    for (const register of this.registers.values()) this.order(register);
  }

  private registerOf(key: string): Register {
    let register = this.registers.get(key);
    if (!register) {
      const first = initialValueFor(this.initialState, key) ?? null;
      const versions = new Map([[toMapKey(first), versionBy(NOBODY)]]);
      this.registers.set(key, (register = { versions, unwritten: new Map(), writers: [] }));
    }
    return register;
  }

  private noteWrites(by: number): void {
    const last = new Map<string, Version>();
    for (const { f, key, value } of this.transactions[by]!.microOperations) {
      if (f !== 'w') continue;
      const { versions } = this.registerOf(key);
      const before = last.get(key);
      if (before) before.isFinalWrite = false;
      const same = versions.get(toMapKey(value));
      if (same) {
        same.isWrittenTwice = true;
        this.duplicateWrites.add(JSON.stringify([key, value]));
      } else versions.set(toMapKey(value), versionBy(by));
      last.set(key, versions.get(toMapKey(value))!);
    }
  }

  private noteReads(by: number): void {
    const known = new Map<string, unknown>();
    const wrote = new Set(
      this.transactions[by]!.microOperations.filter(({ f }) => f === 'w').map(({ key }) => key),
    );
    for (const { f, key, value } of this.transactions[by]!.microOperations) {
      const name = toMapKey(value);
      const before = known.has(key) ? known.get(key) : undefined;
      if (f === 'r' && before === undefined) {
        const version = this.versionRead(by, key, name);
        version?.readers.push(by);
        if (wrote.has(key)) version?.readersThatWrote.push(by);
      } else if (f === 'r' && before !== name) {
        this.anomalies.push({ flaw: 'internal', involvedTransactions: [by] });
        this.versionRead(by, key, name);
      }
      known.set(key, name);
    }
  }

  /**
   * Returns the version that a read saw, and records any anomaly in that read. Returns null if the
   * version's writer is ambiguous, has aborted, or is the reader itself.
   */
  private versionRead(by: number, key: string, name: unknown): Version | null {
    const { versions, unwritten } = this.registerOf(key);
    const version = versions.get(name);
    if (!version) {
      this.anomalies.push({ flaw: 'thin-air', involvedTransactions: [by] });
      if (!unwritten.has(name)) unwritten.set(name, versionBy(NOBODY));
      return unwritten.get(name)!;
    }
    if (version.isWrittenTwice) {
      this.hasTotalOrder = false;
      return null;
    }
    const writer = this.transactions[version.writer];
    if (version.writer === by)
      this.anomalies.push({ flaw: 'future-read', involvedTransactions: [by] });
    else if (writer?.type === 'fail')
      this.anomalies.push({ flaw: 'G1a', involvedTransactions: [version.writer, by] });
    else {
      if (!version.isFinalWrite)
        this.anomalies.push({ flaw: 'G1b', involvedTransactions: [version.writer, by] });
      if (writer) this.isCommitted[version.writer] = 1;
      return version;
    }
    return null;
  }

  private order(register: Register): void {
    const writers = new Set<number>();
    for (const { writer } of register.versions.values()) {
      if (writer !== NOBODY && this.isCommitted[writer]) writers.add(writer);
    }
    register.writers = [...writers].toSorted(
      (a, b) => this.transactions[a]!.invokeIndex - this.transactions[b]!.invokeIndex,
    );
    // Count the blind writes, which replaced a version without reading it. A blind write has no
    // known place in the order of versions, unless it is the register's very first write. Any other
    // blind write therefore clears `hasTotalOrder`.
    const [first, ...others] = [...register.versions.values()];
    const updates =
      others.flatMap(({ readersThatWrote }) => readersThatWrote).length +
      first!.readersThatWrote.length;
    const blind = writers.size - updates;
    const isWrittenTwice = [first!, ...others].some((version) => version.isWrittenTwice);
    if (isWrittenTwice || blind > 1 || (blind === 1 && first!.readersThatWrote.length > 0))
      this.hasTotalOrder = false;
  }

  addDependencies(graph: DependencyGraph, isTimed: boolean): void {
    for (const { versions, unwritten, writers } of this.registers.values()) {
      const row = new RangeEdgeBuilder(graph, writers);
      const byProcess = new Map<number | string, number[]>();
      for (const writer of writers) {
        const { process } = this.transactions[writer]!;
        if (byProcess.get(process)?.push(writer) === undefined) byProcess.set(process, [writer]);
      }
      for (const version of [...versions.values(), ...unwritten.values()]) {
        const { writer, isFinalWrite, readers, readersThatWrote } = version;
        if (!isFinalWrite || readers.length === 0) continue;
        if (writer === NOBODY) {
          for (const reader of readers) row.addEdgesToSuffix(reader, EDGE_KIND.rw);
          continue;
        }
        const next = new RangeEdgeBuilder(graph, readersThatWrote);
        next.addEdgesToSuffix(writer, EDGE_KIND.ww);
        const known = readers.reduce(
          (first, reader) => Math.min(first, this.transactions[reader]!.completeIndex),
          this.transactions[writer]!.completeIndex,
        );
        const later = isTimed
          ? this.firstAfter(writers, Math.max(known, this.transactions[writer]!.invokeIndex + 1))
          : writers.length;
        const own = new RangeEdgeBuilder(graph, this.overwritersOf(version, byProcess));
        for (const reader of readers) {
          graph.add(writer, reader, EDGE_KIND.wr);
          next.addEdgesToSuffix(reader, EDGE_KIND.rw);
          own.addEdgesToSuffix(reader, EDGE_KIND.rwInSession);
          row.addEdgesToSuffix(reader, EDGE_KIND.rwInTime, later);
        }
      }
    }
  }

  /**
   * Returns transactions that must have overwritten the given version. For each process that wrote
   * or read the version, it returns that process's next write to the register, which must have
   * produced a later version.
   */
  private overwritersOf(
    { writer, readers }: Version,
    byProcess: ReadonlyMap<number | string, readonly number[]>,
  ): readonly number[] {
    const overwriters = new Set<number>();
    for (const observer of [writer, ...readers]) {
      const { process, completeIndex } = this.transactions[observer]!;
      const own = byProcess.get(process) ?? [];
      const next = own[this.firstAfter(own, completeIndex)];
      if (next !== undefined && next !== writer) overwriters.add(next);
    }
    return [...overwriters];
  }

  private firstAfter(writers: readonly number[], moment: number): number {
    let low = 0;
    let high = writers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.transactions[writers[middle]!]!.invokeIndex < moment) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

const versionBy = (writer: number): Version => ({
  writer,
  isFinalWrite: true,
  isWrittenTwice: false,
  readers: [],
  readersThatWrote: [],
});
