/**
 * The set of visited states, stored as 64-bit hashes in an open-addressing hash table. It takes a
 * tenth of the memory of a `Set` of strings.
 */
export class SeenStates {
  size = 0;
  /** The table, with two 32-bit words per hash. A pair of zeros marks an empty slot. */
  private words = new Int32Array(2 ** 12);

  /** Adds a hash, given as its two halves, and returns true if it was not yet in the set. */
  add(low: number, high: number): boolean {
    const { words } = this;
    const mask = words.length - 1;
    let at = (low << 1) & mask;
    for (; words[at] !== 0 || words[at + 1] !== 0; at = (at + 2) & mask)
      if (words[at] === low && words[at + 1] === high) return false;
    words[at] = low;
    words[at + 1] = high;
    if (++this.size * 4 > words.length) this.grow();
    return true;
  }

  private grow(): void {
    const { words } = this;
    this.words = new Int32Array(2 * words.length);
    this.size = 0;
    for (let at = 0; at < words.length; at += 2)
      if (words[at] !== 0 || words[at + 1] !== 0) this.add(words[at]!, words[at + 1]!);
  }
}
