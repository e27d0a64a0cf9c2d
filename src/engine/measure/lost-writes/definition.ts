/**
 * Defines what counts as a lost write: a write is lost if it was confirmed to its client, and no
 * replica's value includes it any more.
 *
 * A value "includes" the write that produced it, and all the ancestors of that write (ancestry.ts).
 * For example, once the replicas agree on a balance, the lost payments are exactly the confirmed
 * payments that are missing from it.
 *
 * A lost write can come back. If an update had read the write, storing that update restores it. A
 * blind write (a write that reads nothing) never restores a lost write.
 *
 * A retried update can have several attempts, and each attempt is built on the version that it read
 * (attempts.ts). A value includes the update if it includes any of the attempts.
 *
 * This file decides whether a write is lost, and meter.ts decides when to check. If a replicated
 * log has forked, rollbacks.ts decides instead, and only the winning branch counts.
 */
import type { OperationRecord } from '../../history/history.ts';
import type { PropagationTracker } from '../propagation.ts';
import type { VersionTimestamps } from '../stamps.ts';
import type { LiveRunState, IndexedScenario } from '../world.ts';
import type { ReplicaHoldings } from './holdings.ts';
import type { ModeSwitches } from './mode-switches.ts';

/**
 * Returns true for a confirmed write that could be lost by being overwritten. This excludes writes
 * to a CRDT, which merges all writes, and writes that went through a replicated log, which puts all
 * writes in one order.
 */
export const canBeLost = (
  write: OperationRecord,
  world: IndexedScenario,
  switches: ModeSwitches,
): boolean =>
  write.outcome === 'ok' &&
  write.op.f !== 'read' &&
  !world.merges?.(write.service, write.op.key) &&
  !switches.wentThroughLog(write);

/** The state that is needed to decide whether a write is lost. */
export interface LossEvidence {
  readonly holdings: ReplicaHoldings;
  readonly stamps: VersionTimestamps;
  readonly propagation: PropagationTracker;
  readonly watched: LiveRunState;
}

/**
 * Decides whether a write is lost. The write must satisfy `canBeLost`. The result is `undecided` if
 * no live replica includes the write now, but some replica might later.
 */
export function judgeWriteLoss(
  write: OperationRecord,
  evidence: LossEvidence,
): 'kept' | 'undecided' | 'lost' {
  const { holdings, stamps } = evidence;
  if (holdings.include(write)) return 'kept';
  const held = holdings.heldVersions(holdings.slotsOf(write), write.op.key);
  // Leave the write undecided if no live replica holds a version of the key, or if a crashed
  // replica had the write. The crashed replica may restart with the write, and a later update may
  // then build on it.
  if (held.length === 0 || holdings.crashedWith(write)) return 'undecided';
  // If every replica holds a version with a later timestamp than the write's, the write is lost.
  // Even if a delayed copy of it arrived, every replica would reject it.
  const attempts = holdings.attempts.of(write.id);
  if (held.every((version) => attempts.every((own) => stamps.beats(version, own)))) return 'lost';
  return mayStillArrive(write, evidence) ? 'undecided' : 'lost';
}

/**
 * Returns true if a message in flight, a hint or a crashed replica's disk may still have a copy of
 * the write.
 */
function mayStillArrive(write: OperationRecord, evidence: LossEvidence): boolean {
  const { holdings, propagation, watched } = evidence;
  if (propagation.carriersOf(write.id).some(({ status }) => status === 'flying')) return true;
  const replicas = holdings.slotsOf(write).map((slot) => watched.replicas[slot]!);
  if (replicas.some(({ state }) => !state)) return true;
  // Check whether any replica holds a hint for the write. Such a hint is usually near the end of
  // one replica's list. So check the last hint of every list, then the one before, and so on, to
  // avoid reading long lists in full.
  const hintLists = replicas.map(({ state, protocol }) => protocol.hintsFor(state!));
  const longest = Math.max(...hintLists.map(({ length }) => length));
  for (let age = 1; age <= longest; age++) {
    if (hintLists.some((hints) => hints.at(-age)?.version.value.id === write.id)) return true;
  }
  return false;
}
