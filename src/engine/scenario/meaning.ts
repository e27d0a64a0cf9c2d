/**
 * Helpers for symbolic interventions. None of these helpers needs a simulation.
 *
 * An intervention is symbolic if it has a `meant` field, which says something like "crash whoever
 * is the leader" or "strike when this payment reaches its second replica". During the run,
 * `simulation/meaning-resolver.ts` chooses the actual host and time, which may differ from those
 * that the run lists. The choices are recorded in an `InterventionResolution`.
 */
import type { Micros } from '../model.ts';
import { isSameRunPart } from './same.ts';
import type { Intervention, PaymentTriggerPoint, PlainIntervention, Run } from './types.ts';

/**
 * The points in a payment's progress at which an intervention can be triggered. `PaymentTriggerPoint`
 * explains each.
 */
export const PAYMENT_TRIGGER_POINTS = [
  'first',
  'second',
  'committed',
  'told',
] as const satisfies readonly PaymentTriggerPoint[];

/** The longest time that a leadership transfer takes. */
export const LEADERSHIP_TRANSFER_MICROS: Micros = 400_000;

/**
 * The reason why an intervention could not be applied as it was meant: there was no leader, another
 * replica was the leader, or the payment never reached the chosen point.
 */
export type MissedTargetReason = 'no-leader' | 'other-leader' | 'no-stop';

/**
 * An intervention whose actual host or time differs from the one stored in the run, or whose
 * intended target was not found.
 */
interface RetargetedIntervention {
  /** The intervention's index in the run's list of interventions. */
  readonly index: number;
  readonly at: Micros;
  readonly host?: string;
  readonly misses: readonly MissedTargetReason[];
  /**
   * The host that was the leader instead, if `misses` includes `other-leader`. It is absent if
   * there was no leader.
   */
  readonly leader?: string;
}

/** The hosts and times that a simulation has so far chosen for its symbolic interventions. */
export interface InterventionResolution {
  readonly hits: readonly RetargetedIntervention[];
  /**
   * The leadership transfers that were inserted into a replay. Each restores, just before a fault,
   * the leader that was in charge when the user created the fault.
   */
  readonly transfers: readonly PlainIntervention[];
}

/** The resolution in which every intervention runs exactly as it is listed. */
export const EMPTY_RESOLUTION: InterventionResolution = { hits: [], transfers: [] };

/**
 * Returns the intervention without its `meant` field, leaving only its concrete target and time.
 */
export function toPlainIntervention(intervention: Intervention): PlainIntervention {
  const { meant: _, ...plain } = intervention;
  return plain;
}

/**
 * Removes `meant.stop`, the field that triggers an intervention at a point in a payment's progress.
 * Use this when the intervention is given an explicit time instead.
 */
export function withoutPaymentTrigger(intervention: Intervention): Intervention {
  const { stop: _, ...meant } = intervention.meant ?? {};
  return { ...toPlainIntervention(intervention), ...(Object.keys(meant).length > 0 && { meant }) };
}

/**
 * Returns the intervention at `index` of a run, with the time and the host at which it actually
 * ran.
 */
export function interventionAsPlayed(
  intervention: Intervention,
  index: number,
  { hits }: InterventionResolution,
): Intervention {
  const hit = hits.find((candidate) => candidate.index === index);
  return hit
    ? {
        ...intervention,
        at: hit.at,
        ...(hit.host !== undefined && 'host' in intervention && { host: hit.host }),
      }
    : intervention;
}

/**
 * Returns the run with its first `count` interventions made concrete: each gets the time and host
 * at which it actually ran, and loses its `meant` field.
 */
export function applyResolutionToRun(
  run: Run,
  resolution: InterventionResolution = EMPTY_RESOLUTION,
  count = Infinity,
): Run {
  if (!run.interventions.some(({ meant }) => meant)) return run;
  const own = run.interventions
    .slice(0, count)
    .map((intervention, i) =>
      toPlainIntervention(interventionAsPlayed(intervention, i, resolution)),
    );
  return { ...run, interventions: [...own, ...resolution.transfers].sort((a, b) => a.at - b.at) };
}

/**
 * Returns the earliest time at which an intervention can affect a run. The intervention must be
 * added to a simulation before that time.
 */
export function earliestEffectTimeOf({ at, meant }: Intervention): Micros {
  const own = Math.min(at, (meant?.stop?.paidAt ?? at) + 1);
  return meant?.ledBy ? Math.max(1, own - LEADERSHIP_TRANSFER_MICROS) : own;
}

/**
 * Returns the earliest time at which the interventions from index `from` onwards can affect a run.
 * Interventions with the same time are applied together. So an intervention before `from` counts
 * too, if it has the same time as the one at `from`.
 */
export function earliestEffectTimeFrom(
  interventions: readonly Intervention[],
  from: number,
): Micros {
  let first = from;
  while (first > 0 && interventions[first]?.at === interventions[first - 1]!.at) first--;
  return interventions
    .slice(first)
    .reduce(
      (earliest, intervention) => Math.min(earliest, earliestEffectTimeOf(intervention)),
      Infinity,
    );
}

/**
 * Returns the latest time up to which two lists of interventions give identical simulations.
 * Returns Infinity if the lists are equal.
 */
export function lastTimeSimulationsMatch(
  a: readonly Intervention[],
  b: readonly Intervention[],
): Micros {
  const longer = a.length > b.length ? a : b;
  const first = longer.findIndex((_, i) => !isSameRunPart(a[i], b[i]));
  return first < 0
    ? Infinity
    : Math.min(earliestEffectTimeFrom(a, first), earliestEffectTimeFrom(b, first)) - 1;
}

/** An intervention that could not be applied as it was meant, with the reasons. */
export interface MissedIntervention extends Pick<RetargetedIntervention, 'misses' | 'leader'> {
  readonly intervention: Intervention;
}

/**
 * Returns the latest intervention, at or after time `since`, that could not be applied as it was
 * meant. Returns null if there is none.
 */
export function latestMissedIntervention(
  { interventions }: Run,
  { hits }: InterventionResolution,
  since: Micros,
): MissedIntervention | null {
  const hit = hits.findLast(({ at, misses }) => at >= since && misses.length > 0);
  const intervention = hit && interventions[hit.index];
  return intervention ? { ...hit, intervention } : null;
}
