/**
 * Whom an operation may rest on. Strict: the key's own replicas. Sloppy (Dynamo §4.6): the first n
 * healthy replicas of the ring walk, some of them standing in for owners that are down.
 */
import { hashIntegers } from '../../causality/hash.ts';
import type { Key, OperationId, ReplicaId } from '../../model.ts';
import { isAlive } from './failure-detector.ts';
import { justEnough, requirement } from './levels.ts';
import type { Level, RegionOf, Requirement } from './levels.ts';
import { ringOf, walkOf } from './ring.ts';
import type { Ring, Walk } from './ring.ts';
import { rankOf } from './round-trips.ts';
import type { DynamoConfig, DynamoState, Placed, Placement, Step, Target } from './types.ts';

/** One for all replicas of a service: what is looked up at nearly every step stays in the processor's cache. */
const rings = new WeakMap<DynamoConfig, Ring>();

/** The ring of a configuration: so many copies of a key anywhere, or so many in every region. */
export function ringUnder(config: DynamoConfig): Ring {
  const known = rings.get(config);
  if (known) return known;
  const { members, outside, n, perRegion, regions } = config;
  const keepers = members.filter((member) => !outside.includes(member));
  const ring = ringOf(keepers, n, perRegion === null ? null : { copies: perRegion, regions });
  rings.set(config, ring);
  return ring;
}

export function regionOf(config: DynamoConfig): RegionOf {
  return (replica) => config.regions[replica] ?? '';
}

/** Who counts as near until round trips are measured. */
export function ownRegionFirst(self: ReplicaId, config: DynamoConfig): DynamoState['nearness'] {
  const region = regionOf(config);
  const isNear = (replica: ReplicaId): boolean => region(replica) === region(self);
  const others = config.members.filter((member) => member !== self);
  return [others.filter(isNear), others.filter((replica) => !isNear(replica))];
}

/** Who takes a copy of a key with this walk while only `isUp` are healthy; ring order. */
export function placed(
  { owners, standIns }: Walk,
  config: DynamoConfig,
  isUp: (replica: ReplicaId) => boolean,
): Placed {
  const targets: Target[] = owners.filter(isUp).map((owner) => ({ replica: owner, owner }));
  const unplaced: ReplicaId[] = [];
  const healthyStandIns = config.quorum === 'sloppy' ? standIns.filter(isUp) : [];
  for (const owner of owners.filter((replica) => !isUp(replica))) {
    const replica = standInFor(owner, healthyStandIns, regionOf(config));
    if (replica === undefined) unplaced.push(owner);
    else targets.push({ replica, owner });
  }
  return { targets, unplaced };
}

/** The replicas an operation on `key` goes to, as far as this replica knows who is alive. */
export function placementOf({ state, config }: Step, key: Key): Placement {
  // A switch of mode may leave the state and change the levels.
  if (state.placedUnder !== config) {
    state.placedUnder = config;
    state.placements = new Map();
  }
  const known = state.placements.get(key);
  if (known !== undefined) return known;
  const placement = placementNow(state, config, key);
  state.placements.set(key, placement);
  return placement;
}

function placementNow(state: DynamoState, config: DynamoConfig, key: Key): Placement {
  const walk = walkOf(state.ring, key);
  const { targets, unplaced } = placed(walk, config, (replica) => isAlive(state, replica));
  const nearest = nearestFirst(state, targets);
  const live = nearest.map(({ replica }) => replica);
  const region = regionOf(config);
  const read = requiredBy(state, config, walk, config.read);
  const write = requiredBy(state, config, walk, config.write);
  return {
    targets: nearest,
    unplaced,
    live,
    required: { read, write },
    enough: { read: justEnough(read, live, region), write: justEnough(write, live, region) },
  };
}

/** Takes out the next stand-in: one of the owner's own region, where there is one. */
function standInFor(
  owner: ReplicaId,
  healthy: ReplicaId[],
  region: RegionOf,
): ReplicaId | undefined {
  const near = healthy.findIndex((replica) => region(replica) === region(owner));
  return healthy.splice(Math.max(0, near), 1)[0];
}

/** What the level asks for on a key, counted over its owners, live or not. */
function requiredBy(
  state: DynamoState,
  config: DynamoConfig,
  { owners }: Walk,
  level: Level,
): Requirement {
  const counted =
    config.bug === 'quorum-of-reachable' ? owners.filter((owner) => isAlive(state, owner)) : owners;
  const region = regionOf(config);
  return requirement(level, counted, region, region(state.self));
}

/** The live replicas that one phase of an operation is sent to: all, or just enough for its level. */
export function sentTo(
  { live, required, enough }: Placement,
  config: DynamoConfig,
  phase: 'read' | 'write',
  operation: OperationId,
): readonly ReplicaId[] {
  const fanout = phase === 'read' ? config.readFanout : config.writeFanout;
  if (fanout === 'all') return live;
  if (fanout === 'quorum') return enough[phase];
  const by = [config.salt, operation, phase === 'read' ? 0 : 1];
  return justEnough(required[phase], shuffled(live, by), regionOf(config));
}

/** In an order drawn for `by`: a hash, since a step has no dice. */
function shuffled(replicas: readonly ReplicaId[], by: readonly number[]): readonly ReplicaId[] {
  const draws = new Map(replicas.map((replica) => [replica, hashIntegers([...by, replica])]));
  return replicas.toSorted((a, b) => draws.get(a)! - draws.get(b)!);
}

/**
 * The coordinator itself, then owners, then stand-ins, which know no more than what was written since they
 * stand in; each by round trip, and in ring order where that is the same.
 */
function nearestFirst(state: DynamoState, targets: readonly Target[]): readonly Target[] {
  const standsIn = ({ replica, owner }: Target): number =>
    replica === owner || replica === state.self ? 0 : 1;
  return targets.toSorted(
    (a, b) => standsIn(a) - standsIn(b) || rankOf(state, a.replica) - rankOf(state, b.replica),
  );
}
