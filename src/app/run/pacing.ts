import { LIMITS } from '../../engine/internal.ts';
import type { Intervention, Micros, Run, Scenario } from '../../engine/internal.ts';
import type { Lookahead } from '../../worker/shared/messages.ts';
import {
  DEFAULT_PACE,
  electionSpeed,
  lastNonRequestInterventionTime,
  nextPace,
  modeAndSettingsKey,
  scenarioPacingOf,
} from './pace.ts';
import type { PlaybackPace, ScenarioPacing } from './pace.ts';
import type { PlaybackSpeed } from '../state/state.ts';

/** The latest simulated time that can be played. The limit bounds memory use. */
export const MAX_RUN_TIME: Micros = LIMITS.played;
/**
 * The longest gap between animation frames that still advances playback. A longer gap means that
 * the tab was hidden or stalled.
 */
export const MAX_FRAME_GAP_MS = 500;

/** The length of the rewind animation before a replay. */
export const REWIND_ANIMATION_MS = 600;
/**
 * The minimum simulated time by which one press advances step-by-step playback. This is about one
 * network hop within Mumbai.
 */
const STEP: Micros = 18_000;

/**
 * Returns the time to which one press moves the playhead in step-by-step playback. That is the next
 * event, but at least `STEP` ahead and never past `limit`.
 */
export const nextHopTime = (next: Micros, playhead: Micros, limit: Micros): Micros =>
  Math.min(limit, Math.max(next, playhead + STEP));

/** After a slow frame, playback makes up for at most this much lost real time. */
const MAX_CATCH_UP_MS = 100;

/**
 * The maximum real time for which playback is slowed for the elections after one fault. The limit
 * is needed because votes can split repeatedly.
 */
const MAX_ELECTION_SLOWDOWN_MS = 15_000;

interface PlaybackPosition {
  readonly playhead: Micros;
  readonly scenario: Scenario;
  readonly interventions: readonly Intervention[];
  readonly lookahead: Lookahead;
  readonly inLesson: boolean;
  /** True while the user steps through a payment. */
  readonly isStepping?: boolean;
  /**
   * True in the playground, where the caption narrates elections and playback slows down for them.
   */
  readonly inPlayground: boolean;
}

/**
 * Converts elapsed real time into simulated time, at the speed that the user chose or that
 * `pace.ts` picks automatically.
 */
export class PlaybackClock {
  private pace: PlaybackPace = DEFAULT_PACE;
  private tempo: (ScenarioPacing & { readonly scenario: Scenario }) | null = null;
  private unplayedMs = 0;
  private modeChangedAt: Micros | null = null;
  /**
   * How long playback has been slowed for elections since the last intervention. `ms` is that
   * duration in real time, `change` is the intervention's simulated time, and `playhead` is the
   * playhead when `ms` was last updated.
   */
  private electionSlowdown = { change: null as Micros | null, playhead: 0, ms: 0 };

  get speed(): PlaybackSpeed {
    return this.pace.speed;
  }

  setSpeed(multiplier: number | 'auto'): void {
    this.pace =
      multiplier === 'auto'
        ? { ...DEFAULT_PACE, multiplier: this.pace.multiplier }
        : { speed: { auto: false, multiplier, reason: 'chosen' }, multiplier, fastForward: null };
  }

  /**
   * Records that the run is being replaced. If the mode or settings changed, playback slows down
   * briefly after `playhead`.
   */
  load(before: Run | null, run: Run, playhead: Micros): void {
    this.modeChangedAt =
      before && modeAndSettingsKey(before) !== modeAndSettingsKey(run) ? playhead : null;
  }

  stopFastForward(): void {
    this.pace = { ...this.pace, fastForward: null };
  }

  addElapsed(elapsedMs: number): void {
    this.unplayedMs = Math.min(MAX_CATCH_UP_MS, this.unplayedMs + elapsedMs);
  }

  discardElapsed(): void {
    this.unplayedMs = 0;
  }

  private followElection(
    { playhead, scenario, lookahead, inPlayground }: PlaybackPosition,
    change: Micros | null,
  ) {
    if (!inPlayground || !lookahead.election) return {};
    const { electionSlowdown } = this;
    const spent =
      electionSlowdown.change === change && electionSlowdown.playhead <= playhead
        ? electionSlowdown.ms
        : 0;
    this.electionSlowdown = { change, playhead, ms: spent + this.unplayedMs };
    return spent < MAX_ELECTION_SLOWDOWN_MS
      ? { electionFactor: electionSpeed(scenario, lookahead.election) }
      : {};
  }

  /** Updates the speed, and returns the simulated time by which the playhead should advance. */
  advance(position: PlaybackPosition): Micros {
    const { playhead, scenario, interventions, lookahead, inLesson } = position;
    const change = lastNonRequestInterventionTime(
      [...scenario.timeline, ...interventions],
      playhead,
    );
    const { modeChangedAt } = this;
    const latest = modeChangedAt === null ? change : Math.max(change ?? 0, modeChangedAt);
    // Cache the scenario's pacing, because this runs every frame and the scenario rarely changes.
    if (this.tempo?.scenario !== scenario) this.tempo = { scenario, ...scenarioPacingOf(scenario) };
    // Playback normally slows down after the cut, repair or mode change at `changedAt`. With
    // background traffic, skip this outside lessons: too few requests would finish in slow motion
    // to show the change's effect.
    const hasTraffic = this.tempo.hasBackgroundTraffic && scenario.crowd !== undefined;
    const changedAt = hasTraffic && !inLesson ? null : latest;
    const input = {
      playhead,
      // Playback normally slows down while a request from the user is open. Turn that off while the
      // user steps through a payment. The payment may wait for its timeout or for several
      // elections, which would take a minute in slow motion.
      lookahead: position.isStepping ? { ...lookahead, userOperationOpen: false } : lookahead,
      changedAt,
      ...this.tempo,
      ...this.followElection(position, change),
    };
    this.pace = nextPace(this.pace, input, this.unplayedMs);
    return this.unplayedMs * 1000 * this.pace.multiplier;
  }
}
