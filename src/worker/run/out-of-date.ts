/** Measures how stale a client's last seen value is. The simulator knows this; the client does not. */
import { firstWhere, INITIAL } from '../../engine/internal.ts';
import type {
  Key,
  Micros,
  OperationRecord,
  Simulation,
  Value,
  VersionId,
} from '../../engine/internal.ts';
import type { Focus } from '../shared/focus.ts';
import { livingVersions, missedBy } from './versions.ts';

/** How long the value that a client last saw (`known`) has been stale. Null if it includes every acknowledged write. */
export function outOfDate(
  simulation: Simulation,
  focus: Pick<Focus, 'service' | 'key' | 'merges'>,
  known: Value,
  seenAt: Micros,
): Micros | null {
  const since = focus.merges
    ? notMergedSince(simulation, focus, known)
    : overwrittenSince(simulation, focus.key, known.id);
  return since === null ? null : simulation.now - Math.min(simulation.now, Math.max(since, seenAt));
}

/**
 * Finds the earliest acknowledged update that the CRDT value `known` lacks, and returns its completion time. Null if
 * the value lacks none.
 */
function notMergedSince(
  simulation: Simulation,
  { service, key }: Pick<Focus, 'service' | 'key'>,
  known: Value,
): Micros | null {
  const byReplica = new Map<number, OperationRecord[]>();
  for (const operation of simulation.history) {
    if (operation.outcome !== 'ok' || operation.op.f === 'read' || operation.op.key !== key)
      continue;
    if (operation.service !== service || !operation.reply) continue;
    const before = byReplica.get(operation.replica);
    if (before) before.push(operation);
    else byReplica.set(operation.replica, [operation]);
  }
  const isMissed = ({ reply }: OperationRecord): boolean =>
    simulation.lacks(service, key, known, { ...reply, data: reply?.data ?? null });
  const first = [...byReplica.values()]
    // Skip a replica if the client's value includes its last update, which covers all its earlier ones. Testing each
    // update separately would report an item that was added and then removed as missing.
    .filter((made) => isMissed(made.at(-1)!))
    .map((made) => firstOf(made, isMissed));
  return first.length === 0 ? null : Math.min(...first.map(({ finishedAt }) => finishedAt));
}

/**
 * Finds the first missed update by binary search. This works because each update includes the earlier ones, so once one
 * is missed, all later ones are too.
 */
function firstOf<T>(all: readonly T[], isMissed: (one: T) => boolean): T {
  return all[firstWhere(0, all.length - 1, (at) => isMissed(all[at]!))]!;
}

/**
 * For a version that a client knows, the first write that it misses among the ancestors of each later version. A busy
 * wallet's versions have thousands of ancestors, so a walk stops where an earlier one began.
 */
const firstMissed = new WeakMap<Simulation, Map<string, Map<VersionId, Micros>>>();

function overwrittenSince(simulation: Simulation, key: Key, known: VersionId): Micros | null {
  const missed = missedBy(simulation, known, livingVersions(simulation, key));
  if (missed.length === 0) return null;
  const byKnown = firstMissed.get(simulation) ?? new Map<string, Map<VersionId, Micros>>();
  const name = `${known} ${key}`;
  const walked = byKnown.get(name) ?? new Map([[INITIAL, Infinity]]);
  firstMissed.set(simulation, byKnown.set(name, walked));
  const own = new Set(chainOf(simulation, known, (at) => at === INITIAL).chain);
  const firstIn = (version: VersionId): Micros => {
    const { chain, end } = chainOf(simulation, version, (at) => walked.has(at));
    let first = walked.get(end) ?? Infinity;
    for (const one of chain)
      if (one.outcome === 'ok' && one.op.f !== 'read' && one.op.key === key && !own.has(one))
        first = Math.min(first, one.finishedAt);
    // An open operation may yet be acknowledged, and name its own ancestor.
    if (![...chain, ...own].some(({ outcome }) => outcome === null)) walked.set(version, first);
    return first;
  };
  return Math.min(...missed.map(firstIn));
}

/**
 * Returns the operations that `version` depends on. A blind write is assumed to depend on every operation that finished
 * before it began. `end` is the version at which the walk stopped.
 */
function chainOf(
  simulation: Simulation,
  version: VersionId,
  stopsAt: (version: VersionId) => boolean,
) {
  const chain: OperationRecord[] = [];
  const passed = new Set<VersionId>();
  let end = version;
  while (!stopsAt(end) && !passed.has(end)) {
    passed.add(end);
    const made = simulation.operation(end);
    if (!made) break;
    chain.push(made);
    if (made.op.f === 'write' || !made.seen) {
      const earlier = simulation.history.filter(
        ({ finishedIndex }) => finishedIndex >= 0 && finishedIndex < made.invokedIndex,
      );
      return { chain: chain.concat(earlier), end };
    }
    end = made.seen.id;
  }
  return { chain, end };
}
