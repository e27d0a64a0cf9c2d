import { LIMITS } from '../../engine/internal.ts';
import type { Intervention, Micros, Run, Scenario } from '../../engine/internal.ts';
import type { Lookahead } from '../../worker/shared/messages.ts';
import {
  STANDING,
  electionSpeed,
  lastChange,
  nextPace,
  modeAndSettingsKey,
  tempoOf,
} from './pace.ts';
import type { Pace, Tempo } from './pace.ts';
import type { Speed } from '../state/state.ts';

/** The latest simulated time that can be played. The limit bounds memory use. */
export const RUN_END: Micros = LIMITS.played;
/** Animation frames further apart than this (a hidden tab, a stall) do not advance playback. */
export const GAP_MS = 500;

/** The length of the rewind animation before a replay. */
export const REWIND_MS = 600;
/** Minimum simulated time that one press advances step-by-step playback: about one network hop within Mumbai. */
const STEP: Micros = 18_000;

/**
 * Where one press moves the playhead in step-by-step playback: to the next event, but at least `STEP` ahead and never
 * past `gate`.
 */
export const hopTo = (next: Micros, playhead: Micros, gate: Micros): Micros =>
  Math.min(gate, Math.max(next, playhead + STEP));

/** After a slow frame, playback makes up for at most this much lost real time. */
const OWED_MS = 100;

/** Elections after one fault are slowed for at most this much real time, since votes can split again and again. */
const ELECTIONS_MS = 15_000;

interface PlaybackPosition {
  readonly playhead: Micros;
  readonly scenario: Scenario;
  readonly interventions: readonly Intervention[];
  readonly lookahead: Lookahead;
  readonly inLesson: boolean;
  /** True while the user steps through a payment. */
  readonly isStepping?: boolean;
  /** True if the caption narrates elections. */
  readonly inPlayground: boolean;
}

export class Pacing {
  private pace: Pace = STANDING;
  private tempo: (Tempo & { readonly scenario: Scenario }) | null = null;
  private unplayedMs = 0;
  private modeChangedAt: Micros | null = null;
  /** The real time spent on elections since the intervention at `change`, up to `playhead`. */
  private electionSlowdown = { change: null as Micros | null, playhead: 0, ms: 0 };

  get speed(): Speed {
    return this.pace.speed;
  }

  setSpeed(multiplier: number | 'auto'): void {
    this.pace =
      multiplier === 'auto'
        ? { ...STANDING, multiplier: this.pace.multiplier }
        : { speed: { auto: false, multiplier, reason: 'chosen' }, multiplier, fastForward: null };
  }

  /** Call when the run is replaced. If the mode or settings changed, playback slows down briefly after `playhead`. */
  load(before: Run | null, run: Run, playhead: Micros): void {
    this.modeChangedAt =
      before && modeAndSettingsKey(before) !== modeAndSettingsKey(run) ? playhead : null;
  }

  stopFastForward(): void {
    this.pace = { ...this.pace, fastForward: null };
  }

  addElapsed(elapsedMs: number): void {
    this.unplayedMs = Math.min(OWED_MS, this.unplayedMs + elapsedMs);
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
    return spent < ELECTIONS_MS
      ? { electionFactor: electionSpeed(scenario, lookahead.election) }
      : {};
  }

  advance(here: PlaybackPosition): Micros {
    const { playhead, scenario, interventions, lookahead, inLesson } = here;
    const change = lastChange([...scenario.timeline, ...interventions], playhead);
    const { modeChangedAt } = this;
    const latest = modeChangedAt === null ? change : Math.max(change ?? 0, modeChangedAt);
    // Cached, because this runs every frame and the scenario rarely changes.
    if (this.tempo?.scenario !== scenario) this.tempo = { scenario, ...tempoOf(scenario) };
    // Skip the usual slow motion after a cut, repair or mode change if there is background traffic: too few requests
    // would finish to show the effect. Lessons always keep the slow motion.
    const hasTraffic = this.tempo.hasBackgroundTraffic && scenario.crowd !== undefined;
    const changedAt = hasTraffic && !inLesson ? null : latest;
    const input = {
      playhead,
      // Such a request may wait for its timeout or through several elections, which in slow motion would take a minute.
      lookahead: here.isStepping ? { ...lookahead, userOperationOpen: false } : lookahead,
      changedAt,
      ...this.tempo,
      ...this.followElection(here, change),
    };
    this.pace = nextPace(this.pace, input, this.unplayedMs);
    return this.unplayedMs * 1000 * this.pace.multiplier;
  }
}
