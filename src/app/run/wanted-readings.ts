/**
 * Tracks the readings (named numbers measured from a run) that UI components subscribe to, and
 * decides when to request them from the worker.
 */
import type { Micros } from '../../engine/internal.ts';
import type { RunQuery } from '../../worker/shared/messages.ts';
import type { State, TimelineRequest } from '../state/state.ts';

/** The minimum real time between queries for readings during playback, in microseconds. */
const MIN_QUERY_INTERVAL: Micros = 500_000;

export class ReadingSubscriptions {
  /**
   * The names of the subscribed readings. A name is listed once per subscriber, as a reference
   * count.
   */
  private readonly subscribed: string[] = [];
  private askedAt: Micros | null = null;

  get isEmpty(): boolean {
    return this.subscribed.length === 0;
  }

  change({ readings, isSubscribed }: TimelineRequest & { kind: 'readings' }): void {
    for (const reading of readings) {
      const index = this.subscribed.indexOf(reading);
      if (isSubscribed) this.subscribed.push(reading);
      else if (index >= 0) this.subscribed.splice(index, 1);
    }
    this.invalidate();
  }

  /** Makes the next call to `dueQuery` return a query. Call when the run changes. */
  invalidate(): void {
    this.askedAt = null;
  }

  /** Returns the query for all subscribed readings at `time`, or null if there are none. */
  queryAt(time: Micros): RunQuery | null {
    const readings = [...new Set(this.subscribed)];
    return readings.length > 0 ? { kind: 'readings', time, readings } : null;
  }

  /**
   * Returns the query for readings to send now, or null. Queries are throttled during playback
   * only.
   */
  dueQuery({
    playhead,
    playing,
    speed,
  }: Pick<State, 'playhead' | 'playing' | 'speed'>): RunQuery | null {
    const pause = playing ? MIN_QUERY_INTERVAL * speed.multiplier : 0;
    const moved = Math.abs(playhead - (this.askedAt ?? Infinity));
    if (this.subscribed.length === 0 || moved === 0 || moved < pause) return null;
    this.askedAt = playhead;
    return this.queryAt(playhead);
  }
}
