/**
 * Keeps keyframes: periodic clones of a simulation, from which a seek only has to replay a short
 * interval.
 *
 * Keyframes are spaced by the number of events between them. The spacing is derived from the
 * measured costs of simulating and of cloning, so that a replay is quick and cloning stays cheap.
 * The number of keyframes is bounded. When there are too many, the keyframe whose removal leaves
 * the smallest gap is dropped.
 *
 * The first keyframe is the run's start, and is never dropped. A stored simulation must never be
 * run: callers clone it first.
 */
import type { Micros, Simulation } from '../../engine/internal.ts';

interface Keyframe {
  readonly time: Micros;
  readonly eventCount: number;
  readonly simulation: Simulation;
}

const MAX_KEYFRAMES = 56;
const MIN_KEYFRAMES = 6;
/**
 * Once the history has more operations than this, fewer keyframes are kept, to save memory: one
 * fewer for every `OPERATIONS_PER_CLONE` further operations.
 */
const LARGE_HISTORY = 50_000;
const OPERATIONS_PER_CLONE = 5000;
/** The target wall time for replaying from one keyframe to the next. */
const REPLAY_MS = 4;
/**
 * The maximum time spent cloning keyframes, as a fraction of the time spent simulating. The true
 * cost is about three times higher, because clones are copy-on-write and the deferred copying is
 * not timed.
 */
const CLONE_SHARE = 0.0125;
const SPACING_MIN = 200;
const SPACING_MAX = 20_000;
/**
 * The number of events after which a seek saves an extra keyframe. While the user drags the
 * playhead, the next seek is usually nearby.
 */
const SEEK_SPACING = 4000;
/** How many extra keyframes are kept just behind the playhead. */
const TRAILING_KEYFRAMES = 3;

export class Keyframes {
  /** The regular keyframes, in time order. The first is the run's start and is never dropped. */
  private keyframes: Keyframe[];
  /**
   * The extra keyframes that were saved during seeks, oldest first. They use memory only if the
   * user seeks.
   */
  private nearSeeks: Keyframe[] = [];
  /**
   * The extra keyframes just behind the playhead, oldest first. Drawing a space-time diagram
   * usually means replaying the last second or two, and that replay starts from one of these
   * keyframes.
   */
  private trailing: Keyframe[] = [];
  private msPerEvent = 0;
  private readonly totalCost = { eventCount: 0, ms: 0 };
  private cloneMs = 0;

  constructor(beginning: Simulation) {
    this.keyframes = [
      { time: beginning.now, eventCount: beginning.events, simulation: beginning.clone() },
    ];
  }

  get times(): readonly Micros[] {
    return this.keyframes.map((keyframe) => keyframe.time);
  }

  recordCost(events: number, ms: number): void {
    if (events > 0) this.msPerEvent += (ms / events - this.msPerEvent) * 0.2;
    this.totalCost.eventCount += events;
    this.totalCost.ms += ms;
  }

  /** Returns the estimated wall time for simulating this many events, in milliseconds. */
  costOf(events: number): number {
    const { totalCost } = this;
    return (totalCost.ms / Math.max(1, totalCost.eventCount)) * events;
  }

  /**
   * Saves a keyframe of `simulation` if enough events have run since the last keyframe. `target` is
   * the time that the simulation is advancing to, and `beforeMs` is the current wall-clock time.
   * Returns the wall-clock time when done.
   */
  saveIfDue(
    simulation: Simulation,
    target: Micros,
    beforeMs: number,
    wallMs: () => number,
  ): number {
    const last = this.keyframes.at(-1);
    if (!last || simulation.now <= last.time) return beforeMs;
    const expectedEvents = Math.max(
      2 * last.eventCount,
      (simulation.events * target) / simulation.now,
    );
    if (simulation.events - last.eventCount < this.spacing(expectedEvents)) return beforeMs;
    const copy = simulation.clone();
    const afterMs = wallMs();
    this.cloneMs += (afterMs - beforeMs - this.cloneMs) * 0.5;
    this.keyframes.push({ time: simulation.now, eventCount: simulation.events, simulation: copy });
    while (this.keyframes.length > this.capacity) this.thin();
    return afterMs;
  }

  /**
   * Saves an extra keyframe if the previous keyframe is far behind. Call repeatedly while
   * simulating towards a seek's target.
   */
  saveNearSeek(simulation: Simulation): void {
    const saved = this.extraKeyframe(simulation);
    if (saved) this.nearSeeks = [...this.nearSeeks, saved].slice(-this.capacity);
  }

  /** Like `saveNearSeek`, but for a simulation that is at the playhead or about to reach it. */
  saveTrailing(simulation: Simulation): void {
    const saved = this.extraKeyframe(simulation);
    if (saved) this.trailing = [...this.trailing, saved].slice(-TRAILING_KEYFRAMES);
  }

  /** Returns a new keyframe of `simulation`, or null if an existing keyframe is close behind it. */
  private extraKeyframe(simulation: Simulation): Keyframe | null {
    const { now: time, events: eventCount } = simulation;
    if (eventCount - this.latestAtOrBefore(time).events < SEEK_SPACING) return null;
    return { time, eventCount, simulation: simulation.clone() };
  }

  private get capacity(): number {
    const excess = Math.max(0, this.keyframes.at(-1)!.simulation.operations.length - LARGE_HISTORY);
    return Math.max(MIN_KEYFRAMES, Math.floor(MAX_KEYFRAMES - excess / OPERATIONS_PER_CLONE));
  }

  /** Returns the latest keyframe at or before `time`. Clone it before running it. */
  latestAtOrBefore(time: Micros): Simulation {
    let found = this.keyframes.findLast((keyframe) => keyframe.time <= time) ?? this.keyframes[0];
    if (!found) throw new Error('the first keyframe is never dropped');
    for (const extra of [...this.nearSeeks, ...this.trailing])
      if (extra.time <= time && extra.time > found.time) found = extra;
    return found.simulation;
  }

  dropAfter(time: Micros): void {
    this.trailing = this.trailing.filter((keyframe) => keyframe.time <= time);
    this.nearSeeks = this.nearSeeks.filter((keyframe) => keyframe.time <= time);
    this.keyframes = this.keyframes.filter(
      (keyframe, index) => index === 0 || keyframe.time <= time,
    );
  }

  private spacing(expectedEvents: number): number {
    if (this.msPerEvent <= 0) return SPACING_MAX;
    const events = Math.max(REPLAY_MS, this.cloneMs / CLONE_SHARE) / this.msPerEvent;
    // In a long run, space the keyframes further apart, since closely spaced keyframes would soon
    // be discarded anyway.
    const longRunSpacing = expectedEvents / MAX_KEYFRAMES;
    return Math.min(SPACING_MAX, Math.max(SPACING_MIN, longRunSpacing, Math.round(events)));
  }

  /**
   * Drops the keyframe whose removal leaves the smallest gap. The first and the last keyframe are
   * kept.
   */
  private thin(): void {
    let drop = 1;
    let best = Infinity;
    for (let i = 1; i < this.keyframes.length - 1; i++) {
      const left = this.keyframes[i - 1];
      const right = this.keyframes[i + 1];
      if (!left || !right) continue;
      const gap = right.eventCount - left.eventCount;
      if (gap < best) {
        best = gap;
        drop = i;
      }
    }
    this.keyframes.splice(drop, 1);
  }
}
