import type { Micros } from '../model.ts';
import type { Flight } from './ports.ts';
import type { TransitMessage } from './transit.ts';

/**
 * How long a lost message is remembered. The time can be short, because the UI's world map shows a
 * lost message only briefly.
 */
const LOSS_RETENTION_MICROS: Micros = 2_000_000;
const LOSSES_PER_BATCH = 256;

/** The messages that are on the network, and those that were lost recently. */
export class InFlightMessages {
  /**
   * The messages in flight, as a sparse array. Events in the event queue refer to a message by its
   * index here. A lost or delivered message therefore stays in the array until no queued event
   * refers to it.
   */
  places: (TransitMessage | undefined)[] = [];
  private freeIndexes: number[] = [];
  /**
   * Lost messages are stored in batches, and this is the batch being filled. A full batch moves to
   * `lossBatches` and never changes again, so clones of the kernel can share it.
   */
  private recentLosses: TransitMessage[] = [];
  private lossBatches: readonly (readonly TransitMessage[])[] = [];

  add(transit: TransitMessage): number {
    const place = this.freeIndexes.pop() ?? this.places.length;
    this.places[place] = transit;
    return place;
  }

  remove(place: number): void {
    this.places[place] = undefined;
    this.freeIndexes.push(place);
  }

  died(transit: TransitMessage, now: Micros): void {
    this.recentLosses.push(transit);
    if (this.recentLosses.length < LOSSES_PER_BATCH) return;
    const remembered = this.lossBatches.filter(
      (batch) => batch.at(-1)!.death!.at > now - LOSS_RETENTION_MICROS,
    );
    this.lossBatches = [...remembered, this.recentLosses];
    this.recentLosses = [];
  }

  /** Lists, in send order, the messages that are in flight, are waiting, or were lost in the last `recent` µs. */
  list(now: Micros, recent: Micros, waiting: readonly TransitMessage[]): readonly Flight[] {
    const flights: TransitMessage[] = [...waiting];
    for (const transit of this.places) if (transit?.status === 'flying') flights.push(transit);
    const since = now - recent;
    for (const batch of [...this.lossBatches, this.recentLosses]) {
      // Each batch is sorted by loss time, so skip the batch if its last message was lost before `since`.
      if ((batch.at(-1)?.death!.at ?? -Infinity) < since) continue;
      for (const transit of batch) if (transit.death!.at >= since) flights.push(transit);
    }
    return flights.sort((a, b) => a.id - b.id);
  }

  clone(): InFlightMessages {
    const copy = new InFlightMessages();
    copy.places = this.places.map((transit) => transit?.clone());
    copy.freeIndexes = this.freeIndexes.slice();
    copy.recentLosses = this.recentLosses.slice();
    copy.lossBatches = this.lossBatches;
    return copy;
  }
}
