/** Quorum arithmetic for the UI: read/write overlap, and which operations can succeed during a partition. */
import type { Key, ReplicaId } from '../../model.ts';
import type { ReadWriteAbility } from '../record.ts';
import { justEnough, requirement, shortage } from './levels.ts';
import type { ConsistencyLevel, RegionOf, Requirement } from './levels.ts';
import { placeReplicas, regionOf, ringUnder } from './placement.ts';
import { walkOf } from './ring.ts';
import type { PreferenceList } from './ring.ts';
import type { DynamoConfig } from './types.ts';
import { quorumOverlap } from '../../quorum.ts';

export function walkUnder(config: DynamoConfig, key: Key): PreferenceList {
  return walkOf(ringUnder(config), key);
}

export function quorumAbilitiesOf(
  config: DynamoConfig,
  walk: PreferenceList,
  coordinator: ReplicaId,
  isUp: (replica: ReplicaId) => boolean,
): ReadWriteAbility {
  const region = regionOf(config);
  const live = placeReplicas(walk, config, isUp).targets.map(({ replica }) => replica);
  const can = (level: ConsistencyLevel): boolean =>
    shortage(requirement(level, walk.owners, region, region(coordinator)), live, region) === null;
  return { read: can(config.read), write: can(config.write) };
}

const total = (required: Requirement): number =>
  required.reduce((sum, { requiredCount }) => sum + requiredCount, 0);
const isAnywhere = (required: Requirement): boolean =>
  required.some(({ region }) => region === null);

/**
 * Returns the smallest number of replicas that a write quorum and a read quorum can have in common.
 */
export function fewestShared(write: Requirement, read: Requirement, replicaCount: number): number {
  // If either quorum may use replicas in any region, the guaranteed overlap is just R + W - N.
  if (isAnywhere(write) || isAnywhere(read))
    return quorumOverlap(total(read), total(write), replicaCount);
  return write.reduce((sum, { region, requiredCount, replicaCount: of }) => {
    const there = read.find((share) => share.region === region)?.requiredCount ?? 0;
    return sum + quorumOverlap(there, requiredCount, of);
  }, 0);
}

/** Returns an example of a write quorum and a read quorum that overlap as little as possible. */
export function leastOverlap(
  write: Requirement,
  read: Requirement,
  owners: readonly ReplicaId[],
  region: RegionOf,
): { readonly write: readonly ReplicaId[]; readonly read: readonly ReplicaId[] } {
  // Pick the region-restricted quorum first. The unrestricted quorum can then avoid those replicas.
  if (isAnywhere(write) && !isAnywhere(read)) {
    const swapped = leastOverlap(read, write, owners, region);
    return { write: swapped.read, read: swapped.write };
  }
  const first = justEnough(write, owners, region);
  const others = owners.filter((owner) => !first.includes(owner));
  const unusedFirst = [...others.toReversed(), ...first.toReversed()];
  return { write: first, read: justEnough(read, unusedFirst, region) };
}
