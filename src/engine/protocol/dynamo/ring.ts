/**
 * Consistent hashing (Dynamo §4.2, §4.3). A key's owners are the first n distinct replicas on the
 * ring, going clockwise from the key's hash. With per-region replication, they are the first few in
 * each region (§4.6; Cassandra's NetworkTopologyStrategy). The remaining replicas are the key's
 * fallbacks, which can stand in for an owner that is down.
 */
import { hashText32 } from '../../causality/hash.ts';
import type { Key, ReplicaId } from '../../model.ts';

/**
 * The number of points (virtual nodes) that each replica has on the ring. It is large enough to
 * balance the load, and small enough to keep lookups cheap.
 */
const POINTS_PER_REPLICA = 32;

interface RingToken {
  readonly at: number;
  readonly replica: ReplicaId;
}

export interface PerRegionReplication {
  readonly replicasPerRegion: number;
  readonly regions: readonly string[];
}

/** A consistent hash ring, which determines the replicas that own each key. */
export interface Ring {
  /** The virtual nodes, in ring order. */
  readonly virtualNodes: readonly RingToken[];
  /** The number of replicas that own each key. It is ignored if `perRegion` is set. */
  readonly replicationFactor: number;
  readonly perRegion: PerRegionReplication | null;
  /** Cache of preference lists by key. They depend only on the ring, so clones share the cache. */
  readonly preferenceListCache: Map<Key, PreferenceList>;
}

export function createRing(
  members: readonly ReplicaId[],
  replicationFactor: number,
  perRegion: PerRegionReplication | null = null,
): Ring {
  const virtualNodes = members
    .flatMap((replica) =>
      Array.from({ length: POINTS_PER_REPLICA }, (_, index) => ({
        at: hashText32(`${replica}:${index}`),
        replica,
      })),
    )
    .sort((a, b) => a.at - b.at);
  return { virtualNodes, replicationFactor, perRegion, preferenceListCache: new Map() };
}

/** A key's preference list: its owners, then its fallback replicas, both in ring order. */
export interface PreferenceList {
  readonly owners: readonly ReplicaId[];
  readonly fallbacks: readonly ReplicaId[];
  /** For each replica id, true if that replica is one of the key's owners. */
  readonly isOwner: readonly boolean[];
}

/** Returns all replicas in ring order, starting at the hash of `key`. */
export function preferenceOrder(ring: Ring, key: Key): readonly ReplicaId[] {
  const from = hashText32(key);
  const ahead = ring.virtualNodes.filter(({ at }) => at >= from);
  return [...new Set([...ahead, ...ring.virtualNodes].map(({ replica }) => replica))];
}

export function preferenceListOf(ring: Ring, key: Key): PreferenceList {
  return ring.preferenceListCache.get(key) ?? firstWalk(ring, key);
}

function firstWalk(ring: Ring, key: Key): PreferenceList {
  const order = preferenceOrder(ring, key);
  const owners = ownersOf(ring, order);
  const isOwner = Array.from({ length: Math.max(...order) + 1 }, (_, id) => owners.includes(id));
  const walk = { owners, fallbacks: order.filter((replica) => !isOwner[replica]), isOwner };
  ring.preferenceListCache.set(key, walk);
  return walk;
}

function ownersOf(
  { replicationFactor, perRegion }: Ring,
  order: readonly ReplicaId[],
): readonly ReplicaId[] {
  if (perRegion === null) return order.slice(0, replicationFactor);
  const { replicasPerRegion: replicaCount, regions } = perRegion;
  const taken = new Map<string, number>();
  return order.filter((replica) => {
    const region = regions[replica] ?? '';
    const count = (taken.get(region) ?? 0) + 1;
    taken.set(region, count);
    return count <= replicaCount;
  });
}
