/**
 * Decides which values the UI marks as stale. A value is stale if it does not derive from the
 * latest acknowledged writes.
 */
import { INITIAL_VERSION_ID, isBlockchainMode } from '../../engine/internal.ts';
import type { Key, OperationRecord, Simulation, VersionId } from '../../engine/internal.ts';

/**
 * The progress of an incremental scan of the history. The operations before index `from` are
 * already processed.
 */
interface KnownVersions {
  from: number;
  /** The last acknowledged write to each key, among the operations scanned so far. */
  readonly lastWriteByKey: Map<Key, OperationRecord>;
}

/** Caches how far each simulation's history has been scanned, so that only new operations are processed. */
const scanCache = new WeakMap<Simulation, KnownVersions>();

function newestAcknowledged(simulation: Simulation, key: Key): OperationRecord | null {
  const { operations } = simulation;
  const known = scanCache.get(simulation) ?? { from: 0, lastWriteByKey: new Map() };
  scanCache.set(simulation, known);
  const newer = (operation: OperationRecord, before: OperationRecord | undefined): boolean =>
    operation.outcome === 'ok' &&
    operation.op.f !== 'read' &&
    (before === undefined || operation.finishedIndex > before.finishedIndex);
  let next = operations.at(known.from);
  while (next && next.outcome !== null) {
    if (newer(next, known.lastWriteByKey.get(next.op.key)))
      known.lastWriteByKey.set(next.op.key, next);
    next = operations.at(++known.from);
  }
  let newest = known.lastWriteByKey.get(key);
  for (let i = known.from; i < operations.length; i++) {
    const operation = operations.at(i)!;
    if (operation.op.key === key && newer(operation, newest)) newest = operation;
  }
  return newest ?? null;
}

/**
 * Returns the writes of `key` that a value must include to count as up to date: the newest
 * acknowledged write in the run, and the newest acknowledged write that each replica has applied.
 */
export function latestAcknowledgedVersions(simulation: Simulation, key: Key): readonly VersionId[] {
  const living = new Set<VersionId>();
  const newest = newestAcknowledged(simulation, key);
  // Include the newest acknowledged write, except on a blockchain, where it may have been rolled back.
  if (newest && !isBlockchainMode(simulation.mode(newest.service))) living.add(newest.id);
  for (const { slot } of simulation.replicas) {
    let write = simulation.operation(simulation.held(slot, key)?.id ?? INITIAL_VERSION_ID);
    while (write && write.outcome !== 'ok')
      write = simulation.operation(write.seen?.id ?? INITIAL_VERSION_ID);
    if (write) living.add(write.id);
  }
  return [...living];
}

/**
 * Returns the writes in `living` (see `latestAcknowledgedVersions`) that are neither `version` nor
 * one of its ancestors.
 */
export const versionsMissingFrom = (
  simulation: Simulation,
  version: VersionId,
  living: readonly VersionId[],
): readonly VersionId[] => living.filter((other) => !descends(simulation, version, other));

/**
 * True if `version` is `ancestor` or derives from it. A blind write, which read nothing, derives
 * from everything acknowledged before it began.
 */
function descends(simulation: Simulation, version: VersionId, ancestor: VersionId): boolean {
  const wanted = simulation.operation(ancestor);
  let at = version;
  while (at !== INITIAL_VERSION_ID) {
    if (at === ancestor) return true;
    const write = simulation.operation(at);
    if (!write) return false;
    // Stop early: a version written before `ancestor` began cannot descend from it.
    if (wanted && write.finishedIndex >= 0 && write.finishedIndex < wanted.invokedIndex)
      return false;
    if (write.op.f === 'write') return beganAfter(write, wanted);
    // This update got no reply, so the version that it read is unknown. Fall back on real-time order.
    if (!write.seen) return beganAfter(write, wanted);
    at = write.seen.id;
  }
  return ancestor === INITIAL_VERSION_ID;
}

const beganAfter = (later: OperationRecord, earlier: OperationRecord | undefined): boolean =>
  earlier !== undefined && earlier.finishedIndex >= 0 && earlier.finishedIndex < later.invokedIndex;
