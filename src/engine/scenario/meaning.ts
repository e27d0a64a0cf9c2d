/** What follows from the meaning of interventions without simulating. `simulation/meaning-resolver.ts` does the rest. */
import type { Micros } from '../model.ts';
import { isSameRunPart } from './same.ts';
import type { Intervention, PaymentStop, PlainIntervention, Run } from './types.ts';

export const PAYMENT_STOPS = [
  'first',
  'second',
  'committed',
  'told',
] as const satisfies readonly PaymentStop[];

/** A transfer of leadership is over within this time. */
export const TRANSFER_TIME: Micros = 400_000;

/** Where a run could not follow an intervention's meaning. */
export type Miss = 'no-leader' | 'other-leader' | 'no-stop';

/** An intervention that was played otherwise than it is listed, or not as it was meant. */
interface Hit {
  /** Its position in the run's interventions. */
  readonly index: number;
  readonly at: Micros;
  readonly host?: string;
  readonly misses: readonly Miss[];
  /** With `other-leader`: who led instead. Absent if nobody did. */
  readonly leader?: string;
}

/** How a simulation has resolved the meanings so far. */
export interface Resolution {
  readonly hits: readonly Hit[];
  /** The transfers that gave faults the leader that they were made under. */
  readonly transfers: readonly PlainIntervention[];
}

export const AS_LISTED: Resolution = { hits: [], transfers: [] };

export function withoutMeaning(intervention: Intervention): PlainIntervention {
  const { meant: _, ...plain } = intervention;
  return plain;
}

/** For an intervention that is given another time, which replaces the stop of a payment. */
export function withoutStop(intervention: Intervention): Intervention {
  const { stop: _, ...meant } = intervention.meant ?? {};
  return { ...withoutMeaning(intervention), ...(Object.keys(meant).length > 0 && { meant }) };
}

/** The intervention at `index` of a run, with the time and the machine that it hit. */
export function asPlayed(one: Intervention, index: number, { hits }: Resolution): Intervention {
  const hit = hits.find((each) => each.index === index);
  return hit
    ? { ...one, at: hit.at, ...(hit.host !== undefined && 'host' in one && { host: hit.host }) }
    : one;
}

/** The run with the times and the machines that its first `count` interventions hit, and no meanings. */
export function playedRun(run: Run, resolution: Resolution = AS_LISTED, count = Infinity): Run {
  if (!run.interventions.some(({ meant }) => meant)) return run;
  const own = run.interventions
    .slice(0, count)
    .map((intervention, i) => withoutMeaning(asPlayed(intervention, i, resolution)));
  return { ...run, interventions: [...own, ...resolution.transfers].sort((a, b) => a.at - b.at) };
}

/** The earliest time at which an intervention can affect a run. A simulation must be told of it before then. */
export function startOf({ at, meant }: Intervention): Micros {
  const own = Math.min(at, (meant?.stop?.paidAt ?? at) + 1);
  return meant?.ledBy ? Math.max(1, own - TRANSFER_TIME) : own;
}

/**
 * The earliest start of the interventions from index `from` on. Those of one instant are played together, so each
 * starts no later than the first of them.
 */
export function earliestStartOf(interventions: readonly Intervention[], from: number): Micros {
  let first = from;
  while (first > 0 && interventions[first]?.at === interventions[first - 1]!.at) first--;
  return interventions
    .slice(first)
    .reduce((earliest, one) => Math.min(earliest, startOf(one)), Infinity);
}

/** The latest time up to which a simulation of one list is also one of the other. Infinity if they are equal. */
export function simulatedAlikeUntil(
  a: readonly Intervention[],
  b: readonly Intervention[],
): Micros {
  const longer = a.length > b.length ? a : b;
  const first = longer.findIndex((_, i) => !isSameRunPart(a[i], b[i]));
  return first < 0 ? Infinity : Math.min(earliestStartOf(a, first), earliestStartOf(b, first)) - 1;
}

/** An intervention that a run could not play as it was meant. */
export interface MissedMeaning extends Pick<Hit, 'misses' | 'leader'> {
  readonly intervention: Intervention;
}

/** The latest one that was played from `since` on. */
export function latestMiss(
  { interventions }: Run,
  { hits }: Resolution,
  since: Micros,
): MissedMeaning | null {
  const hit = hits.findLast(({ at, misses }) => at >= since && misses.length > 0);
  const intervention = hit && interventions[hit.index];
  return intervention ? { ...hit, intervention } : null;
}
