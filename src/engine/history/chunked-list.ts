/** The base-2 logarithm of the number of items in a chunk. */
const CHUNK_BITS = 8;
const CHUNK_SIZE = 1 << CHUNK_BITS;

/** A read-only view of a `ChunkedList`. The view grows when its owner appends to the list. */
export type ReadonlyChunkedList<T> = Pick<ChunkedList<T>, 'length' | 'at' | 'items'>;

/**
 * A list that is cheap to clone, for data that is mostly appended to. The items are stored in
 * fixed-size chunks. Clones share their chunks, and a shared chunk is copied on write.
 */
export class ChunkedList<T> {
  length = 0;
  /** The last chunk, which is not full yet. It holds the items from `tailStartIndex` on. */
  private tail: T[] = [];
  private tailStartIndex = 0;
  private ownsTail = true;
  private readonly fullChunks: T[][] = [];
  /** For each full chunk, true if it is not shared and may be written in place. */
  private readonly ownsChunk: boolean[] = [];
  private cachedArray: readonly T[] | null = null;

  push(item: T): void {
    this.writableTail().push(item);
    this.cachedArray = null;
    this.length++;
    if (this.tail.length < CHUNK_SIZE) return;
    this.fullChunks.push(this.tail);
    this.ownsChunk.push(true);
    this.tail = [];
    this.tailStartIndex = this.length;
  }

  at(index: number): T | undefined {
    if (index >= this.tailStartIndex) return this.tail[index - this.tailStartIndex];
    return this.fullChunks[index >> CHUNK_BITS]?.[index & (CHUNK_SIZE - 1)];
  }

  set(index: number, item: T): void {
    if (index < 0 || index >= this.length) throw new RangeError(`no item ${index}`);
    this.cachedArray = null;
    if (index >= this.tailStartIndex) {
      this.writableTail()[index - this.tailStartIndex] = item;
      return;
    }
    const chunk = index >> CHUNK_BITS;
    if (!this.ownsChunk[chunk]) {
      this.fullChunks[chunk] = this.fullChunks[chunk]!.slice();
      this.ownsChunk[chunk] = true;
    }
    this.fullChunks[chunk]![index & (CHUNK_SIZE - 1)] = item;
  }

  /** All items as an immutable snapshot, cached until the list changes. */
  get items(): readonly T[] {
    return (this.cachedArray ??= this.toArray());
  }

  toArray(): T[] {
    // `concat` is many times faster than `flat()`, which matters because long histories are converted often.
    return ([] as T[]).concat(...this.fullChunks, this.tail);
  }

  clone(): ChunkedList<T> {
    const copy = new ChunkedList<T>();
    copy.length = this.length;
    copy.cachedArray = this.cachedArray;
    copy.tail = this.tail;
    copy.tailStartIndex = this.tailStartIndex;
    copy.ownsTail = false;
    this.ownsTail = false;
    for (let i = 0; i < this.fullChunks.length; i++) {
      copy.fullChunks.push(this.fullChunks[i]!);
      copy.ownsChunk.push(false);
      this.ownsChunk[i] = false;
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
