/**
 * Adds the user's interventions to a clone of the simulation. Each intervention is recorded with
 * its intent, such as "crash the leader" or "at this stage of the payment", so that a replay with
 * other settings can target the equivalent host and time.
 */
import {
  LIMITS,
  advanceSimulation,
  interventionAsPlayed,
  lastTimeSimulationsMatch,
  withRecordedIntent,
} from '../../engine/internal.ts';
import type { Intervention, Micros, Simulation } from '../../engine/internal.ts';
import type { PlayStyle, Refusal, UntimedIntervention } from '../shared/messages.ts';

/** The state of the displayed run that is needed to add an intervention to it. */
export interface RunOnScreen {
  readonly displayed: Simulation;
  /** All of the run's interventions, including those after the playhead. */
  readonly listed: readonly Intervention[];
  /**
   * The displayed service. If a fault hits this service's leader, the fault is recorded as
   * targeting the leader.
   */
  readonly service: string;
  readonly latestSimulationAt: (time: Micros) => Simulation;
}

/**
 * A callback that returns extra interventions to record after the requested ones. They are recorded
 * even if they have no effect in this run. The callback is called only if one of the requested
 * interventions had an effect.
 */
export type FollowUpInterventions = (changed: Simulation) => readonly UntimedIntervention[];

type Recorded =
  | { readonly refusal: Refusal }
  | { readonly changed: Simulation; readonly alikeUntil: Micros };

/**
 * Schedules `requested` one microsecond after `now`, and discards any later interventions. Returns
 * a refusal if nothing could be recorded. Otherwise returns the changed simulation, and
 * `alikeUntil`, the time up to which it matches the old simulation.
 */
export function recordInterventions(
  { displayed, listed, service, latestSimulationAt }: RunOnScreen,
  now: Micros,
  requested: readonly UntimedIntervention[],
  play?: PlayStyle,
  followUp?: FollowUpInterventions,
): Recorded {
  const at = now + 1;
  const earlier = interventionsSoFar(displayed);
  const alikeUntil = Math.min(now, lastTimeSimulationsMatch(listed, earlier));
  const changed = latestSimulationAt(alikeUntil).clone();
  advanceSimulation(changed, earlier, now);
  const scope = play && { service, isStepping: play === 'stepping' };
  let refusal: Refusal | null = null;
  for (const untimed of requested) {
    const refused = changed.intervene(withRecordedIntent(changed, { ...untimed, at }, scope));
    refusal ??= refused;
  }
  if (changed.run.interventions.length === earlier.length)
    return { refusal: refusal ?? { kind: 'changes-nothing' } };
  for (const untimed of followUp?.(changed) ?? []) changed.replay({ ...untimed, at });
  if (changed.run.interventions.length > LIMITS.interventions)
    return { refusal: { kind: 'too-many' } };
  return { changed, alikeUntil };
}

/**
 * Returns the interventions that have already taken effect, ready for a new one to be appended.
 *
 * An intervention can take effect before its recorded time. If that time is still in the future, it
 * is replaced by the actual time, so that the list stays sorted after the append.
 */
function interventionsSoFar({ run, played, resolution, now }: Simulation): Intervention[] {
  const resolved = played.interventions.length - resolution.transfers.length;
  const timeOf = (intervention: Intervention, index: number) =>
    interventionAsPlayed(intervention, index, resolution).at;
  const past = run.interventions
    .slice(0, resolved)
    .filter((intervention, i) => timeOf(intervention, i) <= now);
  if (past.every(({ at }) => at <= now)) return past;
  return past.map((intervention, index) => ({
    ...intervention,
    at: Math.min(intervention.at, timeOf(intervention, index)),
  }));
}
