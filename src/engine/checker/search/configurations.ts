/**
 * Records which configurations the linearizability search has visited, so that it explores none of
 * them twice (Lowe 2017). A configuration is the set of operations that are linearized so far,
 * together with the resulting state. The records are kept in a hash table that is packed into typed
 * arrays.
 */

/**
 * The maximum size of the table, in integers. Once the table is full, the search stays correct but
 * slows down.
 */
const MAX_TABLE_LENGTH = 2 ** 25;
const HEADER_LENGTH = 3;

export class VisitedConfigurations {
  /**
   * For each bucket, the offset of its newest entry in `packedEntries`, or 0 if the bucket is
   * empty.
   */
  private buckets = new Int32Array(64);
  /**
   * The entries of the hash table, packed one after another. Each entry has these parts:
   * - the offset of the next entry in the same bucket
   * - the hash
   * - the length of the key
   * - the key
   * - the `usedPerGroup` counts (see `add`)
   */
  private packedEntries = new Int32Array(1024);
  /**
   * The number of comparisons with stored configurations so far. These comparisons are the main
   * cost of the search when many operations have unknown outcomes.
   */
  comparisonCount = 0;
  private usedLength = 1;
  private count = 0;

  /**
   * Records a visit to the configuration `key`. Returns false if an earlier visit makes this one
   * redundant, so the search can prune the branch.
   *
   * The search groups identical operations that have an unknown outcome. `usedPerGroup` counts how
   * many operations it has linearized from each group. These operations are optional, so using
   * fewer of them only leaves the search more choices. A visit is therefore redundant if an earlier
   * visit had the same `key`, and the same or a lower count for every group.
   */
  add(key: readonly number[], usedPerGroup: readonly number[]): boolean {
    const hash = hashOf(key);
    const { packedEntries } = this;
    for (
      let at = this.buckets[hash & (this.buckets.length - 1)]!;
      at !== 0;
      at = packedEntries[at]!
    ) {
      this.comparisonCount++;
      if (packedEntries[at + 1] === hash && this.subsumes(at, key, usedPerGroup)) return false;
    }
    if (this.usedLength < MAX_TABLE_LENGTH) this.insert(hash, key, usedPerGroup);
    return true;
  }

  private subsumes(at: number, key: readonly number[], usedPerGroup: readonly number[]): boolean {
    const { packedEntries } = this;
    if (packedEntries[at + 2] !== key.length) return false;
    let from = at + HEADER_LENGTH;
    for (const part of key) if (packedEntries[from++] !== part) return false;
    for (const used of usedPerGroup) if (packedEntries[from++]! > used) return false;
    return true;
  }

  private insert(hash: number, key: readonly number[], usedPerGroup: readonly number[]): void {
    const size = HEADER_LENGTH + key.length + usedPerGroup.length;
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
    this.packedEntries[at + 2] = key.length;
    let to = at + HEADER_LENGTH;
    for (const part of key) this.packedEntries[to++] = part;
    for (const used of usedPerGroup) this.packedEntries[to++] = used;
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
