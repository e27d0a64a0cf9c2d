/** Measures how stale a client's last seen value is. The simulator knows this; the client does not. */
import { INITIAL } from '../../engine/index.ts';
import type {
  Key,
  Micros,
  OperationRecord,
  Simulation,
  Value,
  VersionId,
} from '../../engine/index.ts';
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
  let [from, to] = [0, all.length - 1];
  while (from < to) {
    const middle = (from + to) >> 1;
    if (isMissed(all[middle]!)) to = middle;
    else from = middle + 1;
  }
  return all[from]!;
}

function overwrittenSince(simulation: Simulation, key: Key, known: VersionId): Micros | null {
  // The replicas' versions share most of their ancestors, and a busy wallet has thousands.
  const walked = new Set<VersionId>([INITIAL]);
  const missed = missedBy(simulation, known, livingVersions(simulation, key)).flatMap((version) =>
    chainOf(simulation, version, walked),
  );
  if (missed.length === 0) return null;
  const own = new Set(chainOf(simulation, known, new Set([INITIAL])));
  return missed.reduce(
    (first, operation) =>
      operation.outcome === 'ok' &&
      operation.op.f !== 'read' &&
      operation.op.key === key &&
      !own.has(operation)
        ? Math.min(first, operation.finishedAt)
        : first,
    Infinity,
  );
}

/**
 * Returns the operations that `version` depends on. A blind write is assumed to depend on every operation that finished
 * before it began. Stops at a version in `walked`, and adds those that it passes.
 */
function chainOf(
  simulation: Simulation,
  version: VersionId,
  walked: Set<VersionId>,
): OperationRecord[] {
  const chain: OperationRecord[] = [];
  for (let at = version; !walked.has(at);) {
    walked.add(at);
    const made = simulation.operation(at);
    if (!made) break;
    chain.push(made);
    if (made.op.f === 'write' || !made.seen)
      return chain.concat(
        simulation.history.filter(
          ({ finishedIndex }) => finishedIndex >= 0 && finishedIndex < made.invokedIndex,
        ),
      );
    at = made.seen.id;
  }
  return chain;
}
