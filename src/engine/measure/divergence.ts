/**
 * Measures how far the replicas have diverged right now, by counting pending hints and lagging
 * replicas. A live replica lags if it lacks the newest version of a key (under Raft, the version
 * with the highest applied index). Each call costs O(replicas x keys).
 */
import { EMPTY_VERSION_VECTOR, dominates, joinVectors } from '../causality/version-vector.ts';
import type { ReplicaView, Slot } from '../kernel/ports.ts';
import type { HeldVersion, Key, Value } from '../model.ts';
import { replicasOnSurvivingBranch } from './branches.ts';
import type { ReplicaDivergence, PendingHints } from './measures.ts';
import { versionLookupFor } from './world.ts';
import type { LiveRunState, IndexedScenario } from './world.ts';

const MAX_LISTED_KEYS = 16;

const newer = (a: HeldVersion, b: HeldVersion): boolean =>
  a.stamp[0] > b.stamp[0] || (a.stamp[0] === b.stamp[0] && a.stamp[1] > b.stamp[1]);

export function measureDivergence(
  world: Pick<IndexedScenario, 'services'>,
  { replicas }: Pick<LiveRunState, 'replicas'>,
): ReplicaDivergence {
  const behind = new Set<Slot>();
  const differing: ReplicaDivergence['differing'][number][] = [];
  let count = 0;
  for (const { name, slots, keys } of world.services) {
    const live = slots.map((slot) => replicas[slot]!).filter(({ state }) => state !== undefined);
    let all: readonly Holder[] | undefined;
    for (const key of keys) {
      if (agreeOn(live, key)) continue;
      all ??= holdersOf(live);
      const holders = all.filter(({ view }) => view.protocol.responsible(view.state!, key));
      const old = behindOn(holders, key);
      if (old.length === 0) continue;
      count++;
      for (const slot of old) behind.add(slot);
      if (differing.length < MAX_LISTED_KEYS) differing.push({ service: name, key, slots: old });
    }
  }
  return { replicas: behind.size, keys: count, differing };
}

/**
 * Returns a number that identifies a version. This is normally its `id`. A CRDT's `id` identifies
 * only its last change, so a CRDT uses `mark`, the hash of all its changes.
 */
const nameOf = ({ id, mark }: Value): number => mark ?? id;

/**
 * Returns true if all responsible replicas hold the same version of `key`. This is a fast path for
 * the usual case, which avoids listing each replica's versions.
 */
function agreeOn(live: readonly ReplicaView[], key: Key): boolean {
  let first: number | null = null;
  for (const { state, protocol } of live) {
    if (!protocol.responsible(state!, key)) continue;
    const name = nameOf(protocol.held(state!, key));
    first ??= name;
    if (name !== first) return false;
  }
  return true;
}

/** A running replica and its versions, read once so that they can be compared for many keys. */
interface Holder {
  readonly slot: Slot;
  readonly view: ReplicaView;
  readonly versionOf: ReturnType<typeof versionLookupFor>;
  readonly hasComparableStamps: boolean;
}

function holdersOf(live: readonly ReplicaView[]): readonly Holder[] {
  const surviving = replicasOnSurvivingBranch(live.filter(({ outdated }) => !outdated));
  return live.map((view) => {
    const { slot, protocol, state } = view;
    const hasComparableStamps =
      surviving.includes(view) &&
      (protocol.agreesBy === 'versions' || protocol.hintsFor(state!).length === 0);
    return { slot, view, versionOf: versionLookupFor(view), hasComparableStamps };
  });
}

function behindOn(holders: readonly Holder[], key: Key): readonly Slot[] {
  const held = holders.map(({ versionOf }) => versionOf(key));
  const anyInForce = holders.some(({ hasComparableStamps }) => hasComparableStamps);
  let newest: HeldVersion | undefined;
  for (let at = 0; at < held.length; at++) {
    const version = held[at];
    if (anyInForce && !holders[at]!.hasComparableStamps) continue;
    if (version && (!newest || newer(version, newest))) newest = version;
  }
  if (newest?.merged) return lacking(holders, held);
  return holders.filter((_, at) => held[at]?.value.id !== newest?.value.id).map(({ slot }) => slot);
}

function lacking(
  holders: readonly Holder[],
  held: readonly (HeldVersion | undefined)[],
): readonly Slot[] {
  const merged = held.map((version) => version?.merged ?? EMPTY_VERSION_VECTOR);
  const all = merged.reduce(joinVectors);
  return holders.flatMap(({ slot }, at) => (dominates(merged[at]!, all) ? [] : [slot]));
}

export function countPendingHints(
  world: IndexedScenario,
  { replicas }: LiveRunState,
  isCounted?: (service: string, key: Key) => boolean,
): readonly PendingHints[] {
  return replicas.flatMap(({ slot, service, state, protocol }) => {
    if (!state) return [];
    const counts = new Map<Slot, number>();
    for (const { owner, version } of protocol.hintsFor(state)) {
      if (isCounted?.(world.services[service]!.name, version.key) === false) continue;
      const at = world.services[service]!.slots[owner]!;
      counts.set(at, (counts.get(at) ?? 0) + 1);
    }
    return [...counts].map(([owner, count]) => ({ holder: slot, owner, count }));
  });
}

/**
 * Counts the replicas that are behind, and the keys on which they are behind. If there are several
 * services, it also gives the number of lagging replicas for each service.
 */
export function countLaggingReplicas({ services }: IndexedScenario, watched: LiveRunState) {
  const parts = services.map((service) => {
    const { replicas, keys } = measureDivergence({ services: [service] }, watched);
    return { name: service.name, replicas, keys };
  });
  return {
    behind: parts.reduce((sum, { replicas }) => sum + replicas, 0),
    keys: parts.reduce((sum, { keys }) => sum + keys, 0),
    ...(parts.length > 1 && {
      behindByService: Object.fromEntries(parts.map(({ name, replicas }) => [name, replicas])),
    }),
  };
}
