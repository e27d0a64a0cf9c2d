/** Derives version ancestry from the version that each update read (`seen`), only to mark stale values in the UI. */
import type { Key, OperationRecord, Simulation, VersionId } from '../../engine/index.ts';
import { INITIAL } from '../../engine/index.ts';
import { agreesOnBlocks } from '../../engine/internal.ts';

/** Where the next scan of a history resumes. All operations before index `from` have finished and been processed. */
interface Known {
  from: number;
  /** For each key, the last acknowledged write among the processed operations. */
  readonly newest: Map<Key, OperationRecord>;
}

/** Scan state per simulation. A history only grows, so each frame processes only new operations. */
const knownOf = new WeakMap<Simulation, Known>();

function newestAcknowledged(simulation: Simulation, key: Key): OperationRecord | null {
  const { operations } = simulation;
  const known = knownOf.get(simulation) ?? { from: 0, newest: new Map() };
  knownOf.set(simulation, known);
  const newer = (one: OperationRecord, before: OperationRecord | undefined): boolean =>
    one.outcome === 'ok' &&
    one.op.f !== 'read' &&
    (before === undefined || one.finishedIndex > before.finishedIndex);
  let next = operations.at(known.from);
  while (next && next.outcome !== null) {
    if (newer(next, known.newest.get(next.op.key))) known.newest.set(next.op.key, next);
    next = operations.at(++known.from);
  }
  let newest = known.newest.get(key);
  for (let i = known.from; i < operations.length; i++) {
    const one = operations.at(i)!;
    if (one.op.key === key && newer(one, newest)) newest = one;
  }
  return newest ?? null;
}

/** Returns the acknowledged versions against which staleness is judged: each replica's newest, and the newest overall. */
export function livingVersions(simulation: Simulation, key: Key): readonly VersionId[] {
  const living = new Set<VersionId>();
  const newest = newestAcknowledged(simulation, key);
  // Include the newest acknowledged write, except on a blockchain, where it may have been rolled back.
  if (newest && !agreesOnBlocks(simulation.mode(newest.service))) living.add(newest.id);
  for (const { slot } of simulation.replicas) {
    let made = simulation.operation(simulation.held(slot, key)?.id ?? INITIAL);
    while (made && made.outcome !== 'ok') made = simulation.operation(made.seen?.id ?? INITIAL);
    if (made) living.add(made.id);
  }
  return [...living];
}

/** Returns the writes that `version` has missed: the versions in `living` that it does not descend from. */
export const missedBy = (
  simulation: Simulation,
  version: VersionId,
  living: readonly VersionId[],
): readonly VersionId[] => living.filter((other) => !descends(simulation, version, other));

/**
 * True if `version` is `ancestor` or derives from it. A blind write derives from everything acknowledged before it
 * began.
 */
export function descends(simulation: Simulation, version: VersionId, ancestor: VersionId): boolean {
  const wanted = simulation.operation(ancestor);
  let at = version;
  while (at !== INITIAL) {
    if (at === ancestor) return true;
    const made = simulation.operation(at);
    if (!made) return false;
    // Stop once the chain is older than `ancestor`, to avoid walking a long run back to its start.
    if (wanted && made.finishedIndex >= 0 && made.finishedIndex < wanted.invokedIndex) return false;
    if (made.op.f === 'write') return followed(made, wanted);
    // An unanswered update's base version is unknown. Assume descent if `ancestor` finished before the update began.
    if (!made.seen) return followed(made, wanted);
    at = made.seen.id;
  }
  return ancestor === INITIAL;
}

const followed = (later: OperationRecord, earlier: OperationRecord | undefined): boolean =>
  earlier !== undefined && earlier.finishedIndex >= 0 && earlier.finishedIndex < later.invokedIndex;
