/**
 * Chooses the automatic playback speed, as a pure function of the previous speed and the worker's
 * preview of upcoming events.
 *
 * Playback slows down for the user's own requests and for elections. Without background traffic, it
 * also slows down after a cut, repair or mode change, and fast-forwards through idle periods. The
 * speed rises gradually but drops at once, so that no event of interest is skipped.
 */
import { isBlockchainMode, raftTiming } from '../../engine/internal.ts';
import type { Intervention, LatencySpec, Micros, Run, Scenario } from '../../engine/internal.ts';
import type { Lookahead } from '../../worker/shared/messages.ts';
import { displayedDataOf } from './focus.ts';
import type { PlaybackSpeed } from '../state/state.ts';

/** While a user's operation is in flight, playback slows so that a median hop takes this many real seconds. */
const HOP_SECONDS = 0.5;
/** The playback speed just after a cut, repair or mode change. */
const AFTER_CHANGE_SPEED = 1 / 4;
const AFTER_CHANGE_DURATION: Micros = 1_000_000;
/** An idle period is fast-forwarded so that it takes at most this many real seconds. */
const LONGEST_WAIT_SECONDS = 2.5;
/**
 * The playback speed while a user's request is open but has no message in flight. Applies only if
 * the scenario `hasSlowRequests`.
 */
const SLOW_REQUEST_SPEED = 2;
/** The real time in which the playback speed can rise by a factor of 25. */
const RAMP_MS = 300;
/** Playback starts to slow down this many real seconds before the next network hop of a user's operation. */
const BRAKE_SECONDS = 0.15;

export interface PlaybackPace {
  /** The speed shown in the UI. The actual speed (`multiplier`) ramps towards this speed. */
  readonly speed: PlaybackSpeed;
  /** The current speed, in simulated seconds per real second. */
  readonly multiplier: number;
  /**
   * The idle period that is being fast-forwarded: when the period ends, and the playback speed
   * until then. The value is null at other times.
   */
  readonly fastForward: { readonly until: Micros; readonly multiplier: number } | null;
}

export interface PaceInput extends ScenarioPacing {
  readonly playhead: Micros;
  readonly lookahead: Lookahead | null;
  /** The time of the last cut, repair or mode change at or before the playhead. */
  readonly changedAt: Micros | null;
  /** The speed for an election in progress, if playback should follow it. */
  readonly electionFactor?: number;
}

/** The properties of a scenario that affect the automatic playback speed. */
export interface ScenarioPacing {
  /** Playback speed during the user's own requests. It is chosen so that a typical network hop takes 0.5 s on screen. */
  readonly userRequestSpeed: number;
  /** True if the clients send requests automatically, so that the run has no idle periods. */
  readonly hasBackgroundTraffic: boolean;
  /** True if requests take seconds (waiting for other services or for blocks), which is too long for slow motion. */
  readonly hasSlowRequests?: boolean;
}

export const DEFAULT_PACE: PlaybackPace = {
  speed: { auto: true, multiplier: 1, reason: 'calm' },
  multiplier: 1,
  fastForward: null,
};

/**
 * Returns the median latency. For a mixture of distributions, returns the median of the component
 * with the greatest weight.
 */
export function typicalLatency(latency: LatencySpec): Micros {
  switch (latency.kind) {
    case 'constant':
      return latency.micros;
    case 'uniform':
      return (latency.min + latency.max) / 2;
    case 'exponential':
      return (latency.min ?? 0) + latency.mean * Math.LN2;
    case 'pareto':
      return latency.scale * 2 ** (1 / latency.alpha);
    case 'mixture':
    default:
      return typicalLatency(
        latency.parts.reduce((most, part) => (part.weight > most.weight ? part : most)).of,
      );
  }
}

/**
 * When choosing the slow-motion speed, ignore fibres whose latency is below this fraction of the
 * slowest fibre's latency.
 */
const MIN_LATENCY_SHARE = 0.1;

/**
 * Returns the slow-motion speed (a fraction 1/n) at which the median network hop takes about half a
 * second on screen.
 */
export function slowMotionFactor(scenario: Scenario): number {
  const all = scenario.fibres.map((fibre) => typicalLatency(fibre.latency)).sort((a, b) => a - b);
  const hops = all.filter((micros) => micros >= MIN_LATENCY_SHARE * (all.at(-1) ?? 0));
  const median = hops[Math.floor(hops.length / 2)] ?? 20_000;
  const slowness = HOP_SECONDS / (median / 1e6);
  const step = slowness >= 10 ? 5 : 1;
  return 1 / Math.max(1, Math.round(slowness / step) * step);
}

export const scenarioPacingOf = (scenario: Scenario): ScenarioPacing => ({
  userRequestSpeed: slowMotionFactor(scenario),
  hasBackgroundTraffic: scenario.clients.some(({ workload }) => workload !== undefined),
  hasSlowRequests:
    displayedDataOf(scenario).isFlow ||
    displayedDataOf(scenario).hasFrontServices ||
    isBlockchainMode(displayedDataOf(scenario).settings.mode),
});

/** The number of real seconds that the shortest election timeout takes on screen. */
const TIMEOUT_SECONDS = 2;

/**
 * Returns the playback speed for a stage of an election. The speed leaves a second or two to read
 * each stage's caption.
 */
export function electionSpeed(
  scenario: Scenario,
  stage: NonNullable<Lookahead['election']>,
): number {
  if (stage === 'voting') return slowMotionFactor(scenario);
  const { electionTimeoutMin } = raftTiming(displayedDataOf(scenario).settings.raft);
  return 1 / Math.ceil((TIMEOUT_SECONDS * 1e6) / electionTimeoutMin);
}

/** Returns a string that is equal for runs with the same mode and settings. */
export const modeAndSettingsKey = ({ mode, settings }: Run): string =>
  JSON.stringify([mode, settings]);

/**
 * Returns the time of the last intervention up to the playhead, not counting client requests.
 * Returns null if there is none.
 */
export function lastNonRequestInterventionTime(
  interventions: readonly Intervention[],
  playhead: Micros,
): Micros | null {
  return interventions
    .filter((intervention) => intervention.kind !== 'invoke' && intervention.at <= playhead)
    .reduce<Micros | null>((last, intervention) => Math.max(last ?? 0, intervention.at), null);
}

/** Returns the target playback speed, before smoothing and fast-forwarding are applied. */
function targetSpeed(input: PaceInput): Pick<PlaybackSpeed, 'multiplier' | 'reason'> {
  const { lookahead, changedAt, playhead } = input;
  if (
    input.hasSlowRequests &&
    !input.hasBackgroundTraffic &&
    lookahead?.userOperationOpen &&
    !lookahead.userMessageInFlight
  ) {
    return { multiplier: SLOW_REQUEST_SPEED, reason: 'wait' };
  }
  if (
    lookahead &&
    (lookahead.userMessageInFlight || (lookahead.userOperationOpen && !input.hasSlowRequests))
  ) {
    return { multiplier: input.userRequestSpeed, reason: 'hand' };
  }
  if (input.electionFactor) return { multiplier: input.electionFactor, reason: 'election' };
  if (changedAt !== null && playhead - changedAt < AFTER_CHANGE_DURATION) {
    return { multiplier: AFTER_CHANGE_SPEED, reason: 'aftermath' };
  }
  return { multiplier: 1, reason: 'calm' };
}

/**
 * Chooses a speed for fast-forwarding through a long idle period. The speed is chosen once per
 * period. If it were recomputed from the remaining time, playback would keep slowing down and never
 * reach the end of the period.
 */
function fastForwardFor(
  pace: PlaybackPace,
  input: PaceInput,
  factor: number,
): PlaybackPace['fastForward'] {
  const { lookahead, playhead } = input;
  if (
    !lookahead ||
    lookahead.userMessageInFlight ||
    input.hasBackgroundTraffic ||
    input.electionFactor
  )
    return null;
  if (
    pace.fastForward &&
    pace.fastForward.until > playhead &&
    lookahead.nextMoment === pace.fastForward.until
  ) {
    return pace.fastForward;
  }
  const until = lookahead.nextMoment;
  if (until === null) return null;
  const needed = (until - playhead) / 1e6 / LONGEST_WAIT_SECONDS;
  return needed > factor ? { until, multiplier: needed } : null;
}

/** Updates the playback speed after `elapsedMs` of real time. A speed that the user chose stays unchanged. */
export function nextPace(pace: PlaybackPace, input: PaceInput, elapsedMs: number): PlaybackPace {
  if (!pace.speed.auto) return { ...pace, multiplier: pace.speed.multiplier };
  const base = targetSpeed(input);
  const fastForward = fastForwardFor(pace, input, base.multiplier);
  const target = fastForward ? fastForward.multiplier : base.multiplier;
  const reason = fastForward ? 'wait' : base.reason;
  const nextUserEventAt = input.lookahead?.nextUserMoment ?? null;
  // Speed up gradually, but slow down at once. Also slow down ahead of the next event in a user's request.
  const step = (Math.log(25) * elapsedMs) / RAMP_MS;
  const ramped = Math.min(target, pace.multiplier * Math.exp(step));
  const brake =
    nextUserEventAt === null ? Infinity : (nextUserEventAt - input.playhead) / 1e6 / BRAKE_SECONDS;
  const multiplier = Math.max(Math.min(ramped, brake), Math.min(target, input.userRequestSpeed));
  return { speed: { auto: true, multiplier: target, reason }, multiplier, fastForward };
}
