/**
 * Analyses list-append transactions, which append unique elements to lists and read whole lists
 * (Elle §4, VLDB 2020).
 *
 * A read reveals the order of all earlier appends to its list, so the longest read of a list gives
 * the order of its writes. Elements that were never read are ordered after all the others. Every
 * dependency is therefore known, and an acyclic dependency graph proves that a valid order exists.
 */
import { initialValueFor } from '../../history/recorded.ts';
import type { ReadAnomaly } from './anomalies.ts';
import { EDGE_KIND, RangeEdgeBuilder } from './graph.ts';
import type { DependencyGraph } from './graph.ts';
import { toMapKey } from '../steps.ts';
import type { RecordedTransaction } from '../steps.ts';

/** An anomaly that one read reveals by itself, without a dependency cycle. */
export interface FoundReadAnomaly {
  readonly flaw: ReadAnomaly;
  /**
   * The indices of the transactions involved. The last transaction is the one whose result reveals
   * the anomaly.
   */
  readonly involvedTransactions: readonly number[];
}

const NOBODY = -1;

interface AppendedElement {
  readonly writer: number;
  isFinalAppend: boolean;
  /** The element's index in the longest observed value of its list, or -1 if it was never read. */
  listIndex: number;
}

interface List {
  readonly elements: Map<unknown, AppendedElement>;
  longestRead: readonly unknown[];
  longestReader: number;
  /** This list's reads, as a flat array of pairs: the reading transaction's index, then how many elements it saw. */
  readonly readerLengthPairs: number[];
}

interface OwnAccesses {
  readonly read: readonly unknown[] | null;
  readonly appended: unknown[];
}

export class ListAppendAnalysis {
  readonly anomalies: FoundReadAnomaly[] = [];
  /** For each transaction, 1 if it is known to have committed. */
  readonly isCommitted: Uint8Array;
  /** False if an element was appended twice, which makes its writer ambiguous. */
  hasUniqueAppends = true;
  private readonly transactions: readonly RecordedTransaction[];
  private readonly initialState: unknown;
  private readonly lists = new Map<string, List>();

  constructor(transactions: readonly RecordedTransaction[], initialState: unknown) {
    this.transactions = transactions;
    this.initialState = initialState;
    this.isCommitted = Uint8Array.from(transactions, ({ type }) => (type === 'ok' ? 1 : 0));
    transactions.forEach((_, by) => this.noteAppends(by));
    transactions.forEach(({ type }, by) => type === 'ok' && this.noteReads(by));
    for (const list of this.lists.values()) this.noteDirtyUpdates(list);
  }

  private noteDirtyUpdates({ elements, longestRead }: List): void {
    let failed = NOBODY;
    for (const value of longestRead) {
      const by = elements.get(toMapKey(value))?.writer ?? NOBODY;
      const type = this.transactions[by]?.type;
      if (type === 'fail') failed = by;
      if (type !== 'ok' || failed === NOBODY) continue;
      this.anomalies.push({ flaw: 'dirty-update', involvedTransactions: [failed, by] });
      failed = NOBODY;
    }
  }

  private listOf(key: string): List {
    let list = this.lists.get(key);
    if (!list) {
      const first = (initialValueFor(this.initialState, key) ?? []) as readonly unknown[];
      const elements = new Map(
        first.map((value, listIndex) => [
          toMapKey(value),
          { writer: NOBODY, isFinalAppend: true, listIndex },
        ]),
      );
      this.lists.set(
        key,
        (list = { elements, longestRead: first, longestReader: NOBODY, readerLengthPairs: [] }),
      );
    }
    return list;
  }

  private noteAppends(writer: number): void {
    const last = new Map<string, AppendedElement>();
    for (const { f, key, value } of this.transactions[writer]!.microOperations) {
      if (f !== 'append') continue;
      const before = last.get(key);
      if (before) before.isFinalAppend = false;
      const element = { writer, isFinalAppend: true, listIndex: -1 };
      last.set(key, element);
      const { elements } = this.listOf(key);
      if (elements.has(toMapKey(value))) this.hasUniqueAppends = false;
      elements.set(toMapKey(value), element);
    }
  }

  private noteReads(by: number): void {
    const known = new Map<string, OwnAccesses>();
    for (const { f, key, value } of this.transactions[by]!.microOperations) {
      let own = known.get(key);
      if (!own) known.set(key, (own = { read: null, appended: [] }));
      if (f === 'append') {
        own.appended.push(value);
        continue;
      }
      const returned = (value ?? []) as readonly unknown[];
      const others = returned.length - own.appended.length;
      const isAsLeft =
        others >= 0 &&
        isSame(returned.slice(others), own.appended) &&
        (!own.read || isSame(returned.slice(0, others), own.read));
      if (!isAsLeft) this.anomalies.push({ flaw: 'internal', involvedTransactions: [by] });
      const isFirst = !own.read;
      known.set(key, { read: returned, appended: [] });
      if (this.agreesWithLongest(by, this.listOf(key), returned) && isAsLeft && isFirst) {
        this.noteRead(by, key, returned, others);
      }
    }
  }

  /**
   * Returns true if `returned` agrees with the longest read of this list so far. Two reads agree if
   * one is a prefix of the other. If they agree, the longer one is kept as the longest read.
   */
  private agreesWithLongest(by: number, list: List, returned: readonly unknown[]): boolean {
    const { elements, longestRead } = list;
    const common = Math.min(returned.length, longestRead.length);
    for (let i = 0; i < common; i++) {
      if (returned[i] === longestRead[i] || toMapKey(returned[i]) === toMapKey(longestRead[i]))
        continue;
      this.checkElements(by, list, returned, 0);
      const others = list.longestReader === NOBODY ? [] : [list.longestReader];
      this.anomalies.push({ flaw: 'incompatible-order', involvedTransactions: [...others, by] });
      return false;
    }
    if (returned.length <= longestRead.length) return true;
    this.checkElements(by, list, returned, longestRead.length);
    for (let place = longestRead.length; place < returned.length; place++) {
      const element = elements.get(toMapKey(returned[place]));
      if (!element) continue;
      if (element.listIndex < 0) element.listIndex = place;
      if (element.writer !== NOBODY && this.transactions[element.writer]!.type === 'info') {
        this.isCommitted[element.writer] = 1;
      }
    }
    list.longestRead = returned;
    list.longestReader = by;
    return true;
  }

  /**
   * Records that transaction `by` read the list `returned`. `count` is the length of `returned`,
   * not counting the elements that `by` itself appended at the end.
   */
  private noteRead(by: number, key: string, returned: readonly unknown[], count: number): void {
    const list = this.listOf(key);
    const isOwn = this.transactions[by]!.microOperations.some((step) => {
      const place =
        step.f === 'append' && step.key === key
          ? list.elements.get(toMapKey(step.value))?.listIndex
          : undefined;
      return place !== undefined && place >= 0 && place < count;
    });
    if (isOwn) this.anomalies.push({ flaw: 'future-read', involvedTransactions: [by] });
    const last = count > 0 ? list.elements.get(toMapKey(returned[count - 1])) : undefined;
    if (last && !last.isFinalAppend && last.writer !== by) {
      this.anomalies.push({ flaw: 'G1b', involvedTransactions: [last.writer, by] });
    }
    list.readerLengthPairs.push(by, count);
  }

  /**
   * Checks a read's list, starting at index `from`, for bad values: never appended, appended by an aborted transaction,
   * or duplicated.
   */
  private checkElements(
    by: number,
    { elements }: List,
    returned: readonly unknown[],
    from: number,
  ): void {
    const seen = new Set<unknown>();
    for (let place = from; place < returned.length; place++) {
      const name = toMapKey(returned[place]);
      const element = elements.get(name);
      if (!element) this.anomalies.push({ flaw: 'thin-air', involvedTransactions: [by] });
      else if (element.writer !== NOBODY && this.transactions[element.writer]!.type === 'fail') {
        this.anomalies.push({ flaw: 'G1a', involvedTransactions: [element.writer, by] });
      }
      if (
        seen.has(name) ||
        (from > 0 && element && element.listIndex >= 0 && element.listIndex < from)
      ) {
        this.anomalies.push({ flaw: 'duplicate-elements', involvedTransactions: [by] });
      }
      seen.add(name);
    }
  }

  addDependencies(graph: DependencyGraph): void {
    for (const list of this.lists.values()) {
      const writers = list.longestRead.map((value, place) => this.writerOf(list, value, place));
      // `written[i]` is the last transaction known to have appended an element at or before index `i`.
      const written: number[] = [];
      let last = NOBODY;
      for (const writer of writers) {
        if (writer !== NOBODY) {
          if (last !== NOBODY) graph.add(last, writer, EDGE_KIND.ww);
          last = writer;
        }
        written.push(last);
      }
      const unread = this.unreadIn(list);
      const behind = new RangeEdgeBuilder(graph, unread);
      if (last !== NOBODY) behind.addEdgesToSuffix(last, EDGE_KIND.ww);
      const next: number[] = [];
      for (let place = writers.length - 1; place >= 0; place--) {
        next[place] = writers[place] === NOBODY ? (next[place + 1] ?? NOBODY) : writers[place]!;
      }
      for (let i = 0; i < list.readerLengthPairs.length; i += 2) {
        const reader = list.readerLengthPairs[i]!;
        const count = list.readerLengthPairs[i + 1]!;
        const from = count > 0 ? written[count - 1]! : NOBODY;
        if (from !== NOBODY) graph.add(from, reader, EDGE_KIND.wr);
        const after = next[count] ?? NOBODY;
        if (after !== NOBODY) graph.add(reader, after, EDGE_KIND.rw);
        else behind.addEdgesToSuffix(reader, EDGE_KIND.rw);
      }
    }
  }

  /**
   * Returns the transaction that appended the element `name`, which a read showed at index `place`
   * of the list. Returns `NOBODY` if that transaction did not commit, or if the element is a
   * duplicate of an earlier one in the list.
   */
  private writerOf({ elements }: List, name: unknown, place: number): number {
    const element = elements.get(toMapKey(name));
    return element?.listIndex === place && this.isCommitted[element.writer]
      ? element.writer
      : NOBODY;
  }

  private unreadIn({ elements }: List): readonly number[] {
    const unread = new Set<number>();
    for (const { writer, listIndex } of elements.values()) {
      if (listIndex < 0 && this.isCommitted[writer]) unread.add(writer);
    }
    return [...unread];
  }
}

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((value, place) => toMapKey(value) === toMapKey(b[place]));
