/**
 * Analyses list-append transactions, which append unique elements and read whole lists (Elle §4, VLDB 2020). A
 * read reveals the order of all earlier appends, so every dependency is known and an acyclic graph implies a valid
 * order. Unread elements are ordered after all read ones.
 */
import { firstUnder } from '../../history/recorded.ts';
import type { ReadAnomaly } from './anomalies.ts';
import { KIND, RangeEdges } from './graph.ts';
import type { DependencyGraph } from './graph.ts';
import { valueKeyOf } from '../steps.ts';
import type { RecordedTransaction } from '../steps.ts';

export interface FoundAnomaly {
  readonly flaw: ReadAnomaly;
  /** Indices of the transactions involved; the last one's result reveals the anomaly. */
  readonly by: readonly number[];
}

const NOBODY = -1;

interface Element {
  readonly by: number;
  /** True if this is its transaction's last append to the list. */
  isLast: boolean;
  /** The element's index in the longest observed value of its list, or -1 if it was never read. */
  place: number;
}

interface List {
  readonly elements: Map<unknown, Element>;
  longest: readonly unknown[];
  reader: number;
  /** This list's reads, as a flat array of pairs: the reading transaction's index, then how many elements it saw. */
  readonly reads: number[];
}

interface Own {
  readonly read: readonly unknown[] | null;
  readonly appended: unknown[];
}

export class Lists {
  readonly found: FoundAnomaly[] = [];
  /** For each transaction, 1 if it is known to have committed. */
  readonly happened: Uint8Array;
  /** False if an element was appended twice, which makes its writer ambiguous. */
  isUnambiguous = true;
  private readonly transactions: readonly RecordedTransaction[];
  private readonly init: unknown;
  private readonly lists = new Map<string, List>();

  constructor(transactions: readonly RecordedTransaction[], init: unknown) {
    this.transactions = transactions;
    this.init = init;
    this.happened = Uint8Array.from(transactions, ({ type }) => (type === 'ok' ? 1 : 0));
    transactions.forEach((_, by) => this.noteAppends(by));
    transactions.forEach(({ type }, by) => type === 'ok' && this.noteReads(by));
    for (const list of this.lists.values()) this.noteDirtyUpdates(list);
  }

  private noteDirtyUpdates({ elements, longest }: List): void {
    let failed = NOBODY;
    for (const each of longest) {
      const by = elements.get(valueKeyOf(each))?.by ?? NOBODY;
      const type = this.transactions[by]?.type;
      if (type === 'fail') failed = by;
      if (type !== 'ok' || failed === NOBODY) continue;
      this.found.push({ flaw: 'dirty-update', by: [failed, by] });
      failed = NOBODY;
    }
  }

  private listOf(key: string): List {
    let list = this.lists.get(key);
    if (!list) {
      const first = (firstUnder(this.init, key) ?? []) as readonly unknown[];
      const elements = new Map(
        first.map((each, place) => [valueKeyOf(each), { by: NOBODY, isLast: true, place }]),
      );
      this.lists.set(key, (list = { elements, longest: first, reader: NOBODY, reads: [] }));
    }
    return list;
  }

  private noteAppends(by: number): void {
    const last = new Map<string, Element>();
    for (const { f, key, value } of this.transactions[by]!.steps) {
      if (f !== 'append') continue;
      const before = last.get(key);
      if (before) before.isLast = false;
      const element = { by, isLast: true, place: -1 };
      last.set(key, element);
      const { elements } = this.listOf(key);
      if (elements.has(valueKeyOf(value))) this.isUnambiguous = false;
      elements.set(valueKeyOf(value), element);
    }
  }

  private noteReads(by: number): void {
    const known = new Map<string, Own>();
    for (const { f, key, value } of this.transactions[by]!.steps) {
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
      if (!isAsLeft) this.found.push({ flaw: 'internal', by: [by] });
      const isFirst = !own.read;
      known.set(key, { read: returned, appended: [] });
      if (this.compare(by, this.listOf(key), returned) && isAsLeft && isFirst) {
        this.noteRead(by, key, returned, others);
      }
    }
  }

  /**
   * True if `returned` and the longest list read so far agree: one is a prefix of the other. Keeps the longer of the
   * two.
   */
  private compare(by: number, list: List, returned: readonly unknown[]): boolean {
    const { elements, longest } = list;
    const common = Math.min(returned.length, longest.length);
    for (let i = 0; i < common; i++) {
      if (valueKeyOf(returned[i]) === valueKeyOf(longest[i])) continue;
      this.check(by, list, returned, 0);
      const others = list.reader === NOBODY ? [] : [list.reader];
      this.found.push({ flaw: 'incompatible-order', by: [...others, by] });
      return false;
    }
    if (returned.length <= longest.length) return true;
    this.check(by, list, returned, longest.length);
    for (let place = longest.length; place < returned.length; place++) {
      const element = elements.get(valueKeyOf(returned[place]));
      if (!element) continue;
      if (element.place < 0) element.place = place;
      if (element.by !== NOBODY && this.transactions[element.by]!.type === 'info') {
        this.happened[element.by] = 1;
      }
    }
    list.longest = returned;
    list.reader = by;
    return true;
  }

  /**
   * Records that transaction `by` read the list `returned`. `count` is the list's length, excluding the transaction's
   * own appends at the end.
   */
  private noteRead(by: number, key: string, returned: readonly unknown[], count: number): void {
    const list = this.listOf(key);
    const isOwn = this.transactions[by]!.steps.some((step) => {
      const place =
        step.f === 'append' && step.key === key
          ? list.elements.get(valueKeyOf(step.value))?.place
          : undefined;
      return place !== undefined && place >= 0 && place < count;
    });
    if (isOwn) this.found.push({ flaw: 'future-read', by: [by] });
    const last = count > 0 ? list.elements.get(valueKeyOf(returned[count - 1])) : undefined;
    if (last && !last.isLast && last.by !== by) {
      this.found.push({ flaw: 'G1b', by: [last.by, by] });
    }
    list.reads.push(by, count);
  }

  /**
   * Checks a read's list, starting at index `from`, for bad values: never appended, appended by an aborted transaction,
   * or duplicated.
   */
  private check(by: number, { elements }: List, returned: readonly unknown[], from: number): void {
    const seen = new Set<unknown>();
    for (let place = from; place < returned.length; place++) {
      const name = valueKeyOf(returned[place]);
      const element = elements.get(name);
      if (!element) this.found.push({ flaw: 'thin-air', by: [by] });
      else if (element.by !== NOBODY && this.transactions[element.by]!.type === 'fail') {
        this.found.push({ flaw: 'G1a', by: [element.by, by] });
      }
      if (seen.has(name) || (from > 0 && element && element.place >= 0 && element.place < from)) {
        this.found.push({ flaw: 'duplicate-elements', by: [by] });
      }
      seen.add(name);
    }
  }

  depend(graph: DependencyGraph): void {
    for (const list of this.lists.values()) {
      const writers = list.longest.map((each, place) => this.writerOf(list, each, place));
      // `written[i]` is the last transaction known to have appended an element at or before index `i`.
      const written: number[] = [];
      let last = NOBODY;
      for (const writer of writers) {
        if (writer !== NOBODY) {
          if (last !== NOBODY) graph.add(last, writer, KIND.ww);
          last = writer;
        }
        written.push(last);
      }
      const unread = this.unreadIn(list);
      const behind = new RangeEdges(graph, unread);
      if (last !== NOBODY) behind.follow(last, KIND.ww);
      const next: number[] = [];
      for (let place = writers.length - 1; place >= 0; place--) {
        next[place] = writers[place] === NOBODY ? (next[place + 1] ?? NOBODY) : writers[place]!;
      }
      for (let i = 0; i < list.reads.length; i += 2) {
        const [reader, count] = [list.reads[i]!, list.reads[i + 1]!];
        const from = count > 0 ? written[count - 1]! : NOBODY;
        if (from !== NOBODY) graph.add(from, reader, KIND.wr);
        const after = next[count] ?? NOBODY;
        if (after !== NOBODY) graph.add(reader, after, KIND.rw);
        else behind.follow(reader, KIND.rw);
      }
    }
  }

  /**
   * The transaction that appended the element at index `place`. `NOBODY` if that transaction did not commit, or if the
   * element already appears earlier in the list.
   */
  private writerOf({ elements }: List, name: unknown, place: number): number {
    const element = elements.get(valueKeyOf(name));
    return element?.place === place && this.happened[element.by] ? element.by : NOBODY;
  }

  private unreadIn({ elements }: List): readonly number[] {
    const unread = new Set<number>();
    for (const { by, place } of elements.values()) {
      if (place < 0 && this.happened[by]) unread.add(by);
    }
    return [...unread];
  }
}

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((each, place) => valueKeyOf(each) === valueKeyOf(b[place]));
