/** Quorum arithmetic for the UI: read/write overlap, and which operations can succeed during a partition. */
import type { Key, ReplicaId } from '../../model.ts';
import type { ReadWriteAbility } from '../record.ts';
import { pickMinimalQuorum, quorumRequirementFor, findQuorumShortfall } from './levels.ts';
import type { ConsistencyLevel, RegionLookup, QuorumRequirement } from './levels.ts';
import { writePlacementOf, regionLookupFor, ringForConfig } from './placement.ts';
import { preferenceListOf } from './ring.ts';
import type { PreferenceList } from './ring.ts';
import type { DynamoConfig } from './types.ts';
import { quorumOverlap } from '../../quorum.ts';

export function preferenceListForConfig(config: DynamoConfig, key: Key): PreferenceList {
  return preferenceListOf(ringForConfig(config), key);
}

/**
 * Returns whether `coordinator` can reach enough replicas to read a key, and to write it. `walk` is
 * the key's preference list.
 */
export function readWriteAbilityOf(
  config: DynamoConfig,
  walk: PreferenceList,
  coordinator: ReplicaId,
  isUp: (replica: ReplicaId) => boolean,
): ReadWriteAbility {
  const region = regionLookupFor(config);
  const live = writePlacementOf(walk, config, isUp).targets.map(({ replica }) => replica);
  const can = (level: ConsistencyLevel): boolean =>
    findQuorumShortfall(
      quorumRequirementFor(level, walk.owners, region, region(coordinator)),
      live,
      region,
    ) === null;
  return { read: can(config.read), write: can(config.write) };
}

const total = (required: QuorumRequirement): number =>
  required.reduce((sum, { requiredCount }) => sum + requiredCount, 0);
const isAnywhere = (required: QuorumRequirement): boolean =>
  required.some(({ region }) => region === null);

/**
 * Returns the smallest number of replicas that a write quorum and a read quorum can have in common.
 */
export function minQuorumOverlap(
  write: QuorumRequirement,
  read: QuorumRequirement,
  replicaCount: number,
): number {
  // If either quorum may use replicas in any region, the guaranteed overlap is just R + W - N.
  if (isAnywhere(write) || isAnywhere(read))
    return quorumOverlap(total(read), total(write), replicaCount);
  return write.reduce((sum, { region, requiredCount, replicaCount: of }) => {
    const there = read.find((share) => share.region === region)?.requiredCount ?? 0;
    return sum + quorumOverlap(there, requiredCount, of);
  }, 0);
}

/** Returns an example of a write quorum and a read quorum that overlap as little as possible. */
export function leastOverlappingQuorums(
  write: QuorumRequirement,
  read: QuorumRequirement,
  owners: readonly ReplicaId[],
  region: RegionLookup,
): { readonly write: readonly ReplicaId[]; readonly read: readonly ReplicaId[] } {
  // To minimise the overlap, the quorum that is restricted to regions should be picked first,
  // because an unrestricted quorum has more room to avoid it. The code below picks the write quorum
  // first, so swap the two if only the read quorum is restricted.
  if (isAnywhere(write) && !isAnywhere(read)) {
    const swapped = leastOverlappingQuorums(read, write, owners, region);
    return { write: swapped.read, read: swapped.write };
  }
  const first = pickMinimalQuorum(write, owners, region);
  const others = owners.filter((owner) => !first.includes(owner));
  const unusedFirst = [...others.toReversed(), ...first.toReversed()];
  return { write: first, read: pickMinimalQuorum(read, unusedFirst, region) };
}
