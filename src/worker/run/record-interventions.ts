/** Adds the user's interventions to a copy of the run, each with what it means: the leader, or a stop of a payment. */
import {
  LIMITS,
  advanceSimulation,
  asPlayed,
  simulatedAlikeUntil,
  withMeaning,
} from '../../engine/internal.ts';
import type { Intervention, Micros, Simulation } from '../../engine/internal.ts';
import type { PlayKind, Refusal, UntimedIntervention } from '../shared/messages.ts';

export interface RunOnScreen {
  readonly displayed: Simulation;
  /** All of the run's interventions, including those after the playhead. */
  readonly listed: readonly Intervention[];
  /** The service on display, whose leader a fault may mean. */
  readonly service: string;
  readonly latestSimulationAt: (time: Micros) => Simulation;
}

/** Adds interventions that have no effect in this run, once a requested one has had one. */
export type FollowUp = (changed: Simulation) => readonly UntimedIntervention[];

type Recorded =
  | { readonly refusal: Refusal }
  | { readonly changed: Simulation; readonly alikeUntil: Micros };

/** Schedules `requested` one microsecond after `now`, in place of whatever was listed later. */
export function recordInterventions(
  { displayed, listed, service, latestSimulationAt }: RunOnScreen,
  now: Micros,
  requested: readonly UntimedIntervention[],
  play?: PlayKind,
  followUp?: FollowUp,
): Recorded {
  const at = now + 1;
  const earlier = interventionsSoFar(displayed);
  const alikeUntil = Math.min(now, simulatedAlikeUntil(listed, earlier));
  const changed = latestSimulationAt(alikeUntil).clone();
  advanceSimulation(changed, earlier, now);
  const scope = play && { service, isStepping: play === 'stepping' };
  let refusal: Refusal | null = null;
  for (const untimed of requested) {
    const refused = changed.intervene(withMeaning(changed, { ...untimed, at }, scope));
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
 * The interventions that have been played, for a new one to follow. The list must stay in order of time, so those that
 * struck before their listed time take the time that they have in this run.
 */
function interventionsSoFar({ run, played, resolution, now }: Simulation): Intervention[] {
  const resolved = played.interventions.length - resolution.transfers.length;
  const timeOf = (one: Intervention, index: number) => asPlayed(one, index, resolution).at;
  const past = run.interventions
    .slice(0, resolved)
    .filter((intervention, i) => timeOf(intervention, i) <= now);
  if (past.every(({ at }) => at <= now)) return past;
  return past.map((one, index) => ({ ...one, at: Math.min(one.at, timeOf(one, index)) }));
}
