/**
 * Computes exact quantiles of a growing list of numbers. The list is sorted lazily: each query
 * merges in the values that were added since the previous query.
 */
import { binarySearchFirst } from '../bisect.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import { quantileRankOf, nearestRankQuantile } from './latency.ts';

export class ExactQuantiles {
  private numbers = new ChunkedList<number>();
  /** A sorted copy of the values, as of the last query. It is immutable, so clones share it. */
  private sorted = new Float64Array(0);

  get length(): number {
    return this.numbers.length;
  }

  add(value: number): void {
    this.numbers.push(value);
  }

  quantile(share: number): number | null {
    return nearestRankQuantile(this.ascending, share);
  }

  /**
   * Returns a quantile of the values in this list and in `other` together, without merging the two
   * lists.
   */
  quantileWith(other: ExactQuantiles, share: number): number | null {
    const own = this.ascending;
    const others = other.ascending;
    if (own.length + others.length === 0) return null;
    const rank = quantileRankOf(own.length + others.length, share);
    // Consider the `rank` smallest values of the two lists together. Find by binary search how many
    // of them come from `own`; the rest come from `others`.
    const least = Math.max(0, rank - others.length);
    const most = Math.min(rank, own.length);
    const low = binarySearchFirst(least, most, (at) => own[at]! >= others[rank - at - 1]!);
    return Math.max(own[low - 1] ?? -Infinity, others[rank - low - 1] ?? -Infinity);
  }

  private get ascending(): Float64Array {
    if (this.sorted.length < this.length) this.sort();
    return this.sorted;
  }

  clone(): ExactQuantiles {
    const copy = new ExactQuantiles();
    copy.numbers = this.numbers.clone();
    copy.sorted = this.sorted;
    return copy;
  }

  private sort(): void {
    const { numbers, sorted: old } = this;
    const added = new Float64Array(numbers.length - old.length)
      .map((_, i) => numbers.at(old.length + i)!)
      .sort();
    const all = new Float64Array(numbers.length);
    for (let i = 0, j = 0; i + j < all.length;) {
      const isOld = j === added.length || (i < old.length && old[i]! <= added[j]!);
      all[i + j] = isOld ? old[i++]! : added[j++]!;
    }
    this.sorted = all;
  }
}
