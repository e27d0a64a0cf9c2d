/**
 * The search's memo of visited configurations (Lowe 2017). A configuration is the set of operations linearized so far,
 * plus the resulting state.
 */

/** Maximum size of the memo, in integers. Once it is full, the search stays correct but slows down. */
const MOST = 2 ** 25;
const HEADER = 3;

export class Configurations {
  /** Offset of each bucket's newest entry; 0 if the bucket is empty. */
  private buckets = new Int32Array(64);
  /**
   * The hash table's entries, packed one after another. Layout of an entry: offset of the next entry in its bucket,
   * hash, `same.length`, then the contents of `same` and `spent` (the arguments of `add`).
   */
  private packedEntries = new Int32Array(1024);
  /** Counts comparisons with stored configurations, the main cost when many operations have unknown outcomes. */
  comparisonCount = 0;
  private usedLength = 1;
  private count = 0;

  /**
   * Records a visit to the search configuration `same`. `spent` counts the unknown-outcome operations used so far, by
   * group. Returns false (prune) if `same` was already reached without using more from any group.
   */
  add(same: readonly number[], spent: readonly number[]): boolean {
    const hash = hashOf(same);
    const { packedEntries } = this;
    for (
      let at = this.buckets[hash & (this.buckets.length - 1)]!;
      at !== 0;
      at = packedEntries[at]!
    ) {
      this.comparisonCount++;
      if (packedEntries[at + 1] === hash && this.subsumes(at, same, spent)) return false;
    }
    if (this.usedLength < MOST) this.insert(hash, same, spent);
    return true;
  }

  private subsumes(at: number, same: readonly number[], spent: readonly number[]): boolean {
    const { packedEntries } = this;
    if (packedEntries[at + 2] !== same.length) return false;
    let from = at + HEADER;
    for (const each of same) if (packedEntries[from++] !== each) return false;
    for (const each of spent) if (packedEntries[from++]! > each) return false;
    return true;
  }

  private insert(hash: number, same: readonly number[], spent: readonly number[]): void {
    const size = HEADER + same.length + spent.length;
    if (this.usedLength + size > this.packedEntries.length) {
      const larger = new Int32Array(2 * this.packedEntries.length + size);
      larger.set(this.packedEntries);
      this.packedEntries = larger;
    }
    if (++this.count > this.buckets.length) this.rehash();
    const at = this.usedLength;
    const bucket = hash & (this.buckets.length - 1);
    this.packedEntries[at] = this.buckets[bucket]!;
    this.packedEntries[at + 1] = hash;
    this.packedEntries[at + 2] = same.length;
    this.packedEntries.set(same, at + HEADER);
    this.packedEntries.set(spent, at + HEADER + same.length);
    this.buckets[bucket] = at;
    this.usedLength += size;
  }

  private rehash(): void {
    const { packedEntries } = this;
    const old = this.buckets;
    this.buckets = new Int32Array(4 * old.length);
    for (const first of old) {
      for (let at = first; at !== 0;) {
        const next = packedEntries[at]!;
        const bucket = packedEntries[at + 1]! & (this.buckets.length - 1);
        packedEntries[at] = this.buckets[bucket]!;
        this.buckets[bucket] = at;
        at = next;
      }
    }
  }
}

function hashOf(numbers: readonly number[]): number {
  let hash = numbers.length;
  for (const number of numbers) {
    hash = Math.imul(hash ^ number, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
