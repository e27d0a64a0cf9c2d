/** An append-mostly list that is cheap to clone. Clones share their chunks, which are copied on write. */
const CHUNK_BITS = 8;
const CHUNK = 1 << CHUNK_BITS;

export type Growing<T> = Pick<ChunkedList<T>, 'length' | 'at' | 'items'>;

export class ChunkedList<T> {
  length = 0;
  /** The last, partial chunk: the items from `tailFrom` on. */
  private tail: T[] = [];
  private tailFrom = 0;
  private ownsTail = true;
  private readonly full: T[][] = [];
  /** For each full chunk, true if it is not shared and may be written in place. */
  private readonly owns: boolean[] = [];
  private whole: readonly T[] | null = null;

  push(item: T): void {
    this.writableTail().push(item);
    this.whole = null;
    this.length++;
    if (this.tail.length < CHUNK) return;
    this.full.push(this.tail);
    this.owns.push(true);
    this.tail = [];
    this.tailFrom = this.length;
  }

  at(index: number): T | undefined {
    if (index >= this.tailFrom) return this.tail[index - this.tailFrom];
    return this.full[index >> CHUNK_BITS]?.[index & (CHUNK - 1)];
  }

  set(index: number, item: T): void {
    if (index < 0 || index >= this.length) throw new RangeError(`no item ${index}`);
    this.whole = null;
    if (index >= this.tailFrom) {
      this.writableTail()[index - this.tailFrom] = item;
      return;
    }
    const chunk = index >> CHUNK_BITS;
    if (!this.owns[chunk]) {
      this.full[chunk] = this.full[chunk]!.slice();
      this.owns[chunk] = true;
    }
    this.full[chunk]![index & (CHUNK - 1)] = item;
  }

  /** All items as an immutable snapshot, cached until the list changes. */
  get items(): readonly T[] {
    return (this.whole ??= this.toArray());
  }

  toArray(): T[] {
    // `concat` is many times faster than `flat()`, which matters because long histories are converted often.
    return ([] as T[]).concat(...this.full, this.tail);
  }

  clone(): ChunkedList<T> {
    const copy = new ChunkedList<T>();
    copy.length = this.length;
    copy.whole = this.whole;
    copy.tail = this.tail;
    copy.tailFrom = this.tailFrom;
    copy.ownsTail = false;
    this.ownsTail = false;
    for (let i = 0; i < this.full.length; i++) {
      copy.full.push(this.full[i]!);
      copy.owns.push(false);
      this.owns[i] = false;
    }
    return copy;
  }

  private writableTail(): T[] {
    if (!this.ownsTail) {
      this.tail = this.tail.slice();
      this.ownsTail = true;
    }
    return this.tail;
  }
}
