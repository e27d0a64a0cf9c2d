/** Where clients, leaders and quorums are, by arithmetic on the data centres alone. */
import { sum } from 'd3-array';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { replicasNeededBy } from '../survival/layouts.ts';

/**
 * The data centres' indices, sorted by what they are rather than by how they were listed. Random draws and ties follow
 * this order, so renaming or reordering the list changes no result.
 */
export function canonicalOrderOf({ sites, roundTripsMs: trips }: DecisionInput): number[] {
  const bySize = (a: number, b: number): number =>
    sites[b]!.rate - sites[a]!.rate || sites[b]!.replicas - sites[a]!.replicas;
  const traits = trips.map((row) =>
    [...sites.keys()]
      .toSorted((a, b) => row[a]! - row[b]! || bySize(a, b))
      .flatMap((i) => [row[i]!, sites[i]!.rate, sites[i]!.replicas]),
  );
  return [...sites.keys()].toSorted(
    (a, b) => bySize(a, b) || (traits[a]!.map((one, i) => one - traits[b]![i]!).find(Boolean) ?? 0),
  );
}

/** For each data centre, the one that its clients ask: itself, or the nearest one if it has no replica. */
export function homeSitesOf(decision: DecisionInput): number[] {
  const { sites, roundTripsMs: trips } = decision;
  const hosting = canonicalOrderOf(decision).filter((i) => sites[i]!.replicas > 0);
  return trips.map((row, i) =>
    hosting.includes(i) ? i : hosting.toSorted((a, b) => row[a]! - row[b]!)[0]!,
  );
}

/** The data centres whose replicas take requests, the busiest first. The others with replicas are witnesses. */
export function servingSitesOf(decision: DecisionInput): number[] {
  const homes = homeSitesOf(decision);
  const active = canonicalOrderOf(decision).filter((i) => decision.sites[i]!.rate > 0);
  return [...new Set(active.map((i) => homes[i]!))];
}

/** The data centre in which a Raft leader gives the lowest mean write latency. Never a witness. */
export function leaderSiteOf(decision: DecisionInput): number {
  const { sites, roundTripsMs: trips } = decision;
  const homes = homeSitesOf(decision);
  const order = canonicalOrderOf(decision);
  const meanFrom = (leader: number): number => {
    const toReplicas = sites
      .flatMap(({ replicas }, i) => Array.from({ length: replicas }, () => trips[leader]![i]!))
      .toSorted((a, b) => a - b);
    const majority = toReplicas[Math.floor(toReplicas.length / 2)]!;
    return sum(order, (i) => sites[i]!.rate * (majority + trips[leader]![homes[i]!]!));
  };
  return servingSitesOf(decision).toSorted((a, b) => meanFrom(a) - meanFrom(b))[0]!;
}

export const usesPaxos = (level: DecisionLevel): boolean => level.endsWith('SERIAL');

/** True if concurrent writes cannot overwrite each other: they merge, or each key's writes have one order. */
export function isConflictFree(decision: DecisionInput, level: DecisionLevel): boolean {
  if (level === 'LOCAL_SERIAL') return servingSitesOf(decision).length === 1;
  return decision.data === 'merges' || level === 'RAFT' || level === 'SERIAL';
}

const neededBy = ({ sites }: DecisionInput, level: DecisionLevel): number =>
  replicasNeededBy(
    level,
    sum(sites, ({ replicas }) => replicas),
  );

/** The data centres that can confirm a write which no other one holds. Losing one of them loses such writes. */
export const soleHoldersOf = (decision: DecisionInput, level: DecisionLevel): number[] =>
  servingSitesOf(decision)
    .filter((i) => decision.sites[i]!.replicas >= neededBy(decision, level))
    .toSorted((a, b) => a - b);

/** True if a write can be confirmed while only one replica has it, so that one dead disk loses it. */
export function isConfirmedByOneReplica(decision: DecisionInput, level: DecisionLevel): boolean {
  if (level !== 'LOCAL_QUORUM' && level !== 'LOCAL_SERIAL') return neededBy(decision, level) === 1;
  return servingSitesOf(decision).some((i) => decision.sites[i]!.replicas === 1);
}
