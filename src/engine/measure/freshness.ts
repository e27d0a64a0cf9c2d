import type { Micros } from '../model.ts';
import type { Measures } from './measures.ts';

/** The share of fresh (not stale) reads is measured over a sliding window of this length. */
export const FRESHNESS_WINDOW: Micros = 10_000_000;

export class FreshnessMeter {
  /** The reads in the current window, plus older ones not yet pruned. */
  private reads: { readonly at: Micros; readonly fresh: boolean }[] = [];

  recordRead(at: Micros, fresh: boolean): void {
    this.reads.push({ at, fresh });
    // Prune only after half of the reads have expired, so that most calls copy nothing.
    const since = at - FRESHNESS_WINDOW;
    if (this.reads[this.reads.length >> 1]!.at <= since) this.reads = this.readsSince(since);
  }

  measure(now: Micros): Measures['freshness'] {
    const reads = this.readsSince(now - FRESHNESS_WINDOW);
    return { fresh: reads.filter(({ fresh }) => fresh).length, reads: reads.length };
  }

  clone(): FreshnessMeter {
    const copy = new FreshnessMeter();
    copy.reads = this.reads.slice();
    return copy;
  }

  private readsSince(since: Micros): FreshnessMeter['reads'] {
    return this.reads.filter(({ at }) => at > since);
  }
}
