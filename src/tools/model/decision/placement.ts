/**
 * Computes where clients connect, where Raft's leader is placed, and which data centres can form a
 * quorum alone. It uses only arithmetic on the user's input, without simulation.
 */
import { sum } from 'd3-array';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { replicasNeededBy } from '../survival/layouts.ts';

/**
 * Returns the data centres' indices in an order that depends only on their traffic, replicas and
 * distances. Random draws and tie-breaks follow this order, so the results stay the same if the
 * user renames or reorders the data centres.
 */
export function canonicalSiteOrder({ sites, roundTripsMs: trips }: DecisionInput): number[] {
  const bySize = (a: number, b: number): number =>
    sites[b]!.rate - sites[a]!.rate || sites[b]!.replicas - sites[a]!.replicas;
  const traits = trips.map((row) =>
    [...sites.keys()]
      .toSorted((a, b) => row[a]! - row[b]! || bySize(a, b))
      .flatMap((i) => [row[i]!, sites[i]!.rate, sites[i]!.replicas]),
  );
  return [...sites.keys()].toSorted(
    (a, b) =>
      bySize(a, b) || (traits[a]!.map((trait, i) => trait - traits[b]![i]!).find(Boolean) ?? 0),
  );
}

/**
 * Returns the index of each data centre's home site, the data centre that serves its clients. A
 * data centre with replicas is its own home site. Any other uses the nearest one with replicas.
 */
export function homeSitesOf(decision: DecisionInput): number[] {
  const { sites, roundTripsMs: trips } = decision;
  const hosting = canonicalSiteOrder(decision).filter((i) => sites[i]!.replicas > 0);
  return trips.map((row, i) =>
    hosting.includes(i) ? i : hosting.toSorted((a, b) => row[a]! - row[b]!)[0]!,
  );
}

/**
 * Returns the data centres whose replicas receive clients' requests, busiest first. This leaves out
 * the witnesses, which have replicas but serve no clients.
 */
export function servingSitesOf(decision: DecisionInput): number[] {
  const homes = homeSitesOf(decision);
  const active = canonicalSiteOrder(decision).filter((i) => decision.sites[i]!.rate > 0);
  return [...new Set(active.map((i) => homes[i]!))];
}

/**
 * Returns the data centre in which a Raft leader gives the lowest mean write latency. Data centres
 * that serve no clients are not considered.
 */
export function leaderSiteOf(decision: DecisionInput): number {
  const { sites, roundTripsMs: trips } = decision;
  const homes = homeSitesOf(decision);
  const order = canonicalSiteOrder(decision);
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

/**
 * Returns true if concurrent writes cannot overwrite each other, because they are merged or because
 * each key's writes are totally ordered.
 */
export function isConflictFree(decision: DecisionInput, level: DecisionLevel): boolean {
  if (level === 'LOCAL_SERIAL') return servingSitesOf(decision).length === 1;
  return decision.data === 'merges' || level === 'RAFT' || level === 'SERIAL';
}

const neededBy = ({ sites }: DecisionInput, level: DecisionLevel): number =>
  replicasNeededBy(
    level,
    sum(sites, ({ replicas }) => replicas),
  );

/**
 * Returns the data centres that can confirm a write before any other data centre has it. Losing
 * such a data centre loses those writes.
 */
export const sitesThatConfirmAlone = (decision: DecisionInput, level: DecisionLevel): number[] =>
  servingSitesOf(decision)
    .filter((i) => decision.sites[i]!.replicas >= neededBy(decision, level))
    .toSorted((a, b) => a - b);

/**
 * Returns true if a write can be confirmed while only one replica has it, so that a single failed
 * disk loses the write.
 */
export function isConfirmedByOneReplica(decision: DecisionInput, level: DecisionLevel): boolean {
  if (level !== 'LOCAL_QUORUM' && level !== 'LOCAL_SERIAL') return neededBy(decision, level) === 1;
  return servingSitesOf(decision).some((i) => decision.sites[i]!.replicas === 1);
}
