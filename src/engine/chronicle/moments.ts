/**
 * When copies noted anything, and when others led than before: what a run is stepped through by. What they
 * noted is not kept, since a long run would hold millions of notes.
 */
import { ChunkedList } from '../history/chunked-list.ts';
import type { Observer, Slot } from '../kernel/ports.ts';
import type { Micros } from '../model.ts';

export class Moments implements Observer {
  /** Each once, ascending. */
  times = new ChunkedList<Micros>();
  /** Ascending. */
  led: readonly Micros[] = [];
  private last: Micros = -1;

  noted(now: Micros, _slot: Slot, { kind }: { readonly kind: string }): void {
    if (this.last !== now) this.times.push((this.last = now));
    if (kind === 'became-leader' || kind === 'stepped-down') this.led = [...this.led, now];
  }

  clone(): Moments {
    const copy = new Moments();
    copy.times = this.times.clone();
    copy.last = this.last;
    copy.led = this.led;
    return copy;
  }
}
