/**
 * Turns a consistency level into the number of replicas that must respond, and the regions that
 * they must be in. A level is a Cassandra name or a number (Dynamo's R and W). Quorum sizes are
 * computed from all of a key's owners, including unreachable owners.
 */
import type { ConsistencyLevelName } from '../../validation/level.ts';
import type { ReplicaId } from '../../model.ts';
import { majorityThreshold } from '../../quorum.ts';

export type ConsistencyLevel = ConsistencyLevelName | number;

/**
 * A quorum within one region: `requiredCount` of its `replicaCount` replicas must respond. If
 * `region` is null, replicas in any region count.
 */
interface RegionQuorum {
  readonly region: string | null;
  readonly requiredCount: number;
  readonly replicaCount: number;
}
/** The quorums that an operation needs. All of them must be met. */
export type QuorumRequirement = readonly RegionQuorum[];

export type RegionLookup = (replica: ReplicaId) => string;

/**
 * Returns the quorums that `level` requires for a key with these owners. `local` is the
 * coordinator's region.
 */
export function quorumRequirementFor(
  level: ConsistencyLevel,
  owners: readonly ReplicaId[],
  regionOf: RegionLookup,
  local: string,
): QuorumRequirement {
  const anywhere = (requiredCount: number): QuorumRequirement => [
    { region: null, requiredCount, replicaCount: owners.length },
  ];
  const inRegion = (region: string, need: (of: number) => number): RegionQuorum => {
    const replicaCount = owners.filter((owner) => regionOf(owner) === region).length;
    return { region, requiredCount: need(replicaCount), replicaCount };
  };
  switch (level) {
    case 'ONE':
      return anywhere(1);
    case 'TWO':
      return anywhere(2);
    case 'THREE':
      return anywhere(3);
    case 'QUORUM':
    case 'SERIAL':
      return anywhere(majorityThreshold(owners.length));
    case 'ALL':
      return anywhere(owners.length);
    case 'LOCAL_ONE':
      return [inRegion(local, () => 1)];
    case 'LOCAL_QUORUM':
    case 'LOCAL_SERIAL':
      return [inRegion(local, majorityThreshold)];
    case 'EACH_QUORUM':
      return [...new Set(owners.map(regionOf))].map((region) =>
        inRegion(region, majorityThreshold),
      );
    default:
      return anywhere(level);
  }
}

/**
 * Finds the first quorum in `required` that `replicas` do not meet. Returns how many replicas count
 * towards it (`have`), how many it requires (`need`) and how many there are in total (`of`).
 * Returns null if every quorum is met.
 */
export function findQuorumShortfall(
  required: QuorumRequirement,
  replicas: readonly ReplicaId[],
  regionOf: RegionLookup,
): { readonly have: number; readonly of: number; readonly need: number } | null {
  for (const { region, requiredCount, replicaCount } of required) {
    const have =
      region === null
        ? replicas.length
        : replicas.filter((replica) => regionOf(replica) === region).length;
    if (have < requiredCount) return { have, of: replicaCount, need: requiredCount };
  }
  return null;
}

/**
 * Returns just enough of `replicas` to meet `required`, preferring the replicas that come first in
 * the list.
 */
export function pickMinimalQuorum(
  required: QuorumRequirement,
  replicas: readonly ReplicaId[],
  regionOf: RegionLookup,
): readonly ReplicaId[] {
  return required.flatMap(({ region, requiredCount }) =>
    replicas
      .filter((replica) => region === null || regionOf(replica) === region)
      .slice(0, requiredCount),
  );
}
