/** The messages on their way, in recycled places, and those that died of late. */
import type { Micros } from '../model.ts';
import type { Flight } from './ports.ts';
import type { Transit } from './transit.ts';

/** Deaths older than this are forgotten (the map shows them for a moment only). */
const DEATHS_STAY: Micros = 2_000_000;
const DEATHS_IN_A_ROW = 256;

export class InFlight {
  /** Dead or delivered messages stay until their last queued event has rung. */
  places: (Transit | undefined)[] = [];
  private free: number[] = [];
  /** The latest deaths, and before them full rows: nobody writes to those, so clones share them. */
  private deaths: Transit[] = [];
  private rows: readonly (readonly Transit[])[] = [];

  add(transit: Transit): number {
    const place = this.free.pop() ?? this.places.length;
    this.places[place] = transit;
    return place;
  }

  remove(place: number): void {
    this.places[place] = undefined;
    this.free.push(place);
  }

  died(transit: Transit, now: Micros): void {
    this.deaths.push(transit);
    if (this.deaths.length < DEATHS_IN_A_ROW) return;
    const remembered = this.rows.filter((row) => row.at(-1)!.death!.at > now - DEATHS_STAY);
    this.rows = [...remembered, this.deaths];
    this.deaths = [];
  }

  /** What flies or waits now and what died within the last `recent` micros, in order of sending. */
  list(now: Micros, recent: Micros, waiting: readonly Transit[]): readonly Flight[] {
    const flights: Transit[] = [...waiting];
    for (const transit of this.places) if (transit?.fate === 'flying') flights.push(transit);
    const since = now - recent;
    for (const row of [...this.rows, this.deaths]) {
      // Deaths stand in order of time: of most rows, none is recent.
      if ((row.at(-1)?.death!.at ?? -Infinity) < since) continue;
      for (const transit of row) if (transit.death!.at >= since) flights.push(transit);
    }
    return flights.sort((a, b) => a.id - b.id);
  }

  clone(): InFlight {
    const copy = new InFlight();
    copy.places = this.places.map((transit) => transit?.clone());
    copy.free = this.free.slice();
    copy.deaths = this.deaths.slice();
    copy.rows = this.rows;
    return copy;
  }
}
