/** Throttles run summaries: one is sent if it changed or its hash is a second old, at most five times a second. */
import type { Micros, Run, Scenario, Simulation } from '../../engine/index.ts';
import type { RunSummary } from '../shared/slice-types.ts';
import { sliceKey, takeSlice } from './slice.ts';

const SLICE_EVERY_MS = 200;
const REFRESH_EVERY_MS = 1000;

export class SliceThrottle {
  private key = '';
  private checkedAt: Micros = -1;
  private checkedMs = -Infinity;
  private sentMs = -Infinity;
  private frameAt: Micros = -1;

  /** Forces the next frame to send a summary, after the run has changed. */
  forget(): void {
    this.key = '';
    this.checkedAt = -1;
  }

  /** True if the summary for `now` has been sent. */
  settled(now: Micros): boolean {
    return this.checkedAt === now;
  }

  /** Returns the summary for the displayed frame, or null if none is due. */
  next(shown: Simulation, run: Run, wallMs: number, scenario: Scenario): RunSummary | null {
    const { checkedAt, checkedMs, sentMs, key, frameAt } = this;
    const { now } = shown;
    this.frameAt = now;
    if (checkedAt === now || wallMs - checkedMs < SLICE_EVERY_MS) return null;
    const slice = takeSlice(shown, run, scenario);
    const nextKey = sliceKey(slice);
    this.checkedMs = wallMs;
    // A paused frame always gets its own summary, so that its figures are exact. A skipped frame stays unsettled,
    // and the page asks again.
    if (nextKey === key && frameAt !== now && wallMs - sentMs < REFRESH_EVERY_MS) return null;
    this.checkedAt = now;
    this.key = nextKey;
    this.sentMs = wallMs;
    return slice;
  }
}
