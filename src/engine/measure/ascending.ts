/**
 * Numbers for exact quantiles at any moment. They are only listed as they come, and put in order when somebody
 * looks: those that came since the last look are merged into what that found.
 */
import { ChunkedList } from '../history/chunked-list.ts';
import { quantile } from './latency.ts';

export class Ascending {
  private numbers = new ChunkedList<number>();
  /** The first so many of them. Replaced, never changed: clones share it. */
  private sorted = new Float64Array(0);

  get length(): number {
    return this.numbers.length;
  }

  add(value: number): void {
    this.numbers.push(value);
  }

  /** The smallest value that at least `share` of all do not exceed (nearest rank); null of none. */
  quantile(share: number): number | null {
    if (this.sorted.length < this.length) this.sort();
    return quantile(this.sorted, share);
  }

  clone(): Ascending {
    const copy = new Ascending();
    copy.numbers = this.numbers.clone();
    copy.sorted = this.sorted;
    return copy;
  }

  private sort(): void {
    const { numbers, sorted: old } = this;
    const news = new Float64Array(numbers.length - old.length)
      .map((_, i) => numbers.at(old.length + i)!)
      .sort();
    const all = new Float64Array(numbers.length);
    for (let i = 0, j = 0; i + j < all.length;) {
      const isOld = j === news.length || (i < old.length && old[i]! <= news[j]!);
      all[i + j] = isOld ? old[i++]! : news[j++]!;
    }
    this.sorted = all;
  }
}
