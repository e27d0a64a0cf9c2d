/**
 * Chooses the replicas that an operation is sent to. With a strict quorum, they are the key's
 * owners. With a sloppy quorum (Dynamo §4.6), they are the first n live replicas on the hash ring.
 * Each owner that is down is then replaced by another replica, called a fallback.
 */
import { hashIntegers } from '../../causality/hash.ts';
import type { Key, OperationId, ReplicaId } from '../../model.ts';
import { isAlive } from './failure-detector.ts';
import { pickMinimalQuorum, quorumRequirementFor } from './levels.ts';
import type { ConsistencyLevel, RegionLookup, QuorumRequirement } from './levels.ts';
import { createRing, preferenceListOf } from './ring.ts';
import type { Ring, PreferenceList } from './ring.ts';
import { proximityRankOf } from './round-trips.ts';
import type {
  DynamoConfig,
  DynamoState,
  WritePlacement,
  KeyPlacement,
  DynamoStep,
  WriteTarget,
} from './types.ts';

/**
 * A cache of each service's hash ring. All replicas of the service share one ring, which is faster
 * than building a copy for each.
 */
const rings = new WeakMap<DynamoConfig, Ring>();

export function ringForConfig(config: DynamoConfig): Ring {
  const known = rings.get(config);
  if (known) return known;
  const { members, outside, n, perRegion, regions } = config;
  const storing = members.filter((member) => !outside.includes(member));
  const ring = createRing(
    storing,
    n,
    perRegion === null ? null : { replicasPerRegion: perRegion, regions },
  );
  rings.set(config, ring);
  return ring;
}

export function regionLookupFor(config: DynamoConfig): RegionLookup {
  return (replica) => config.regions[replica] ?? '';
}

/**
 * Splits the other replicas into those in this replica's region and the rest. Until round-trip
 * times have been measured, the first group is assumed to be nearer.
 */
export function groupPeersByRegion(
  self: ReplicaId,
  config: DynamoConfig,
): DynamoState['peersByDistance'] {
  const region = regionLookupFor(config);
  const isNear = (replica: ReplicaId): boolean => region(replica) === region(self);
  const others = config.members.filter((member) => member !== self);
  return [others.filter(isNear), others.filter((replica) => !isNear(replica))];
}

/**
 * Returns the live replicas that should receive a write, and the unreachable owners for which there
 * is no fallback replica.
 */
export function writePlacementOf(
  { owners, fallbacks }: PreferenceList,
  config: DynamoConfig,
  isUp: (replica: ReplicaId) => boolean,
): WritePlacement {
  const targets: WriteTarget[] = owners.filter(isUp).map((owner) => ({ replica: owner, owner }));
  const ownersWithoutFallback: ReplicaId[] = [];
  const healthyStandIns = config.quorum === 'sloppy' ? fallbacks.filter(isUp) : [];
  for (const owner of owners.filter((replica) => !isUp(replica))) {
    const replica = takeFallback(owner, healthyStandIns, regionLookupFor(config));
    if (replica === undefined) ownersWithoutFallback.push(owner);
    else targets.push({ replica, owner });
  }
  return { targets, ownersWithoutFallback };
}

/**
 * Returns the replicas and quorums for an operation on `key`, given which replicas are believed to
 * be alive. The result is cached.
 */
export function keyPlacementOf({ state, config }: DynamoStep, key: Key): KeyPlacement {
  // Cached placements depend on the read and write consistency levels. A mode switch can change
  // those levels while keeping the replica's state, so clear the cache if the configuration has
  // changed.
  if (state.placementConfig !== config) {
    state.placementConfig = config;
    state.placements = new Map();
  }
  const known = state.placements.get(key);
  if (known !== undefined) return known;
  const placement = placementNow(state, config, key);
  state.placements.set(key, placement);
  return placement;
}

function placementNow(state: DynamoState, config: DynamoConfig, key: Key): KeyPlacement {
  const walk = preferenceListOf(state.ring, key);
  const { targets, ownersWithoutFallback } = writePlacementOf(walk, config, (replica) =>
    isAlive(state, replica),
  );
  const nearest = nearestFirst(state, targets);
  const liveReplicas = nearest.map(({ replica }) => replica);
  const region = regionLookupFor(config);
  const read = requiredBy(state, config, walk, config.read);
  const write = requiredBy(state, config, walk, config.write);
  return {
    targets: nearest,
    ownersWithoutFallback,
    liveReplicas,
    required: { read, write },
    nearestQuorums: {
      read: pickMinimalQuorum(read, liveReplicas, region),
      write: pickMinimalQuorum(write, liveReplicas, region),
    },
  };
}

/**
 * Removes a fallback replica from `healthy` and returns it. A replica in the owner's region is
 * preferred.
 */
function takeFallback(
  owner: ReplicaId,
  healthy: ReplicaId[],
  region: RegionLookup,
): ReplicaId | undefined {
  const near = healthy.findIndex((replica) => region(replica) === region(owner));
  return healthy.splice(Math.max(0, near), 1)[0];
}

function requiredBy(
  state: DynamoState,
  config: DynamoConfig,
  { owners }: PreferenceList,
  level: ConsistencyLevel,
): QuorumRequirement {
  const counted =
    config.bug === 'quorum-of-reachable' ? owners.filter((owner) => isAlive(state, owner)) : owners;
  const region = regionLookupFor(config);
  return quorumRequirementFor(level, counted, region, region(state.self));
}

/**
 * Returns the replicas to contact in one phase of an operation, according to the fanout setting.
 */
export function replicasToContact(
  { liveReplicas, required, nearestQuorums }: KeyPlacement,
  config: DynamoConfig,
  phase: 'read' | 'write',
  operation: OperationId,
): readonly ReplicaId[] {
  const fanout = phase === 'read' ? config.readFanout : config.writeFanout;
  if (fanout === 'all') return liveReplicas;
  if (fanout === 'quorum') return nearestQuorums[phase];
  const by = [config.salt, operation, phase === 'read' ? 0 : 1];
  return pickMinimalQuorum(required[phase], shuffled(liveReplicas, by), regionLookupFor(config));
}

/**
 * Shuffles `replicas` in an order that is determined by a hash of `by`. Protocol code has no source
 * of random numbers.
 */
function shuffled(replicas: readonly ReplicaId[], by: readonly number[]): readonly ReplicaId[] {
  const draws = new Map(replicas.map((replica) => [replica, hashIntegers([...by, replica])]));
  return replicas.toSorted((a, b) => draws.get(a)! - draws.get(b)!);
}

/**
 * Sorts the targets so that the coordinator comes first, then the key's owners, and then the
 * fallback replicas. Within each group, the targets are sorted by round-trip time.
 */
function nearestFirst(state: DynamoState, targets: readonly WriteTarget[]): readonly WriteTarget[] {
  const fallbackRank = ({ replica, owner }: WriteTarget): number =>
    replica === owner || replica === state.self ? 0 : 1;
  return targets.toSorted(
    (a, b) =>
      fallbackRank(a) - fallbackRank(b) ||
      proximityRankOf(state, a.replica) - proximityRankOf(state, b.replica),
  );
}
