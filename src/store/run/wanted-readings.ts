/** The readings that mounted components want of one run, and when to ask its worker for them again. */
import type { Micros } from '../../engine/index.ts';
import type { RunQuery } from '../../worker/shared/messages.ts';
import type { State, TimelineRequest } from '../state/state.ts';

/** Of screen time, between two requests while the run plays. */
const WHILE_PLAYING: Micros = 500_000;

export class WantedReadings {
  /** One entry for each request, so that a reading stays while any component wants it. */
  private readonly wanted: string[] = [];
  private askedAt: Micros | null = null;

  change({ readings, wanted }: TimelineRequest & { kind: 'readings' }): void {
    for (const reading of readings) {
      const at = this.wanted.indexOf(reading);
      if (wanted) this.wanted.push(reading);
      else if (at >= 0) this.wanted.splice(at, 1);
    }
    this.forget();
  }

  /** The values that are known are of another run. */
  forget(): void {
    this.askedAt = null;
  }

  /** What to ask now, if anything: twice a second while the run plays, at once where it stands. */
  due({
    playhead,
    playing,
    speed,
  }: Pick<State, 'playhead' | 'playing' | 'speed'>): RunQuery | null {
    const pause = playing ? WHILE_PLAYING * speed.factor : 0;
    const moved = Math.abs(playhead - (this.askedAt ?? Infinity));
    if (this.wanted.length === 0 || moved === 0 || moved < pause) return null;
    this.askedAt = playhead;
    return { kind: 'readings', time: playhead, readings: [...new Set(this.wanted)] };
  }
}
