/** Exact quantiles of a growing list. Sorts lazily: each query merges in the values added since the last one. */
import { ChunkedList } from '../history/chunked-list.ts';
import { nearestRankQuantile } from './latency.ts';

export class ExactQuantiles {
  private numbers = new ChunkedList<number>();
  /** A sorted copy of the values, as of the last `quantile` call. Immutable, so clones share it. */
  private sorted = new Float64Array(0);

  get length(): number {
    return this.numbers.length;
  }

  add(value: number): void {
    this.numbers.push(value);
  }

  quantile(share: number): number | null {
    if (this.sorted.length < this.length) this.sort();
    return nearestRankQuantile(this.sorted, share);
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
