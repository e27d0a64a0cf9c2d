import { LIMITS } from '../../engine/index.ts';
import type { Intervention, Micros, Run, Scenario } from '../../engine/index.ts';
import type { Outlook } from '../../worker/shared/messages.ts';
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

interface Here {
  readonly playhead: Micros;
  readonly scenario: Scenario;
  readonly interventions: readonly Intervention[];
  readonly outlook: Outlook;
  readonly inLesson: boolean;
  /** True if the caption narrates elections. */
  readonly inPlayground: boolean;
}

export class Pacing {
  private pace: Pace = STANDING;
  private tempo: (Tempo & { readonly of: Scenario }) | null = null;
  private owedMs = 0;
  private ruleChangedAt: Micros | null = null;
  /** The real time spent on elections since the intervention at `change`, up to `playhead`. */
  private slowed = { change: null as Micros | null, playhead: 0, ms: 0 };

  get speed(): Speed {
    return this.pace.speed;
  }

  set(factor: number | 'auto'): void {
    this.pace =
      factor === 'auto'
        ? { ...STANDING, factor: this.pace.factor }
        : { speed: { auto: false, factor, because: 'chosen' }, factor, wait: null };
  }

  /** Call when the run is replaced. If the mode or settings changed, playback slows down briefly after `playhead`. */
  load(before: Run | null, run: Run, playhead: Micros): void {
    this.ruleChangedAt =
      before && modeAndSettingsKey(before) !== modeAndSettingsKey(run) ? playhead : null;
  }

  stopWaiting(): void {
    this.pace = { ...this.pace, wait: null };
  }

  owe(elapsedMs: number): void {
    this.owedMs = Math.min(OWED_MS, this.owedMs + elapsedMs);
  }

  settle(): void {
    this.owedMs = 0;
  }

  private followElection(
    { playhead, scenario, outlook, inPlayground }: Here,
    change: Micros | null,
  ) {
    if (!inPlayground || !outlook.election) return {};
    const { slowed } = this;
    const spent = slowed.change === change && slowed.playhead <= playhead ? slowed.ms : 0;
    this.slowed = { change, playhead, ms: spent + this.owedMs };
    return spent < ELECTIONS_MS
      ? { electionFactor: electionSpeed(scenario, outlook.election) }
      : {};
  }

  advance(here: Here): Micros {
    const { playhead, scenario, interventions, outlook, inLesson } = here;
    const change = lastChange([...scenario.timeline, ...interventions], playhead);
    const { ruleChangedAt } = this;
    const latest = ruleChangedAt === null ? change : Math.max(change ?? 0, ruleChangedAt);
    // Cached, because this runs every frame and the scenario rarely changes.
    if (this.tempo?.of !== scenario) this.tempo = { of: scenario, ...tempoOf(scenario) };
    // Skip the usual slow motion after a cut, repair or mode change if there is background traffic: too few requests
    // would finish to show the effect. Lessons always keep the slow motion.
    const hasTraffic = this.tempo.busy && scenario.crowd !== undefined;
    const changedAt = hasTraffic && !inLesson ? null : latest;
    const input = {
      playhead,
      outlook,
      changedAt,
      ...this.tempo,
      ...this.followElection(here, change),
    };
    this.pace = nextPace(this.pace, input, this.owedMs);
    return this.owedMs * 1000 * this.pace.factor;
  }
}
