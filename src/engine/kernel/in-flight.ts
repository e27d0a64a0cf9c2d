import type { Micros } from '../model.ts';
import type { Flight } from './ports.ts';
import type { Transit } from './transit.ts';

/** How long lost messages are remembered; the map shows them only briefly. */
const DEATHS_STAY: Micros = 2_000_000;
const DEATHS_IN_A_ROW = 256;

export class InFlight {
  /** Messages in flight. Lost or delivered messages stay here as long as a queued event refers to them. */
  places: (Transit | undefined)[] = [];
  private freeIndexes: number[] = [];
  /** The newest batch of lost messages. Full batches move to `lossBatches` and never change, so clones share them. */
  private recentLosses: Transit[] = [];
  private lossBatches: readonly (readonly Transit[])[] = [];

  add(transit: Transit): number {
    const place = this.freeIndexes.pop() ?? this.places.length;
    this.places[place] = transit;
    return place;
  }

  remove(place: number): void {
    this.places[place] = undefined;
    this.freeIndexes.push(place);
  }

  died(transit: Transit, now: Micros): void {
    this.recentLosses.push(transit);
    if (this.recentLosses.length < DEATHS_IN_A_ROW) return;
    const remembered = this.lossBatches.filter((row) => row.at(-1)!.death!.at > now - DEATHS_STAY);
    this.lossBatches = [...remembered, this.recentLosses];
    this.recentLosses = [];
  }

  /** Lists, in send order, the messages that are in flight, are waiting, or were lost in the last `recent` µs. */
  list(now: Micros, recent: Micros, waiting: readonly Transit[]): readonly Flight[] {
    const flights: Transit[] = [...waiting];
    for (const transit of this.places) if (transit?.status === 'flying') flights.push(transit);
    const since = now - recent;
    for (const row of [...this.lossBatches, this.recentLosses]) {
      // Each batch is sorted by loss time, so skip the batch if its last message was lost before `since`.
      if ((row.at(-1)?.death!.at ?? -Infinity) < since) continue;
      for (const transit of row) if (transit.death!.at >= since) flights.push(transit);
    }
    return flights.sort((a, b) => a.id - b.id);
  }

  clone(): InFlight {
    const copy = new InFlight();
    copy.places = this.places.map((transit) => transit?.clone());
    copy.freeIndexes = this.freeIndexes.slice();
    copy.recentLosses = this.recentLosses.slice();
    copy.lossBatches = this.lossBatches;
    return copy;
  }
}
