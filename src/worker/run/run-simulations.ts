/**
 * Holds the simulations of one run: the displayed one at the playhead, the one that runs ahead of
 * it, and the keyframes (saved clones). It reaches a requested time by starting from whichever of
 * them is cheapest.
 */
import type { CloneOptions, Micros, Simulation } from '../../engine/internal.ts';
import { Keyframes } from './keyframes.ts';

/** For a seek shorter than this, simulating forward is faster than cloning a keyframe. */
const MIN_SEEK_FOR_CLONE: Micros = 500_000;
/** A long seek saves extra keyframes once it is within this much simulated time of its target. */
const TRAILING_SPAN: Micros = 3_000_000;
/**
 * After this many new operations, the displayed simulation is replaced by a clone of a newer
 * keyframe. This saves memory. A clone shares its keyframe's history, but keeps its own copy of
 * every operation that it simulates afterwards.
 */
const MAX_UNSHARED_OPERATIONS = 5000;

type Advance = (simulation: Simulation, target: Micros) => void;

export class RunSimulations {
  displayed: Simulation;
  ahead: Simulation;
  keyframes: Keyframes;
  /**
   * The number of operation records that the displayed simulation shares with the keyframe from
   * which it was cloned.
   */
  private sharedOperationCount = 0;
  private readonly advance: Advance;

  /** `advance` must run a simulation up to a target time, applying the run's interventions. */
  constructor(initial: Simulation, advance: Advance) {
    this.advance = advance;
    this.displayed = initial;
    this.keyframes = new Keyframes(initial);
    this.ahead = initial.clone();
  }

  /** Discards all simulations and keyframes, and replays the run on `initial` to the displayed time. */
  replayOn(initial: Simulation): void {
    const { now } = this.displayed;
    this.displayed = initial;
    this.keyframes = new Keyframes(initial);
    this.advance(initial, now);
    this.ahead = initial.clone();
  }

  /** Returns a separate simulation at `time`, without affecting the displayed simulation. */
  cloneAt(time: Micros, options?: CloneOptions): Simulation {
    const keyframe = this.keyframes.latestAtOrBefore(time);
    const shown = this.displayed;
    const nearest = keyframe.now < shown.now && shown.now <= time ? shown : keyframe;
    const simulation = nearest.clone(options);
    this.advance(simulation, time);
    return simulation;
  }

  /** Returns the latest available simulation at or before `time`. Clone it before running it. */
  latestAt(time: Micros): Simulation {
    return [this.displayed, this.ahead].reduce(
      (latest, candidate) =>
        candidate.now <= time && candidate.now > latest.now ? candidate : latest,
      this.keyframes.latestAtOrBefore(time),
    );
  }

  /**
   * Advances the look-ahead simulation to `target`. During a long seek, it stops at the `playhead`
   * if that comes first.
   */
  advanceAhead(target: Micros, playhead: Micros): void {
    const { keyframes, ahead } = this;
    const isAwaited = ahead.now < playhead && playhead - this.displayed.now > MIN_SEEK_FOR_CLONE;
    this.advance(ahead, Math.min(target, isAwaited ? playhead : Infinity));
    // The look-ahead simulation has caught up with the playhead. Display a clone rather than simulate twice.
    if (isAwaited && ahead.now === playhead) this.displayed = ahead.clone();
    if (isAwaited && playhead - ahead.now < TRAILING_SPAN) keyframes.saveTrailing(ahead);
  }

  /**
   * Brings the displayed simulation to `time`, from its current time or from a keyframe, whichever
   * is nearer. `isRewound` is true if the run has already been played past `time`.
   */
  displayAt(time: Micros, isRewound: boolean): void {
    const keyframe = this.keyframes.latestAtOrBefore(time);
    const ahead = keyframe.now - this.displayed.now;
    // The displayed simulation shares its keyframe's history, but keeps its own copy of every later
    // operation, which newer keyframes also hold. Once there are many such duplicates, free them by
    // cloning a newer keyframe.
    const hasTooManyUnshared =
      ahead > 0 && keyframe.operations.length > this.sharedOperationCount + MAX_UNSHARED_OPERATIONS;
    if (this.displayed.now > time || ahead > MIN_SEEK_FOR_CLONE || hasTooManyUnshared) {
      this.displayed = keyframe.clone();
      this.sharedOperationCount = keyframe.operations.length;
    }
    const shown = this.displayed;
    while (time - shown.now > MIN_SEEK_FOR_CLONE) {
      this.advance(shown, shown.now + MIN_SEEK_FOR_CLONE);
      if (isRewound) this.keyframes.saveNearSeek(shown);
    }
    this.advance(shown, time);
    if (!isRewound) this.keyframes.saveTrailing(shown);
  }
}
